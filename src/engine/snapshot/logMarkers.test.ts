import { describe, expect, test } from 'vitest';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { formatLogMarkerLabel, getLogMarkers, getLogProgress } from './logMarkers.ts';
import { getProtocolLabels } from './protocolLabels.ts';

/** S1's log bounds after the whole script. */
function reachAfter(cluster: object, script: readonly unknown[]) {
  const { session, state } = createTestSession(
    scenario(script, { peers: 1, delivery: 'manual', ...cluster }),
  );
  session.playback.goToEnd();
  expect(state().snapshot.cue.failure).toBeNull();
  return getLogProgress(state().snapshot, 1);
}

const NOWHERE = { lastHeard: null, applied: null, done: null };
const start = (seq: number) => ({ start: { peer: 'S1', seq, value: 'x' } });
const done = (seq: number) => ({ done: { peer: 'S1', seq } });
const kill = { kill: 'S1' };
const call = { call: { clerk: 'C1', op: 'put', key: 'a', value: '1' } };

describe('the bounds of a basic Paxos log', () => {
  test('are Min, Max and Done, with nothing applied', () => {
    expect(reachAfter({}, [])).toEqual({ ...NOWHERE, firstKept: 0 });
    expect(reachAfter({}, [start(0), start(4), done(0)])).toEqual({
      firstKept: 1,
      lastHeard: 4,
      done: 0,
      applied: null,
    });
  });

  test('come from the disk for a crashed server', () => {
    const script = [start(0), done(0), kill];
    expect(reachAfter({}, script)).toMatchObject({ firstKept: 1, lastHeard: 0, done: 0 });
    expect(reachAfter({ storage: 'volatile' }, script)).toEqual({ ...NOWHERE, firstKept: 0 });
  });

  test('include how far a replica has applied', () => {
    const served = { clerks: 1, delivery: 'auto' };
    expect(reachAfter(served, [call, { run: 300 }])).toMatchObject({ applied: 0 });
    expect(reachAfter(served, [call, { run: 300 }, kill])).toMatchObject({ applied: 0 });
  });
});

describe('the bounds of a log of slots', () => {
  const leader = { protocol: 'multi' };
  const propose = (value: string) => ({ propose: { peer: 'S1', value } });

  test('are empty at first, and start at slot 1', () => {
    expect(reachAfter(leader, [])).toEqual({ ...NOWHERE, firstKept: 1 });
  });

  test('advance without gaps as slots are applied, and survive a crash', () => {
    const script = [propose('x'), propose('y')];
    const reached = { lastHeard: 2, applied: 2, done: null };
    expect(reachAfter(leader, script)).toMatchObject(reached);
    expect(reachAfter(leader, [...script, kill])).toMatchObject(reached);
    expect(reachAfter({ ...leader, storage: 'volatile' }, [...script, kill])).toEqual({
      ...NOWHERE,
      firstKept: 1,
    });
  });

  test('count accepted slots as known but not as applied', () => {
    const elect = { fire: { peer: 'S1', timer: 'heartbeatCheck' } };
    const script = [
      elect,
      elect,
      { deliver: { to: 'S2', kind: 'p1a' } },
      { deliver: { to: 'S1', kind: 'p1b' } },
      propose('x'),
    ];
    expect(reachAfter({ ...leader, peers: 3 }, script)).toEqual({
      firstKept: 1,
      lastHeard: 1,
      applied: null,
      done: null,
    });
  });
});

test('each lab has its own names for the bounds', () => {
  expect(getLogMarkers('basic', getProtocolLabels('basic')).map(({ name }) => name)).toEqual([
    'Min',
    'Max',
    'Done',
  ]);
  expect(
    getLogMarkers('multi', getProtocolLabels('multi')).map((marker) =>
      formatLogMarkerLabel('S2', marker, null),
    ),
  ).toEqual(['S2, first non-cleared none', 'S2, last non-empty none', 'S2, applied none']);
  expect(
    getLogMarkers('multi', getProtocolLabels('multi')).map((marker) =>
      formatLogMarkerLabel('S2', marker, 3),
    ),
  ).toContain('S2, last non-empty 3');
});
