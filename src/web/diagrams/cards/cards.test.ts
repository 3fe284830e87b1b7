import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { formatValueLabel } from '#engine/narration/facts/valueBadges';
import { takeOver } from '#engine/session/sandbox/byHand';
import { handleMessage } from '#engine/session/sandbox/networkRun';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { createPicker } from '#testing/engine/randomFaults.testkit';
import { clickAtRandom, pressNodeButton } from '#testing/engine/session/byHand.testkit';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';
import { scaleCount } from '#testing/lib/scale.testkit';
import { getLineWidth } from './layout/fitLine.ts';
import { layoutCards } from './layout/layoutCards.ts';
import { buildCards } from './model/buildCards.ts';
import { readLine } from './model/parts.ts';
import { createReferee, nameBallot } from './referee.testkit.ts';

/** The picture's size in *Present* at 1280×720, in the sandbox at 1024×768, and on a phone. */
const PRESENT = { width: 1240, height: 498 };
const SIZES = [PRESENT, { width: 970, height: 460 }, { width: 374, height: 330 }];
const WORDS = { keys: ['a', 'a', 'temperature'], values: ['x', 'twenty-one degrees'] };

function openByHand(options = {}, vocabulary = 'papers') {
  const sandbox = openTestSandbox({ protocol: 'multi', ...options });
  const { session, state } = sandbox;
  takeOver(session);
  const terms = getProtocolLabels('multi', vocabulary);
  const model = () => buildCards({ ...state(), terms, observer: true });
  const card = (server) => model().servers[server - 1];
  /** Delivers the oldest waiting message of this kind from one node to another. */
  function deliver(kind, from, to, slot) {
    const { wires } = state().snapshot.world;
    const isMeant = (one) =>
      one.message.kind === kind && one.from === from && one.to === to && one.message.slot === slot;
    handleMessage(session, 'deliver', Math.min(...wires.filter(isMeant).map(({ id }) => id)));
  }
  function elect(candidate, ...voters) {
    pressNodeButton(session, candidate);
    for (const voter of voters) {
      deliver('p1a', candidate, voter);
      deliver('p1b', voter, candidate);
    }
  }
  const inbox = (server) => card(server).inbox.messages.map(({ line }) => readLine(line));
  return { ...sandbox, model, card, deliver, elect, inbox };
}

const pickTexts = (line, kind) => line.filter((one) => one.kind === kind).map(({ text }) => text);
const nameServers = (ids) => [...ids].map((id) => `S${id}`);

function checkRow(referee, server, { slot, line, isChosen }) {
  const applied = referee.listApplied(server).length;
  const vote = server.accepted.get(slot);
  const decision = server.decided.get(slot);
  const value = slot <= server.cleared ? undefined : (decision ?? vote?.value);
  const [, words] = [
    [slot <= server.cleared, 'cleared'],
    [slot <= applied, 'applied'],
    [decision, `decided, waits for slot ${applied + 1}`],
    [vote, `accepted ${nameBallot(vote?.ballot)}`],
    [true, 'empty'],
  ].find(([holds]) => holds);
  expect(readLine(line)).toContain(words);
  expect(pickTexts(line, 'value')).toEqual(value ? [formatValueLabel(value)] : []);
  expect(isChosen).toBe(Boolean(value && !decision && referee.chosen.get(slot) === value));
  const isCounting = server.term?.majority && value && vote?.value === value;
  expect(pickTexts(line, 'vote')).toEqual(
    nameServers((isCounting && server.term.votes.get(slot)) || []),
  );
}

function listDeeds({ isUp, term, decided }) {
  if (!isUp) return ['restarts'];
  if (!term?.majority) return [term ? 'tries again' : 'times out'];
  const hasOpenSlot = [...term.votes.keys()].some((slot) => !decided.has(slot));
  return ['sends heartbeats', ...(hasOpenSlot ? ['resends its accept'] : [])];
}

function checkCard(referee, server, card) {
  const { term } = server;
  expect(card.status).toBe(server.isUp ? 'up' : 'crashed');
  expect(card.isLeader).toBe(Boolean(term?.majority));
  expect(pickTexts(card.promise, 'strong')).toEqual([nameBallot(server.promised)]);
  // A rejection takes the tally's place for one event.
  const hasTally = term && !term.majority && card.latest !== 'rejected';
  expect(pickTexts(card.promise, 'vote')).toEqual(nameServers(hasTally ? term.promises : []));
  expect(card.buttons.map(({ name }) => name)).toEqual(
    listDeeds(server).map((deed) => `S${server.id} ${deed}`),
  );
  for (const row of card.rows) checkRow(referee, server, row);
  // A request that is in the log twice is applied once.
  const applied = [...new Set(referee.listApplied(server))].map(formatValueLabel);
  expect(readLine(card.foot).startsWith('store')).toBe(applied.length > 0);
  const latest = applied.findLast((one) => one.startsWith('a='));
  if (latest?.startsWith('a=x')) expect(readLine(card.foot)).toContain(latest);
}

function checkMessage(referee, cuts, { from, to, message }, { line }) {
  const text = readLine(line);
  const isCut = cuts.some((one) => one.from === from && one.to === to);
  expect(text).toMatch(from > 100 ? `from C${from - 100}:` : `from S${from}:`);
  // A decision holds in every ballot, so its label names none.
  for (const ballot of message.kind === 'decision' ? [] : [message.ballot, message.promised])
    if (ballot) expect(text).toContain(nameBallot(ballot));
  if (message.slot) expect(text).toContain(`slot ${message.slot}`);
  if (message.value) expect(text).toContain(formatValueLabel(message.value));
  expect(pickTexts(line, 'flag')).toEqual([
    ...(referee.isOlder(message) ? ['old ballot'] : []),
    ...(isCut ? ['link cut'] : []),
    ...(referee.servers[to - 1]?.isUp === false ? [`S${to} is down`] : []),
  ]);
}

const listNodes = ({ servers, clients }) => [...servers, ...clients];
const listPlaced = (layout) =>
  listNodes(layout).flatMap(({ inbox }) =>
    inbox.placed.map(({ message, box }) => [message.id, [inbox.box.x, inbox.box.y, box]]),
  );
const sortIds = (messages) => messages.map(({ id }) => id).sort((a, b) => a - b);

function checkInboxes(referee, cuts, model, layout) {
  for (const { card, inbox } of listNodes(layout)) {
    const shown = inbox.placed.map(({ message }) => message).filter(({ isWaiting }) => isWaiting);
    const expected = [...referee.waiting.values()].filter(({ to }) => to === card.id);
    expect(sortIds([...shown, ...inbox.folded])).toEqual(sortIds(expected));
    const getKind = ({ id }) => referee.waiting.get(id).message.kind;
    if (inbox.folded.some((one) => /^p[12]/.test(getKind(one))))
      expect(shown.map(getKind).join()).not.toContain('heartbeat');
    for (const { message, box } of inbox.placed)
      expect(getLineWidth(message.line), readLine(message.line)).toBeLessThanOrEqual(box.width);
  }
  for (const message of listNodes(model).flatMap(({ inbox }) => inbox.messages))
    if (message.isWaiting) checkMessage(referee, cuts, referee.waiting.get(message.id), message);
}

function checkMajority(referee, { servers }) {
  const [, leader] = /S(\d)’s election/.exec(readLine(servers[0].banner)) ?? [];
  const marked = servers.filter(({ isInMajority }) => isInMajority).map(({ id }) => id);
  expect(marked).toEqual(leader ? referee.servers[leader - 1].term.majority.toSorted() : []);
}

/** A message may be folded away or come back, but no message and no card changes places. */
function checkStillness(before, layout, endedId) {
  const now = new Map(listPlaced(layout));
  for (const [id, place] of listPlaced(before))
    if (now.has(id) || id === endedId) expect(now.get(id)).toEqual(place);
  expect(listNodes(layout).map(({ box }) => box)).toEqual(listNodes(before).map(({ box }) => box));
}

test.for(range(scaleCount(16)))(
  'after any clicks, the cards are true and every message can be reached: seed %i',
  { tags: ['slow'] },
  (seed) => {
    const pick = createPicker('cards', seed);
    const peers = pick([3, 3, 4, 5]);
    const { session, state, model } = openByHand({ peers, clerks: pick([1, 2, 3]) });
    const size = pick(SIZES);
    const referee = createReferee(peers);
    let [noted, before] = [0, null];
    for (let click = 0; click < 200; click++) {
      const hasMoved = noted < state().eventIndex;
      for (; noted < state().eventIndex; noted++)
        referee.note(session.record.eventAt(noted + 1), session.record.recordAt(noted + 1));
      const cards = model();
      const layout = layoutCards(cards, size, 14);
      for (const [i, card] of cards.servers.entries()) checkCard(referee, referee.servers[i], card);
      checkInboxes(referee, state().snapshot.world.cuts, cards, layout);
      checkMajority(referee, cards);
      for (const { card, box } of layout.servers)
        for (const line of [
          card.banner,
          card.promise,
          card.foot,
          ...card.rows.map((row) => row.line),
        ])
          expect(getLineWidth(line), readLine(line)).toBeLessThanOrEqual(box.width);
      const { ended, posted } = session.record.recordAt(noted);
      if (before && ended && hasMoved) {
        checkStillness(before, layout, ended.wire.id);
        const isRejected = posted.some(({ wire }) => referee.isRefusal(wire.message));
        expect(cards.servers.some(({ latest }) => latest === 'rejected')).toBe(isRejected);
      }
      before = layout;
      clickAtRandom(session, pick, WORDS);
    }
  },
);

test.each([
  [3, 18],
  [5, 14],
])('in Present at 1280×720, %i cards stand in a row with text of %i px', (peers, least) => {
  const { fontSize, servers, height } = layoutCards(openByHand({ peers }).model(), PRESENT, 12);
  expect(fontSize).toBeGreaterThanOrEqual(least);
  expect(new Set(servers.map(({ box }) => box.y)).size).toBe(1);
  expect(height * fontSize).toBeCloseTo(PRESENT.height);
});

test('on a phone the cards stack', () => {
  const { servers } = layoutCards(openByHand().model(), SIZES[2], 14);
  expect(new Set(servers.map(({ box }) => box.x)).size).toBe(1);
});

test('a card shows four slots, and counts the others', { tags: ['slow'] }, () => {
  const { session, card, put, playOut } = openByHand();
  session.playback.handBack();
  for (const _ of range(6)) {
    put();
    playOut();
  }
  takeOver(session);
  expect(card(2).rows.map(({ slot }) => slot)).toEqual([3, 4, 5, 6]);
  expect(readLine(card(2).foot)).toBe('store: a=x 2 more slots');
});

test('an election marks its majority, and the vote that the new leader did not hear of', () => {
  const { put, deliver, elect, model, card } = openByHand({ clerks: 2 });
  for (const client of [0, 1]) {
    put(client);
    deliver('request', 101 + client, 2);
  }
  deliver('p2a', 2, 1, 2);
  elect(3, 1);
  expect(model().servers.map(({ isInMajority }) => isInMajority)).toEqual([true, false, true]);
  expect(card(2).rows.map(({ line }) => readLine(line).includes('unknown to S3'))).toEqual([
    true,
    false,
  ]);
  expect(readLine(card(2).head)).toBe('S2 thinks it leads');
});

test('a miscounted rejection names both ballots, and is marked at both servers', () => {
  const { session, put, deliver, elect, model, card, caption } = openByHand(
    { peers: 5 },
    'numbered',
  );
  session.actions.perform({ type: 'rules', broken: ['late-rejections'] }, '');
  elect(4, 1, 2);
  put();
  deliver('request', 101, 4);
  pressNodeButton(session, 5);
  deliver('p1a', 5, 4);
  elect(4, 1, 2);
  deliver('p2a', 4, 2, 1);
  expect(readLine(card(2).promise)).toBe('promised 2.S4 ✕ rejects P2A 1.S4');
  deliver('p2b', 2, 4, 1);
  expect(readLine(model().delivery.line)).toBe('S2 → S4: P2B reject of 1.S4 slot 1, promised 2.S4');
  expect(pickTexts(card(4).rows[0].line, 'vote')).toEqual(['S4', 'S2!']);
  expect(model().servers.map(({ banner }) => banner.length)).toEqual([0, 1, 0, 1, 0]);
  expect(caption()).toMatch(/That answer was a rejection, so /);
});

test('one press resends an accept, and its heartbeats take one place', () => {
  const { session, put, deliver, model, inbox } = openByHand();
  put();
  deliver('request', 101, 2);
  pressNodeButton(session, 2, 1);
  expect(inbox(1).filter((text) => text.includes('accept 1.S2 slot 1'))).toHaveLength(2);
  const { placed } = layoutCards(model(), { width: 1240, height: 900 }, 14).servers[0].inbox;
  expect(placed.filter(({ message }) => message.name.startsWith('heartbeat'))).toHaveLength(1);
  session.actions.undo();
  expect(inbox(1)).toHaveLength(2);
});

test('a message that is sent over a cut link shows as lost', () => {
  const { session, inbox } = openByHand();
  session.actions.perform({ type: 'cut', link: { from: 3, to: 1 } }, '');
  pressNodeButton(session, 3);
  expect(inbox(1)).toEqual(['from S3: prepare 1.S3 lost: link cut']);
});
