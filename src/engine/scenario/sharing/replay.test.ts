import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { keyedHash } from '#lib/random';
import type { ClusterEvent, ClusterOutcome } from '#protocols/api/world';
import { createHistory, ROOT_SNAPSHOT_ID, type SnapshotId } from '#simulator/history';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { start } from '#testing/engine/scenario/cluster.testkit';
import {
  arbitraryCluster,
  arbitraryDelayedTurns,
  collectDeviations,
  type DelayedTurn,
  generateTurns,
  getUserEvent,
  scenarioWithCluster,
} from '#testing/engine/scenario/interactiveRuns.testkit';
import { testCases } from '#testing/lib/cases.testkit';
import { scaleCount, scaleMinimum } from '#testing/lib/scale.testkit';
import { createRun, type Run, type Snapshot } from '../run.ts';
import { type Deviation, findDeviation } from './deviations.ts';
import { digestSnapshot } from './digests.ts';
import {
  MAX_RUN_EVENTS,
  type RunPath,
  replayRunPath,
  runGeneratorSteps,
  runGeneratorToEnd,
} from './replay.ts';

type UserAction = Deviation['happening'];

type Tree = ReturnType<typeof grown>;

/** Builds a history tree in which each turn continues from any earlier snapshot. */
function grown(run: Run, turns: readonly DelayedTurn[]) {
  const history = createHistory<Snapshot, ClusterEvent, ClusterOutcome>(run.initial, run);
  for (const turn of turns) {
    let snapshot: SnapshotId = (turn.pick * 1000 + turn.other) % history.size;
    for (let i = 0; i < turn.rest; i++) {
      const event = run.next(history.stateAt(snapshot));
      if (event) snapshot = history.extend(snapshot, event);
    }
    const event = getUserEvent(run, history.stateAt(snapshot), turn);
    if (event) history.extend(snapshot, event);
  }
  return history;
}

const tipsOf = (history: Tree) =>
  Array.from({ length: history.size }, (_, id) => id).filter(
    (id) => history.childrenOf(id).length === 0,
  );

/** The snapshots after the initial one, up to `tip`. */
function pathTo(history: Tree, tip: SnapshotId): SnapshotId[] {
  const path: SnapshotId[] = [];
  for (let at = tip; at !== ROOT_SNAPSHOT_ID; at = history.parentOf(at) as SnapshotId)
    path.push(at);
  return path.reverse();
}

/** These snapshots, requested in this order, equal those of a replay from the start. */
function expectReplays(run: Run, history: Tree, asked: readonly SnapshotId[]) {
  const wanted = new Map(asked.map((id) => [id, digestSnapshot(history.stateAt(id))]));
  const counts = { slots: 0, forks: 0, deviations: 0 };
  for (const tip of tipsOf(history)) {
    const path = pathTo(history, tip);
    const events = path.map((id) => history.eventOf(id) as ClusterEvent);
    const deviations = collectDeviations(run, events);
    for (const { eventIndex, after } of replayRunPath(run, { deviations, length: events.length })) {
      const id = path[eventIndex] as SnapshotId;
      if (!wanted.has(id)) continue;
      expect(digestSnapshot(after)).toBe(wanted.get(id));
      wanted.delete(id);
      counts.slots++;
    }
    counts.forks++;
    counts.deviations += deviations.length;
  }
  expect([...wanted.keys()].filter((id) => id !== ROOT_SNAPSHOT_ID)).toEqual([]);
  return counts;
}

describe('a run is its scenario and its deviations:', () => {
  test('the snapshots in forked histories equal a replay from the start', {
    tags: ['slow'],
  }, async () => {
    const total = { slots: 0, forks: 0, deviations: 0 };
    const picks = fc.array(fc.nat({ max: 1_000_000 }), { minLength: 80, maxLength: 80 });
    await fc.assert(
      fc.property(
        arbitraryCluster,
        arbitraryDelayedTurns(25, 25),
        picks,
        (cluster, turns, asked) => {
          const run = createRun(scenarioWithCluster(cluster), { lenient: true });
          const history = grown(run, turns);
          const counts = expectReplays(
            run,
            history,
            asked.map((pick) => pick % history.size),
          );
          for (const what of ['slots', 'forks', 'deviations'] as const) total[what] += counts[what];
        },
      ),
      { numRuns: scaleCount(70) },
    );
    expect(total.slots).toBeGreaterThan(scaleMinimum(2_000));
    expect(total.forks).toBeGreaterThan(scaleMinimum(300));
    expect(total.deviations).toBeGreaterThan(scaleMinimum(300));
  });

  test('also in a long run, far from any keyframe', { tags: ['slow'] }, () => {
    const run = createRun(getBundledScenarios('multi').load('kill-the-leader.json'), {
      lenient: true,
    });
    const turns = generateTurns(12, 10, 4).map((turn) => ({ ...turn, rest: turn.rest + 300 }));
    const history = grown(run, turns);
    const asked = Array.from({ length: 400 }, (_, i) => keyedHash(i) % history.size);
    expect(Math.max(...tipsOf(history).map(history.eventIndexOf))).toBeGreaterThan(600);
    expect(expectReplays(run, history, asked).slots).toBeGreaterThan(300);
  });

  test('an automatic event is not a deviation', () => {
    const run = createRun(scenarioWithCluster({ protocol: 'multi' }), { lenient: true });
    const events = Array.from(
      replayRunPath(run, { deviations: [], length: 200 }),
      ({ event }) => event,
    );
    expect(events).toHaveLength(200);
    expect(collectDeviations(run, events)).toEqual([]);
  });

  test('manually performing the next automatic event is not a deviation', () => {
    const run = createRun(scenarioWithCluster({ protocol: 'multi' }), { lenient: true });
    const own = run.next(run.initial) as ClusterEvent;
    expect(findDeviation(run, run.initial, { ...own }, 0)).toBeNull();
    const later = { ...own, at: own.at + 1 };
    expect(findDeviation(run, run.initial, later, 0)).toMatchObject({
      eventIndex: 0,
      late: later.at,
    });
  });
});

describe('a replay', () => {
  const run = createRun(scenarioWithCluster({}), { lenient: true });
  const begun = { eventIndex: 0, late: 0, happening: start(1, 0, 'x') as UserAction };
  const path = { deviations: [begun], length: 9 };

  test('can be done in chunks', () => {
    const work = replayRunPath(run, path);
    expect([runGeneratorSteps(work, 4), runGeneratorSteps(work, 4)]).toEqual([null, null]);
    expect(runGeneratorSteps(work, 4)).toEqual(runGeneratorToEnd(replayRunPath(run, path)));
  });

  test('passes each event to its callback', () => {
    const kept: ClusterEvent[] = [];
    const ending = runGeneratorToEnd(
      replayRunPath(run, path, (before, event) => {
        kept.push(event);
        return run.step(before, event).state;
      }),
    );
    expect(ending).toMatchObject({ eventIndex: 9, stopped: null });
    expect(kept).toHaveLength(9);
    expect(collectDeviations(run, kept)).toEqual([begun]);
  });

  test('rethrows errors other than an impossible event', () => {
    const broken = replayRunPath(run, path, () => {
      throw new TypeError('a mistake');
    });
    expect(() => runGeneratorToEnd(broken)).toThrow('a mistake');
  });

  test.each<[reason: string, happening: UserAction, late?: number]>([
    ['message 99 is not in flight', { type: 'drop', wire: 99 }],
    ['message 4 is not held', { type: 'release', wire: 4 }],
    ['S2 has no timer "retry 7"', { type: 'fire', node: 2, timer: 'retry 7' }],
    ['S3 is running', { type: 'restart', node: 3 }],
    ['there is no S4', { type: 'crash', node: 4 }],
    ['a run lasts at most 1000000000 ms', { type: 'heal' }, 1e12],
  ])('ends at an impossible event: %s', (reason, untimedEvent, late = 0) => {
    const deviations = [begun, { eventIndex: 3, late, happening: untimedEvent }];
    const ending = runGeneratorToEnd(replayRunPath(run, { deviations, length: 9 }));
    expect(ending).toMatchObject({ eventIndex: 3, stopped: reason });
    expect(ending.snapshot).toEqual(
      runGeneratorToEnd(replayRunPath(run, { deviations: [begun], length: 3 })).snapshot,
    );
  });

  test('ends where nothing happens any more', () => {
    const ending = runGeneratorToEnd(replayRunPath(run, { deviations: [], length: 5 }));
    expect(ending).toMatchObject({ eventIndex: 0, stopped: 'nothing more happens by itself here' });
  });

  test('never exceeds the maximum run length', { tags: ['slow'] }, () => {
    const idle = createRun(scenarioWithCluster({ protocol: 'multi', peers: 2 }), { lenient: true });
    const forLong = replayRunPath(idle, { deviations: [], length: 1e9 }, (before) => before);
    expect(runGeneratorToEnd(forLong)).toMatchObject({
      eventIndex: MAX_RUN_EVENTS,
      stopped: 'a run has at most 1000000 events',
    });
  });
});

describe('any deviation either happens or ends the replay with a reason:', () => {
  const peers = 3;
  const clerks = 2;
  const server = fc.integer({ min: 1, max: peers });
  const clerk = fc.integer({ min: 101, max: 100 + clerks });
  const anybody = fc.oneof(server, clerk);
  const far = fc.oneof(fc.nat({ max: 5 }), fc.constantFrom(999, 1_000_000_000));
  const text = fc.oneof(
    fc.string({ maxLength: 4 }),
    fc.constantFrom('__proto__', 'append("k","x") C1.1'),
  );
  const ratio = fc.constantFrom(0, 0.5, 1);
  const delay = fc.constantFrom([0, 0], [0, 1e9], [0.001, 0.25]);
  const timer = fc.constantFrom(
    'retry 0',
    'poll',
    'clerkRetry',
    'heartbeat',
    'heartbeatCheck',
    'x',
  );
  const call = fc.record({
    op: fc.constantFrom('get', 'put', 'append'),
    key: text,
    value: text,
    servers: fc.array(server, { minLength: 1, maxLength: 4 }),
    pauseMs: fc.constantFrom(0, 1, 1e9),
  });
  const of = <T extends string, F extends Record<string, fc.Arbitrary<unknown>>>(
    type: T,
    fields: F,
  ) => fc.record({ type: fc.constant(type), ...fields });
  const request = fc.oneof(
    of('start', { seq: far, value: text }),
    of('done', { seq: far }),
    of('propose', { value: text }),
    of('call', { call }),
    of('workload', { calls: fc.array(call, { maxLength: 3 }) }),
  );
  const untimedEvent = fc.oneof(
    ...(['deliver', 'drop', 'hold', 'release', 'duplicate'] as const).map((type) =>
      of(type, { wire: fc.integer({ min: 1, max: 40 }) }),
    ),
    of('fire', { node: anybody, timer }),
    { weight: 4, arbitrary: of('call', { node: anybody, request }) },
    of('crash', { node: anybody }),
    of('restart', { node: server, storage: fc.constantFrom('kept', 'lost') }),
    of('pause', { node: anybody }),
    of('resume', { node: server }),
    of('partition', { groups: fc.array(fc.uniqueArray(anybody), { maxLength: 3 }) }),
    of('heal', {}),
    of('deaf', { nodes: fc.array(anybody, { maxLength: 3 }) }),
    of('hear', { nodes: fc.array(server, { maxLength: 3 }) }),
    of('cut', { link: fc.record({ from: anybody, to: anybody }) }),
    of('mend', { link: fc.record({ from: anybody, to: anybody }) }),
    of('weather', {
      weather: fc.record({ delay, loss: ratio, replyLoss: ratio, duplicate: ratio }),
    }),
    of('wait', {}),
  ) as unknown as fc.Arbitrary<UserAction>;
  const deviation = fc.record({
    rest: fc.nat({ max: 4 }),
    late: fc.constantFrom(0, 0, 0, 1, 5_000, 1e9),
    happening: untimedEvent,
  });

  for (const protocol of ['basic', 'multi'])
    testCases(`under ${protocol}`, 100, async (numRuns) => {
      const done = { events: 0, refused: 0 };
      const set = fc.constantFrom({}, { clerks }, { clerks, delivery: 'manual' });
      const drawn = fc.array(deviation, { minLength: 1, maxLength: 40, size: 'max' });
      await fc.assert(
        fc.property(set, drawn, (cluster, turns) => {
          const hostile = createRun(scenarioWithCluster({ protocol, peers, ...cluster }), {
            lenient: true,
          });
          const deviations: Deviation[] = [];
          let [snapshot, eventIndex] = [hostile.initial, 0];
          const goOn = (length: number) => {
            const ending = runGeneratorToEnd(
              replayFrom(hostile, snapshot, { deviations: [], length }),
            );
            [snapshot, eventIndex] = [ending.snapshot, eventIndex + ending.eventIndex];
          };
          for (const { rest, ...turn } of turns) {
            goOn(rest);
            const ending = runGeneratorToEnd(
              replayFrom(hostile, snapshot, {
                deviations: [{ ...turn, eventIndex: 0 }],
                length: 1,
              }),
            );
            if (ending.stopped === null) deviations.push({ ...turn, eventIndex: eventIndex++ });
            else done.refused++;
            snapshot = ending.snapshot;
          }
          goOn(40);
          done.events += eventIndex;
          const again = runGeneratorToEnd(
            replayRunPath(hostile, { deviations, length: eventIndex }),
          );
          expect(again).toMatchObject({ stopped: null, eventIndex: eventIndex });
          expect(digestSnapshot(again.snapshot)).toBe(digestSnapshot(snapshot));
        }),
        { numRuns },
      );
      // A few runs only show that both occur.
      expect(done.events).toBeGreaterThan(numRuns > 10 ? scaleMinimum(2_000) : 0);
      expect(done.refused).toBeGreaterThan(numRuns > 10 ? scaleMinimum(1_000) : 0);
    });
});

/** Replays as if the run had started at this snapshot. */
const replayFrom = (run: Run, initial: Snapshot, path: RunPath) =>
  replayRunPath({ ...run, initial }, path);
