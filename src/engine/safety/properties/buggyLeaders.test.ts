import { describe, expect, test } from 'vitest';
import { emptyIntMap, forEachEntry, type IntMap, lastKey, setAt } from '#lib/intMap';
import type { Json } from '#lib/json';
import { keyedHash } from '#lib/random';
import { createMultiPeer, createMultiPeerWithBugs, MULTI_BUGS } from '#protocols/multi/index';
import { DEFAULT_MULTI_SETTINGS } from '#protocols/multi/settings';
import type { Vote } from '#protocols/shared/vote';
import {
  CheckedRun,
  createLossyWorld,
  createTestKernel,
  getViolationIds,
} from '#testing/engine/safety/mutants.testkit';
import { testCases } from '#testing/lib/cases.testkit';
import { MULTI_MESSAGE_TRAITS } from './multiMutants.testkit.ts';

// Multi-Paxos servers with one bug each, and a correct one, on unreliable networks with changing
// leaders.

type Server = ReturnType<typeof createMultiPeer>;
type State = Parameters<Server['receive']>[0];
type Message = Parameters<Server['receive']>[2];

const right = createMultiPeer();
const LATE_REJECTIONS = MULTI_BUGS.filter(({ id }) => id === 'late-rejections');

const RUNS = 40;
const HANDLERS = 30;

/** The violations found over many runs, stopping once all wanted ones are found. */
function violatedBy(
  server: Server,
  servers: number,
  wanted: readonly string[],
  runs = RUNS,
): string[] {
  const kernel = createTestKernel(server, MULTI_MESSAGE_TRAITS);
  const all = new Set<string>();
  for (let seed = 0; seed < runs && !wanted.every((id) => all.has(id)); seed++) {
    const run = new CheckedRun(kernel, createLossyWorld(kernel, { servers, seed }));
    for (let i = 0; i < HANDLERS; i++) {
      const pick = keyedHash('hand', seed, i);
      run.rest(5 + (pick % 20));
      strike(run, pick >>> 8, `v${i}`);
    }
    for (const id of getViolationIds(run.violations)) all.add(id);
  }
  return [...all];
}

/** Performs a random action on a server, and gives any leader a new command. */
function strike(run: CheckedRun, pick: number, value: string): void {
  const { nodes, cuts } = run.world;
  const down = nodes.find(({ status }) => status === 'crashed')?.address;
  const up = nodes.filter(({ status }) => status === 'up').map(({ address }) => address);
  for (const node of up) run.act({ type: 'call', node, request: { type: 'propose', value } });
  const node = up[pick % up.length] as number;
  const groups = [[node], up.filter((other) => other !== node)];
  const blow = (pick >>> 4) % 6;
  if (blow > 1) elect(run, node);
  else if (blow === 1) run.act(cuts.length > 0 ? { type: 'heal' } : { type: 'partition', groups });
  else run.act(down ? { type: 'restart', node: down } : { type: 'crash', node });
}

/** Fires heartbeat checks early, so that the server starts an election. */
function elect(run: CheckedRun, node: number): void {
  for (let i = 0; i < 3; i++) {
    const timer = run.world.timers.find((t) => t.node === node && t.name === 'heartbeatCheck');
    if (timer) run.act({ type: 'fire', node, timer: timer.name });
  }
}

/** Wraps the server to modify its state and each message before delivery. */
function createBuggyServer(
  change: (state: State, message: Message) => { state?: State; message?: Message },
): Server {
  return {
    ...right,
    receive(state, from, message) {
      const changed = change(state, message);
      return right.receive(changed.state ?? state, from, changed.message ?? message);
    },
  };
}

const withAcceptor = (state: State, context: Partial<State['acceptor']['context']>): State => ({
  ...state,
  acceptor: { ...state.acceptor, context: { ...state.acceptor.context, ...context } },
});
const withLeader = (state: State, context: Partial<State['leader']['context']>): State => ({
  ...state,
  leader: { ...state.leader, context: { ...state.leader.context, ...context } },
});

/** The leader ignores other servers' reports. */
const deafToReports = createBuggyServer((_, message) =>
  message.kind === 'p1b'
    ? { message: { ...message, accepted: emptyIntMap(), decided: emptyIntMap() } }
    : {},
);

/** The leader adopts the lowest reported ballot instead of the highest. */
const upsideDown = createBuggyServer((_, message) =>
  message.kind === 'p1b' ? { message: { ...message, accepted: turned(message.accepted) } } : {},
);

function turned(votes: IntMap<Vote>): IntMap<Vote> {
  let all = emptyIntMap<Vote>();
  forEachEntry(votes, ({ ballot: { round, server }, value }, slot) => {
    all = setAt(all, slot, { ballot: { round: 1_000 - round, server }, value });
  });
  return all;
}

/** The acceptor votes in any ballot. */
const obliging = createBuggyServer((state, message) =>
  message.kind === 'p2a' && state.acceptor.context.ballot
    ? { state: withAcceptor(state, { ballot: message.ballot }) }
    : {},
);

/** The acceptor forgets its garbage collection bound. */
const reviving = createBuggyServer((state, message) =>
  message.kind === 'p2a' ? { state: withAcceptor(state, { cleared: 0 }) } : {},
);

/** The leader assumes that all servers have executed what a majority has. */
const hasty = createBuggyServer((state, message) => {
  if (message.kind !== 'heartbeat-reply') return {};
  const { executedBy, servers } = state.leader.context;
  const others = executedBy.toSorted((a, b) => b - a)[Math.floor(servers.length / 2) - 1] ?? 0;
  return { state: withLeader(state, { executedBy: executedBy.map((n) => Math.max(n, others)) }) };
});

/** The learner executes up to its last known slot, skipping holes. */
const leaping: Server = {
  ...right,
  receive(state, from, message) {
    const step = right.receive(state, from, message);
    const { learner } = step.state;
    const executed = Math.max(learner.context.executed, lastKey(learner.context.decided));
    const context = { ...learner.context, executed };
    return { ...step, state: { ...step.state, learner: { ...learner, context } } };
  },
};

/** The leader needs only its own promise and fabricates the others. */
const selfAppointed: Server = {
  ...right,
  timeout(state, name) {
    const step = right.timeout(state, name);
    const { ballot, servers, self } = step.state.leader.context;
    if (step.state.leader.value !== 'electing' || !ballot) return step;
    return servers
      .filter((other) => other !== self)
      .reduce((present, from) => {
        const none = { accepted: emptyIntMap<never>(), decided: emptyIntMap<never>(), cleared: 0 };
        const promise = { kind: 'p1b', ballot, promised: ballot, ...none, attempt: 0 } as const;
        const next = right.receive(present.state, from, promise);
        return { state: next.state, effects: [...present.effects, ...next.effects] };
      }, step);
  },
};

/** The disk keeps the log, but not promises or votes. */
const forgetful: Server = {
  ...right,
  durable(state) {
    const acceptor = withAcceptor(state, { ballot: null, accepted: emptyIntMap() }).acceptor;
    return { ...(right.durable(state) as object), acceptor, seen: null } as unknown as Json;
  },
};

describe('a buggy server is detected:', () => {
  test.each<[string, string[], Server, number]>([
    [
      'that counts late rejections',
      ['MP-vote-match', 'SD-learned-chosen'],
      createMultiPeerWithBugs(DEFAULT_MULTI_SETTINGS, LATE_REJECTIONS),
      5,
    ],
    [
      'that ignores what P1Bs report',
      ['MP-merge', 'MP-safe-command', 'SD-future', 'SD-agreement'],
      deafToReports,
      3,
    ],
    ['that merges with ballots upside down', ['MP-merge'], upsideDown, 3],
    [
      'that votes in a ballot it does not follow',
      ['MP-accept-guard', 'MP-ballots-rise'],
      obliging,
      3,
    ],
    ['that clears at a majority', ['GC-needed'], hasty, 3],
    ['that applies over holes', ['MP-exec-order'], leaping, 3],
    ['that revives cleared slots', ['GC-no-repropose'], reviving, 3],
    ['that leads with one promise', ['MP-quorum', 'MP-merge', 'SD-agreement'], selfAppointed, 3],
    ['whose disk forgets its promises', ['MP-ballot-own'], forgetful, 3],
  ])('one %s', { tags: ['slow'] }, (_what, broken, server, servers) => {
    expect(violatedBy(server, servers, broken)).toEqual(expect.arrayContaining(broken));
  });

  for (const servers of [1, 2, 3, 5])
    testCases(`correct servers are not: ${servers} of them`, RUNS, (runs) => {
      expect(violatedBy(right, servers, [''], runs)).toEqual([]);
    });
});
