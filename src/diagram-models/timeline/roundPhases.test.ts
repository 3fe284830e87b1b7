import { describe, expect, test } from 'vitest';
import { boxesOverlap } from '../../lib/geometry';
import { sampleCases } from '../../lib/scale.testkit';
import { formatBallot } from '../../paxos/ballot';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import { PROTOCOL_NAMES } from '../../protocols/registry';
import { buildPicture, layOut, listClicks, openRun } from '../../session/facts/clicks.testkit';
import { getHighestSlot } from '../../session/snapshot/logCells';
import { getServerView } from '../../session/snapshot/serverView';
import { getText } from '../../ui/diagrams/timeline/model';
import { getTokenBox, placeTokens } from '../../ui/diagrams/timeline/placeTokens';

/** The picture in windows of 1366×650 and 1024×768. */
const PICTURES = [
  { width: 1318, height: 360, em: 15 },
  { width: 976, height: 420, em: 14 },
];

const CLUSTERS = PROTOCOL_NAMES.flatMap((protocol) => [3, 5].map((peers) => ({ protocol, peers })));

/** Calls `visit` at each stop of a Put, which a click may disturb. */
function visitStops({ protocol, peers, steps = 0, event = null }, visit) {
  const run = openRun({ protocol, peers });
  run.call();
  run.step(steps);
  if (event) run.act(event);
  let count = 0;
  do visit(run);
  while (count++ < 14 && run.goByPhase(1).length > 0);
}

/** How many promises the proposer itself is counting in this ballot, if it still is. */
function readCountedPromises(snapshot, slot, ballotName) {
  const server = Number(ballotName.split('.S')[1]);
  const { round, leadership, scouts } = getServerView(snapshot, server, slot);
  const isElecting = leadership?.leaderStatus === 'electing' && scouts.length === 0;
  const tallies = [
    round?.phase === 'preparing' && round,
    isElecting && { ballot: leadership.own, replies: leadership.promises },
    ...scouts,
  ];
  return tallies.find((one) => one && formatBallot(one.ballot) === ballotName)?.replies.length;
}

function findFalseTallies({ snapshot }, slot, tallies) {
  return tallies.flatMap(({ key, tally }) => {
    const [kind, ballotName] = key.split(' ');
    const { steps, majority, isInProgress } = tally;
    const votes = getSlotFacts(snapshot.facts, slot).ballots.find(
      ({ ballot }) => formatBallot(ballot) === ballotName,
    );
    const counted = readCountedPromises(snapshot, slot, ballotName);
    const expected = kind === 'accept' ? (votes?.acceptors.length ?? 0) : counted;
    const proposer = snapshot.world.nodes[Number(ballotName.split('.S')[1]) - 1];
    const faults = {
      [`has ${steps.length} dots instead of ${expected}`]:
        expected !== undefined && steps.length !== expected,
      'fills the dot of a server that has not voted':
        kind === 'accept' && tally.dots.some(({ place }) => !votes.acceptors.includes(place + 1)),
      'goes on after its majority': isInProgress && steps.length >= majority,
      'goes on although its proposer is down': isInProgress && proposer.status === 'crashed',
      'goes on although nobody counts': isInProgress && kind === 'prepare' && counted === undefined,
    };
    return Object.keys(faults).flatMap((fault) => (faults[fault] ? `${key} ${fault}` : []));
  });
}

function findOverlaps(layout) {
  const { tokens, labels } = placeTokens(layout, null);
  const texts = [
    ...labels.map(({ request, box }) => ({ name: getText(request.rows), box })),
    ...tokens.flatMap((token) =>
      token.chip ? { name: `token ${token.chip.text}`, box: getTokenBox(token, token.rest) } : [],
    ),
    ...layout.phases.flatMap(({ phase, heading, tally }) => [
      { name: `heading ${phase.key}`, box: heading },
      { name: `tally ${phase.key}`, box: tally },
    ]),
    ...layout.bands
      .flatMap(({ title, result }) => [title, result ?? []].flat())
      .map(({ rows, box }) => ({ name: `band ${getText(rows)}`, box })),
    ...(layout.columns?.columns ?? [])
      .flatMap((column) => [...column.texts, ...column.marks])
      .map(({ box }) => ({ name: 'a column', box })),
  ];
  return texts.flatMap((one, i) =>
    texts
      .slice(0, i)
      .filter((other) => boxesOverlap(one.box, other.box, -0.02))
      .map((other) => `${one.name} overlaps ${other.name}`),
  );
}

function findFaults(click) {
  const faults = [];
  let tallyCount = 0;
  visitStops(click, (run) => {
    const state = run.state();
    const messages = buildPicture(run.source(), 'messages');
    const ballots = buildPicture(run.source(), 'ballots');
    // A phase that goes on in a later column is counted in full only there.
    const columnTallies = new Map(
      (ballots.columns?.columns ?? [])
        .filter(({ key }) => /^(prepare|accept) /.test(key))
        .map(({ key, tally }) => [key.split(' ', 2).join(' '), tally]),
    );
    const lastTallies = [...columnTallies].flatMap(([key, tally]) => (tally ? { key, tally } : []));
    const isOnlySlot =
      getHighestSlot(state.snapshot) === messages.openSlot &&
      state.snapshot.facts.instances.size === 1;
    const checked = [...messages.phases, ...(isOnlySlot ? lastTallies : [])];
    tallyCount += checked.length;
    const layouts = [messages, ballots].flatMap((model) =>
      PICTURES.map((picture) => layOut(model, state, picture)),
    );
    const found = [
      ...findFalseTallies(state, messages.openSlot, checked),
      ...layouts.flatMap(findOverlaps),
    ];
    const place = `${JSON.stringify(click.event)} after ${click.steps}, at ${state.eventIndex}`;
    faults.push(...found.map((fault) => `${place}: ${fault}`));
  });
  return { faults, tallyCount };
}

describe.each(CLUSTERS)('a Put in $protocol with $peers servers', (cluster) => {
  test('has true tallies and no overlapping text at any stop', () => {
    const { faults, tallyCount } = findFaults(cluster);
    expect(faults).toEqual([]);
    expect(tallyCount).toBeGreaterThan(2);
  });

  test('has them after any one click too', { tags: ['slow'] }, () => {
    const clicks = listClicks(cluster.protocol, cluster.peers);
    // A server that takes no part at a moment behaves like the last one, so two of them are crashed.
    const distinct = clicks.filter(({ event }) => event.type === 'drop' || event.node <= 2);
    expect(sampleCases(distinct).flatMap((click) => findFaults(click).faults)).toEqual([]);
  });

  test('has a heading for each phase when it is finished, in place of that broadcast’s label', {
    tags: ['slow'],
  }, () => {
    const run = openRun(cluster);
    for (const value of ['x', 'y', 'z']) {
      run.call(0, 'put', value);
      run.rest();
      for (const picture of PICTURES) {
        const { phases, labels } = layOut(
          buildPicture(run.source(), 'messages'),
          run.state(),
          picture,
        );
        const results = phases.map(({ phase }) => getText([phase.result]));
        expect(results).toEqual(
          cluster.protocol === 'basic' ? ['majority', '★ chosen'] : ['★ chosen'],
        );
        expect(labels.filter(({ request }) => request.arrow?.category === 'accept')).toEqual([]);
        const texts = labels.map(({ request }) => getText(request.rows));
        expect(texts.filter((text) => /★|chosen/.test(text))).toEqual(['★']);
      }
    }
  });
});

test.each(CLUSTERS.filter(({ protocol }) => protocol !== 'basic'))(
  'an election in $protocol with $peers servers counts its promises, although nothing is proposed',
  (cluster) => {
    const run = openRun(cluster);
    run.call();
    run.rest();
    const { snapshot } = run.state();
    const leader = snapshot.world.nodes.find(
      ({ address }) => getServerView(snapshot, address, 1).leadership?.active,
    );
    run.act({ type: 'crash', node: leader.address });
    const results = new Set();
    for (let count = 0; count < 14 && run.goByPhase(1).length > 0; count++) {
      const model = buildPicture(run.source(), 'messages');
      expect(findFalseTallies(run.state(), 1, model.phases)).toEqual([]);
      for (const { phase } of layOut(model, run.state(), PICTURES[0]).phases)
        results.add(phase.tally.isInProgress ? 'in progress' : getText([phase.result]));
    }
    expect([...results]).toEqual(
      expect.arrayContaining(['in progress', expect.stringMatching(/^S\d leads$/)]),
    );
  },
);

test('without room for headings, a broadcast keeps its label', () => {
  const run = openRun({ protocol: 'basic', peers: 9 });
  run.call();
  run.rest();
  const narrow = { width: 480, height: 330, em: 14 };
  const { phases, labels } = layOut(buildPicture(run.source(), 'messages'), run.state(), narrow);
  expect(phases).toEqual([]);
  expect(labels.map(({ request }) => request.arrow?.category)).toContain('accept');
});

test('a phase whose proposer has crashed needs no more', () => {
  const run = openRun({ protocol: 'basic', peers: 3 });
  run.call();
  run.goByPhase(1);
  const getPrepare = () => buildPicture(run.source(), 'messages').phases[0];
  expect(getPrepare().tally).toMatchObject({ isInProgress: true, size: 3, majority: 2 });
  run.act({ type: 'crash', node: 1 });
  expect(getPrepare().tally.isInProgress).toBe(false);
  expect(getText([getPrepare().result])).toBe('1 of 3');
});

test('in both phases, the reply that follows the majority has a pale dot', () => {
  const run = openRun({ protocol: 'basic', peers: 3 });
  run.call();
  run.rest();
  const { phases } = buildPicture(run.source(), 'messages');
  expect(phases.map(({ tally }) => tally.dots.map(({ isLate }) => isLate))).toEqual([
    [false, false, true],
    [false, false, true],
  ]);
});

test('a token is its value’s chip only if the message carries that value', () => {
  const run = openRun({ protocol: 'basic', peers: 3 });
  run.call();
  const categories = new Set();
  while (run.state().snapshot.world.wires.length > 0) {
    const layout = layOut(buildPicture(run.source(), 'messages'), run.state(), PICTURES[0]);
    for (const { chip, journey } of placeTokens(layout, null).tokens)
      if (chip) categories.add(journey.category);
    run.step();
  }
  expect([...categories]).toEqual(['request', 'accept', 'decided']);
});

test('dropping one copy of a broadcast leaves the other tokens where they rest', {
  tags: ['slow'],
}, () => {
  const run = openRun({ protocol: 'pmmc', peers: 5 });
  const getLayout = () => layOut(buildPicture(run.source(), 'messages'), run.state(), PICTURES[0]);
  const listRests = (layout) =>
    placeTokens(layout, null)
      .tokens.filter(({ journey }) => journey.category === 'decided')
      .map(({ journey, rest, chip }) => ({ id: journey.id, rest, chip }));
  run.call();
  while (listRests(getLayout()).length === 0) run.step();
  const layout = getLayout();
  const before = listRests(layout);
  // On the screen, the plan keeps the arrows in their places.
  const drop = { status: 'dropped', end: { step: run.state().eventIndex + 1 } };
  const arrows = layout.arrows.map((one) =>
    one.arrow.id === before[1].id ? { ...one, arrow: { ...one.arrow, ...drop } } : one,
  );
  expect(listRests({ ...layout, arrows })).toEqual(before.toSpliced(1, 1));
});

test('the vote with which a hole is decided is not pale', () => {
  const run = openRun({ protocol: 'basic', peers: 3 });
  run.call();
  while (getSlotFacts(run.state().snapshot.facts, 0).chosen.length === 0) run.step();
  run.act({ type: 'crash', node: 1 });
  run.rest();
  const { arrows } = buildPicture(run.source(), 'messages');
  const deciding = arrows.filter(
    ({ category, focus }) => category === 'accepted' && focus !== 'past',
  );
  expect(deciding).toMatchObject([{ category: 'accepted', from: 3, to: 2 }]);
});
