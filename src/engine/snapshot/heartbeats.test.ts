import { expect, test } from 'vitest';
import { playToEnd } from '#testing/engine/branch.testkit';
import { isRoutineHeartbeat } from './heartbeats.ts';

const check = (peer: string) => ({ fire: { peer, timer: 'heartbeatCheck' } });
const fireHeartbeat = { fire: { peer: 'S1', timer: 'heartbeat' } };
const deliver = (kind: string, from: string, to: string) => ({ deliver: { kind, from, to } });

test('only heartbeats that carry no news are routine', () => {
  const branch = playToEnd([
    check('S1'), // 1: a miss
    check('S1'), // 2: an election
    deliver('p1a', 'S1', 'S2'),
    deliver('p1b', 'S2', 'S1'), // 4: S1 leads
    fireHeartbeat,
    deliver('heartbeat', 'S1', 'S2'),
    deliver('heartbeat-reply', 'S2', 'S1'),
    check('S2'), // 8: it heard from its leader
    deliver('heartbeat', 'S1', 'S3'), // 9: S3 learns of a new leader
    { propose: { peer: 'S1', value: 'x' } },
    deliver('p2a', 'S1', 'S2'),
    deliver('p2b', 'S2', 'S1'), // 12: decided
    fireHeartbeat,
    deliver('heartbeat', 'S1', 'S2'), // 14: S2 learns of it
  ]);
  const routine = Array.from({ length: 14 }, (_, i) => i + 1).filter((eventIndex) => {
    const [event, record] = [branch.eventAt(eventIndex), branch.recordAt(eventIndex)];
    return event && record && isRoutineHeartbeat(event, record);
  });
  expect(routine).toEqual([5, 6, 7, 8, 13]);
});
