import { describe, expect, test } from 'vitest';
import { keyedHash, randomIntBetween } from '#lib/random';
import { parseAddress } from '#simulator/address';
import { anyOf, asText, says, startsWith } from '#testing/captions.testkit';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { applyRemedy } from '../../session/playback/userActions.ts';
import { createNewRun, createSandboxScenario } from '../../session/sandbox/newRun.ts';
import { getCaption } from '../../session/views/caption.ts';
import { findHoldUp } from './holdUp.ts';

const PROTOCOLS = ['basic', 'multi', 'pmmc'];
const C1 = 101;

function openSandbox(protocol: string, peers = 3, preemption = 'wait', seed = 1, settings = {}) {
  const empty = createNewRun(createSandboxScenario(), { protocol, peers, preemption });
  const { session, state, frames } = createTestSession({
    ...empty,
    cluster: { ...empty.cluster, seed, ...settings },
  });
  const { run } = session.record.getCurrentRun();
  const world = () => state().snapshot.world;
  const servers = world().nodes.map(({ address }) => address);
  const act = (event) => expect(session.actions.perform(event, 'Done.')).toBe(true);
  const isWaiting = () => state().snapshot.facts.calls.at(-1).returnedAt === null;
  const holdUp = () => findHoldUp(run, state().snapshot);
  function play(ms: number): void {
    const time = world().now + ms * 1000;
    for (let before = -1; before < state().eventIndex && world().now < time;) {
      before = state().eventIndex;
      session.playback.runUntil({ time });
      while (state().playing) frames(1);
    }
  }
  return {
    session,
    world,
    servers,
    act,
    play,
    isWaiting,
    holdUp,
    leaders: () => world().nodes.filter((node) => node.status === 'up' && leads(node.state)),
    put(called = servers): void {
      const call = { op: 'put', key: 'a', value: 'x', servers: called };
      act({ type: 'call', node: C1, request: { type: 'call', call } });
    },
    /** Every change of the line, looking after each event until the answer or the time limit. */
    watch(ms: number): (string | null)[] {
      const [end, lines] = [world().now + ms * 1000, [holdUp()?.text ?? null]];
      while (isWaiting() && world().now < end) {
        session.playback.step();
        const text = holdUp()?.text ?? null;
        if (text !== lines.at(-1)) lines.push(text);
      }
      return lines;
    },
    /** Returns false if the request still waits after this many simulated seconds. */
    playUntilAnswered(seconds: number): boolean {
      for (let i = 0; i < seconds * 2 && isWaiting(); i++) {
        holdUp();
        play(500);
      }
      return !isWaiting();
    },
  };
}

const leads = ({ leader }): boolean => ['leading', 'active'].includes(leader?.value);

function expectHoldUp(sandbox, text: string, label: string): void {
  expect(sandbox.watch(700)).toEqual([text]);
  const { remedy } = sandbox.holdUp();
  expect(remedy.label).toBe(label);
  applyRemedy(sandbox.session.actions, remedy);
  expect(sandbox.watch(4000)).toEqual([null]);
  expect(sandbox.isWaiting()).toBe(false);
}

describe.each(PROTOCOLS)('under %s', (protocol) => {
  test.each([
    ['crash', 'Restart S2'],
    ['pause', 'Resume S2'],
  ])('a %s of two of three servers holds up a Put', (type, label) => {
    const sandbox = openSandbox(protocol);
    for (const node of [2, 3]) sandbox.act({ type, node });
    expect(sandbox.holdUp()).toBeNull();
    sandbox.put();
    expectHoldUp(
      sandbox,
      asText(says.noMajority({ up: 1, total: 3, verb: 'is', needed: 2 }), '.'),
      label,
    );
  });

  test('an even partition holds up a Put', { tags: ['slow'] }, () => {
    const sandbox = openSandbox(protocol, 4);
    sandbox.act({ type: 'partition', groups: [sandbox.servers.slice(0, 2), [3, 4]] });
    sandbox.put();
    const text = 'Each side has 2 of 4 servers, and a majority is 3.';
    expectHoldUp(sandbox, text, 'Heal the network');
  });

  test('a client is told that it reaches no server, or only a minority', { tags: ['slow'] }, () => {
    const sandbox = openSandbox(protocol);
    for (const from of sandbox.servers) sandbox.act({ type: 'cut', link: { from, to: C1 } });
    sandbox.put();
    expectHoldUp(sandbox, 'C1 cannot reach any server.', 'Heal the network');
    sandbox.act({ type: 'partition', groups: [[1, C1], sandbox.servers.slice(1)] });
    sandbox.put();
    const text = asText('C1 reaches only S1, which is ', says.cutOff(), '.');
    expectHoldUp(sandbox, text, 'Heal the network');
  });

  test('total loss is named', () => {
    const sandbox = openSandbox(protocol);
    sandbox.act({ type: 'weather', weather: { ...sandbox.world().weather, loss: 1 } });
    sandbox.put();
    expectHoldUp(sandbox, 'The network loses 100% of all requests.', 'Stop the loss');
  });

  test.each([1, 2, 3])('nothing is said while a retry or an election gets around S%i', (node) => {
    for (const fault of [
      { type: 'crash', node },
      { type: 'partition', groups: [[node], [1, 2, 3].filter((other) => other !== node)] },
    ]) {
      const sandbox = openSandbox(protocol);
      sandbox.play(500);
      sandbox.act(fault);
      sandbox.put();
      expect(sandbox.watch(4000)).toEqual([null]);
      expect(sandbox.isWaiting()).toBe(false);
    }
  });

  function holdAll(kinds: readonly string[], count: number) {
    const sandbox = openSandbox(protocol);
    // In PMMC, only a first request shows all but one leader that they are preempted.
    sandbox.put();
    sandbox.play(1000);
    sandbox.put();
    const inFlight = () =>
      sandbox.world().wires.filter(({ message }) => kinds.includes(message.kind));
    while (inFlight().length === 0) sandbox.session.playback.step();
    for (const { id } of inFlight().slice(0, count)) sandbox.act({ type: 'hold', wire: id });
    return sandbox;
  }

  test('held accepts that a majority needs are released together, and reported together', () => {
    const sandbox = holdAll(['accept', 'p2a'], 2);
    const { store, actions } = sandbox.session;
    expect(sandbox.holdUp().text).toBe('2 messages are held.');
    applyRemedy(actions, sandbox.holdUp().remedy);
    expect(store.getState().toast.text).toBe('Released 2 held messages.');
    expect(getCaption(store.getState())).toBe('2 held messages are released and in flight again.');
    expect([sandbox.world().held, sandbox.watch(4000)]).toEqual([[], [null]]);
  });

  test.each([
    ['an accept', ['accept', 'p2a']],
    ['a request', ['request']],
  ])('%s that no request needs can be released for as long as it is held', (_what, kinds) => {
    const sandbox = holdAll(kinds, 1);
    expect([sandbox.watch(4000), sandbox.isWaiting()]).toEqual([['1 message is held.'], false]);
    const { remedy } = sandbox.holdUp();
    expect(remedy.label).toBe('Release it');
    applyRemedy(sandbox.session.actions, remedy);
    expect(sandbox.holdUp()).toBeNull();
  });

  test('a lost majority is named before held messages', () => {
    const sandbox = holdAll(['accept', 'p2a'], 2);
    for (const node of [1, 2]) sandbox.act({ type: 'crash', node });
    expect(sandbox.holdUp().text).toMatch(startsWith(says.noMajority()));
  });
});

test.each([
  ['down', [3], { type: 'heal' }],
  ['cut off', [], { type: 'partition', groups: [[1, 2], [3]] }],
])('a server that is %s is not blamed while the others wait to poll', (_how, crashed, repair) => {
  const sandbox = openSandbox('basic');
  for (const node of crashed) sandbox.act({ type: 'crash', node });
  sandbox.act({ type: 'partition', groups: [[1], [2], [3]] });
  sandbox.put();
  // The replicas poll at about 10 s and then at about 20 s.
  sandbox.play(11_000);
  expect(sandbox.holdUp().text).toMatch(anyOf('a majority is 2', says.noServerReachesMajority()));
  sandbox.act(repair);
  expect([sandbox.watch(5000), sandbox.isWaiting()]).toEqual([[null], true]);
  expect([sandbox.watch(30_000), sandbox.isWaiting()]).toEqual([[null], false]);
});

test('a proposal without a client is held up too', () => {
  const sandbox = openSandbox('basic');
  sandbox.act({ type: 'partition', groups: [[1], [2, 3]] });
  sandbox.act({ type: 'call', node: 1, request: { type: 'start', seq: 0, value: 'x' } });
  expect(sandbox.holdUp().text).toBe(asText('S1 is ', says.cutOff(), '.'));
  applyRemedy(sandbox.session.actions, sandbox.holdUp().remedy);
  expect(sandbox.holdUp()).toBeNull();
});

test('one Undo takes back a remedy that released several messages', () => {
  const sandbox = openSandbox('basic');
  const { actions, store } = sandbox.session;
  const getWorld = () => store.getState().snapshot.world;
  sandbox.act({ type: 'call', node: 1, request: { type: 'start', seq: 0, value: 'x' } });
  for (const { id } of getWorld().wires) sandbox.act({ type: 'hold', wire: id });
  const { undoable } = store.getState();
  applyRemedy(actions, sandbox.holdUp().remedy);
  expect([getWorld().held.length, store.getState().undoable]).toEqual([0, undoable + 1]);
  actions.undo();
  expect(getWorld().held).toHaveLength(2);
});

describe('with a Multi-Paxos leader', () => {
  function elect() {
    const sandbox = openSandbox('multi');
    sandbox.play(1000);
    const leader = sandbox.leaders()[0].address;
    return { sandbox, leader, others: sandbox.servers.filter((one) => one !== leader) };
  }

  test('that is heard but hears nobody', { tags: ['slow'] }, () => {
    const { sandbox, leader, others } = elect();
    for (const from of others) sandbox.act({ type: 'cut', link: { from, to: leader } });
    sandbox.put();
    const text = asText(says.electionPrevented({ server: `S${leader}` }), '.');
    expectHoldUp(sandbox, text, 'Heal the network');
  });

  test('that is cut off, nothing is said while slow timers get around it', () => {
    const timers = { heartbeat: 400, heartbeatCheck: 1500, clerkRetry: 4000 };
    const sandbox = openSandbox('multi', 3, 'wait', 1, { timers });
    sandbox.play(8000);
    const leader = sandbox.leaders()[0].address;
    for (const other of sandbox.servers.filter((one) => one !== leader)) {
      sandbox.act({ type: 'cut', link: { from: leader, to: other } });
      sandbox.act({ type: 'cut', link: { from: other, to: leader } });
    }
    sandbox.put();
    expect([sandbox.watch(30_000), sandbox.isWaiting()]).toEqual([[null], false]);
  });

  test('that the client cannot reach', () => {
    const { sandbox, leader } = elect();
    sandbox.act({ type: 'cut', link: { from: C1, to: leader } });
    sandbox.put();
    expectHoldUp(sandbox, `C1 cannot reach the leader, S${leader}.`, 'Heal the network');
  });

  test('that the client does not call', () => {
    const { sandbox, leader, others } = elect();
    sandbox.put([others[0]]);
    const text = `C1 only calls S${others[0]}, but the leader is S${leader}.`;
    const { remedy } = sandbox.holdUp();
    expect(remedy.label).toBe(`Start an election at S${others[0]}`);
    applyRemedy(sandbox.session.actions, remedy);
    expect([sandbox.watch(4000), sandbox.isWaiting()]).toEqual([[text, null], false]);
  });
});

/** Reads the sentence, and checks it against the raw world. */
function expectTrue(text: string, sandbox): void {
  const { nodes, cuts } = sandbox.world();
  const up = nodes.filter(({ status }) => status === 'up').map(({ address }) => address);
  const live = cuts.filter(({ from, to }) =>
    [from, to].every((end) => end === C1 || up.includes(end)),
  );
  const isCut = (a, b) => cuts.some(({ from, to }) => from === a && to === b);
  const contacts = (a) => up.filter((b) => !isCut(a, b) && !isCut(b, a));
  const isCutOff = (server) => 2 * contacts(server).length <= nodes.length;
  function getSide(server) {
    const side = new Set([server]);
    for (const a of side) for (const b of up) if (!isCut(a, b) || !isCut(b, a)) side.add(b);
    return side;
  }
  const named = (list: string) => list.match(/[SC]\d/g).map(parseAddress);
  const isLeader = (name) => sandbox.leaders().some(({ address }) => address === named(name)[0]);
  const clause = (...parts) => startsWith(...parts, /$/);
  const claims: [RegExp, (...parts: string[]) => boolean][] = [
    [clause(says.noMajority(), ': ', says.allServersDown()), () => up.length === 0],
    [
      clause(says.noMajority({ up: /(\d)/, total: /(\d)/, verb: /is|are/, needed: /(\d)/ })),
      (count, all, size) =>
        +size === Math.floor(+all / 2) + 1 &&
        +count === up.length &&
        +all === nodes.length &&
        2 * +count <= +all,
    ],
    [
      clause(says.noServerReachesMajority(), /: (.*)/),
      (why) => up.every(isCutOff) && why.split(', and ').every(holds),
    ],
    [
      /^(?:Each|The largest) side has (\d) of \d servers, and a majority is \d$/,
      (count) => up.every(isCutOff) && Math.max(...up.map((one) => getSide(one).size)) === +count,
    ],
    [/^C1 cannot reach any server$/, () => contacts(C1).length === 0],
    [
      clause(/C1 reaches only (.*), which (?:is|are) /, says.cutOff()),
      (list) => `${named(list)}` === `${contacts(C1)}` && named(list).every(isCutOff),
    ],
    [
      clause(/The leader, (S\d), is /, says.cutOff()),
      (name) => isLeader(name) && isCutOff(named(name)[0]),
    ],
    [
      clause(says.electionPrevented({ server: /(S\d)/ })),
      (name) => {
        const [leader] = named(name);
        return isLeader(name) && isCutOff(leader) && up.every((one) => !isCut(leader, one));
      },
    ],
    [
      /^C1 cannot reach the leader, (S\d)$/,
      (name) => isLeader(name) && !contacts(C1).includes(named(name)[0]),
    ],
    [/^No stable leader: (.*)$/, (why) => holds(why) && !hasStableLeader(sandbox)],
    [/^No progress: (.*)$/, (why) => holds(why)],
    [
      /^the network is partitioned$/,
      () => live.length > 0 && live.some(({ from, to }) => isCut(from, to) && isCut(to, from)),
    ],
    [/^the link (from \w+ to \w+) is cut$/, (ends) => isCut(...named(ends))],
    [
      /^the link (between \w+ and \w+) is cut$/,
      (ends) => isCut(...named(ends)) && isCut(...named(ends).reverse()),
    ],
    [/^several links are cut$/, () => live.length > 1],
    [/^(S.*) (?:is|are) down$/, (list) => named(list).every((one) => !up.includes(one))],
  ];
  const holds = (claim: string): boolean =>
    claims.some(
      ([pattern, check]) => pattern.test(claim) && check(...pattern.exec(claim).slice(1)),
    );
  expect(holds(text.slice(0, -1)), text).toBe(true);
}

/** Whether one and the same server leads throughout the next four seconds. */
function hasStableLeader(sandbox): boolean {
  const seen = new Set<string>();
  for (let i = 0; i < 80; i++) {
    seen.add(`${sandbox.leaders().map(({ address }) => address)}`);
    sandbox.play(50);
  }
  return seen.size === 1 && /^\d$/.test([...seen][0]);
}

function makeRandomFaults(sandbox, pick: (min: number, max: number) => number): void {
  const { servers } = sandbox;
  const pickServer = () => pick(1, servers.length);
  const cut = (from, to) => from !== to && sandbox.act({ type: 'cut', link: { from, to } });
  const [kind, server] = [pick(1, 6), pickServer()];
  if (kind === 1 && sandbox.world().nodes[server - 1].status === 'up')
    sandbox.act({ type: 'crash', node: server });
  if (kind === 2) {
    const groups = [[], []];
    for (const node of pick(0, 1) ? servers : [...servers, C1]) groups[pick(0, 1)].push(node);
    if (groups.every(({ length }) => length > 0)) sandbox.act({ type: 'partition', groups });
  }
  if (kind === 3) for (const from of servers) if (pick(0, 3) > 0) cut(from, server);
  if (kind === 4 || kind === 6)
    for (let i = pick(1, 3); i > 0; i--) cut(pickServer(), pickServer());
  if (kind === 5) pick(0, 1) ? cut(C1, server) : cut(server, C1);
}

describe.each(PROTOCOLS)('random crashes and cuts under %s', (protocol) => {
  const title = 'a request that waits a minute has a true line, whose remedies finish it';
  testSeeds(
    title,
    30,
    (seed) => {
      let draws = 0;
      const pick = (min: number, max: number) =>
        randomIntBetween(keyedHash(seed, protocol, draws++), min, max);
      const sandbox = openSandbox(protocol, pick(3, 5), 'backoff', seed + 1);
      const count = pick(2, 6);
      const putAfter = pick(1, count);
      for (let i = 1; i <= count; i++) {
        sandbox.play(i === 1 ? pick(0, 600) : pick(0, 30));
        makeRandomFaults(sandbox, pick);
        if (i === putAfter) sandbox.put();
      }
      let isAnswered = sandbox.playUntilAnswered(60);
      // Each remedy restarts a server or heals the network, and none is needed twice.
      for (let left = sandbox.servers.length + 1; !isAnswered; left--) {
        const holdUp = sandbox.holdUp();
        expect(holdUp?.remedy, `seed ${seed + 1}`).toBeTruthy();
        expect(left).toBeGreaterThan(0);
        expectTrue(holdUp.text, sandbox);
        applyRemedy(sandbox.session.actions, holdUp.remedy);
        isAnswered = sandbox.holdUp() ? !sandbox.isWaiting() : sandbox.playUntilAnswered(60);
      }
      expect(sandbox.holdUp()).toBeNull();
    },
    1,
  );
});
