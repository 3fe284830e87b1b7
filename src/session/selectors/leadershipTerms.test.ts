import { describe, expect, test } from 'vitest';
import type { Ballot } from '../../paxos/ballot';
import type { TraceMarkKind } from '../../paxos/presenter';
import { scenario } from '../../scenario/cluster.testkit';
import { createRun } from '../../scenario/run';
import { type Branch, createBranch } from '../branch';
import { getLeadershipTerms } from './leadershipTerms';
import { getLeaderView } from './leaderView';
import type { TraceMark } from './runTrace';

const ballot = (round: number, server: number): Ballot => ({ round, server });

/** The event index doubles as the mark's time in milliseconds. */
function mark(eventIndex: number, kind: TraceMarkKind, server: number, round?: number): TraceMark {
  const place = { kind, server, at: eventIndex * 1_000, eventIndex: eventIndex, seq: null };
  return round === undefined ? place : { ...place, ballot: ballot(round, server) };
}

const told = (marks: readonly TraceMark[], eventIndex: number) =>
  getLeadershipTerms(marks, eventIndex).map(({ server, state, ballot: { round }, from, to }) => {
    return `S${server} ${state} ${round}: ${from / 1_000} to ${to === null ? 'now' : to / 1_000}`;
  });

/** S1 leads, S2 takes over without S1 knowing, and S1 finally finds out. */
const DEPOSED = [
  mark(1, 'elect', 1, 1),
  mark(3, 'lead', 1, 1),
  mark(5, 'elect', 2, 2),
  mark(6, 'decide', 1),
  mark(7, 'lead', 2, 2),
  mark(9, 'stepDown', 1, 1),
];

describe('leadership terms', () => {
  test('two servers lead at the same time until one of them finds out', () => {
    expect(told(DEPOSED, 9)).toEqual([
      'S1 electing 1: 1 to 3',
      'S1 leading 1: 3 to 9',
      'S2 electing 2: 5 to 7',
      'S2 leading 2: 7 to now',
    ]);
  });

  test('events after the cursor are ignored', () => {
    expect(told(DEPOSED, 2)).toEqual(['S1 electing 1: 1 to now']);
    expect(told(DEPOSED, 8)).toEqual([
      'S1 electing 1: 1 to 3',
      'S1 leading 1: 3 to now',
      'S2 electing 2: 5 to 7',
      'S2 leading 2: 7 to now',
    ]);
    expect(told(DEPOSED, 0)).toEqual([]);
  });

  test('a crash ends a term, and a restart does not resume it', () => {
    const crashed = [
      mark(1, 'elect', 1, 1),
      mark(2, 'lead', 1, 1),
      mark(3, 'crash', 2),
      mark(4, 'crash', 1),
      mark(5, 'restart', 1),
      mark(6, 'elect', 1, 2),
      mark(7, 'crash', 1),
    ];
    expect(told(crashed, 7)).toEqual([
      'S1 electing 1: 1 to 2',
      'S1 leading 1: 2 to 4',
      'S1 electing 2: 6 to 7',
    ]);
  });

  test('a pause does not end a term', () => {
    const paused = [mark(1, 'elect', 1, 1), mark(2, 'lead', 1, 1), mark(3, 'pause', 1)];
    expect(told(paused, 3)).toEqual(['S1 electing 1: 1 to 2', 'S1 leading 1: 2 to now']);
  });

  test('a leader that retries at once with a higher ballot stops leading', () => {
    const again = [mark(1, 'elect', 1, 1), mark(2, 'lead', 1, 1), mark(3, 'elect', 1, 3)];
    expect(told(again, 3)).toEqual([
      'S1 electing 1: 1 to 2',
      'S1 leading 1: 2 to 3',
      'S1 electing 3: 3 to now',
    ]);
  });

  test('a term of zero length is omitted', () => {
    const alone = [
      { ...mark(1, 'elect', 1, 1), at: 0, eventIndex: 0 },
      { ...mark(1, 'lead', 1, 1), at: 0, eventIndex: 0 },
    ];
    expect(told(alone, 0)).toEqual(['S1 leading 1: 0 to now']);
  });

  test('basic Paxos has none', () => {
    expect(told([mark(1, 'start', 1), mark(2, 'crash', 1), mark(3, 'retry', 2)], 3)).toEqual([]);
  });
});

const check = (peer: string) => ({ fire: { peer, timer: 'heartbeatCheck' } });
const runs = (peer: string) => [check(peer), check(peer), check(peer), { run: 150 }];

/**
 * Asserts that exactly the servers whose state is electing or leading have an ongoing term, at
 * every event.
 */
function expectTrue({ trace, snapshot, eventIndex }: Branch): void {
  const now = getLeadershipTerms(trace.marks, eventIndex).filter(({ to }) => to === null);
  const known = now.map(({ server, state, ballot: own }) => ({ server, part: state, own }));
  const views = snapshot.world.nodes.map(({ address }) => getLeaderView(snapshot, address));
  const real = views.flatMap(({ server, leadership }) => {
    const { leaderStatus, own = null } = leadership ?? {};
    return leaderStatus === 'electing' || leaderStatus === 'leading'
      ? [{ server, part: leaderStatus, own }]
      : [];
  });
  expect(known.toSorted((a, b) => a.server - b.server)).toEqual(real);
}

describe('the marks match the servers’ own state', () => {
  function play(script: readonly unknown[], cluster: object) {
    const branch = createBranch(createRun(scenario(script, { protocol: 'multi', ...cluster })));
    expectTrue(branch);
    while (!branch.run.isFinished(branch.snapshot) && branch.forward()) expectTrue(branch);
    return branch;
  }

  test.each(['wait', 'retry', 'backoff'])('policy %s', (preemption) => {
    const { trace } = play(
      [
        ...runs('S1'),
        { kill: 'S1' },
        ...runs('S2'),
        ...runs('S3'),
        { restart: 'S1' },
        { pause: 'S3' },
        { run: 600 },
        { resume: 'S3' },
        { run: 300 },
      ],
      { preemption },
    );
    expect(trace.marks.filter(({ kind }) => kind === 'lead').length).toBeGreaterThan(2);
    expect(trace.marks.some(({ kind }) => kind === 'crash')).toBe(true);
  });

  test('a server that messages itself is electing until its own reply arrives', () => {
    play([...runs('S1'), { run: 300 }], { toSelf: 'message' });
  });

  test.each(['call', 'message'])('a single server leads from its start (%s)', (toSelf) => {
    const script = [{ run: 300 }, { kill: 'S1' }, { run: 10 }, { restart: 'S1' }, { run: 300 }];
    const { trace, length } = play(script, { peers: 1, toSelf });
    expect(getLeadershipTerms(trace.marks, 0)).toHaveLength(1);
    expect(getLeadershipTerms(trace.marks, length).at(-1)).toMatchObject({
      state: 'leading',
      to: null,
    });
    // Each message's id matches its position in the list.
    expect(trace.messages.map(({ id }) => id)).toEqual(trace.messages.map((_, i) => i + 1));
    expect(trace.messages.length > 0).toBe(toSelf === 'message');
  });
});
