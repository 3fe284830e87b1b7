import { describe, expect, test } from 'vitest';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { resolveSlideHighlight } from '../../narration/facts/focus/slideHighlight.ts';
import {
  type HighlightableTarget,
  isTargetHighlighted,
  removeStaleHighlights,
  toggleHighlightTarget,
  toggleQuorumHighlight,
} from './editHighlights.ts';

/** S1 has sent its request to both other servers. */
function asked() {
  const start = { start: { peer: 'S1', seq: 0, value: 'x' } };
  const { session, state } = createTestSession(scenario([start], { delivery: 'manual', peers: 3 }));
  session.playback.step();
  return state().snapshot;
}

const server = (at: number): HighlightableTarget => ({ kind: 'server', server: at });
const cell = (at: number, seq: number): HighlightableTarget => ({ kind: 'cell', server: at, seq });

describe('highlighting by clicking', () => {
  test('identifies each message, even among identical ones', () => {
    const snapshot = asked();
    expect(snapshot.world.wires.length).toBe(2);
    for (const { id } of snapshot.world.wires) {
      const point = toggleHighlightTarget(snapshot, [], { kind: 'message', id });
      expect([...(resolveSlideHighlight(snapshot, point ?? null)?.messages ?? [])]).toEqual([id]);
      expect(toggleHighlightTarget(snapshot, point, { kind: 'message', id })).toBeUndefined();
    }
  });

  test('keeps only the most recently highlighted slot', () => {
    const snapshot = asked();
    const first = toggleHighlightTarget(snapshot, [{ server: 'S2' }], cell(1, 0));
    expect(first).toEqual([
      { server: 'S2', seq: 0 },
      { server: 'S1', seq: 0 },
    ]);
    expect(toggleHighlightTarget(snapshot, first, cell(1, 3))).toEqual([
      { server: 'S2', seq: 3 },
      { server: 'S1', seq: 3 },
    ]);
    expect(isTargetHighlighted(snapshot, first, server(2))).toBe(true);
    expect(isTargetHighlighted(snapshot, first, cell(2, 1))).toBe(false);
  });

  test('outlines servers as a group and removes one from it', () => {
    const snapshot = asked();
    const together = toggleQuorumHighlight([{ server: 'S1' }, { server: 'S2' }, { server: 'S3' }]);
    expect(resolveSlideHighlight(snapshot, together)?.quorums).toEqual([[1, 2, 3]]);
    const two = toggleHighlightTarget(snapshot, together, server(3));
    expect(resolveSlideHighlight(snapshot, two ?? null)?.quorums).toEqual([[1, 2]]);
    expect(resolveSlideHighlight(snapshot, toggleQuorumHighlight(two))?.quorums).toEqual([]);
    expect(resolveSlideHighlight(snapshot, toggleQuorumHighlight(two))?.servers).toEqual(
      new Set([1, 2]),
    );
  });
});

describe('messages that are no longer in flight', () => {
  /** S1’s prepares and a copy of one are dropped. It retries, and one prepare arrives. */
  function retried() {
    const drop = { drop: { kind: 'prepare' } };
    const start = { start: { peer: 'S1', seq: 0, value: 'x' } };
    const script = [start, { duplicate: { to: 'S2' } }, drop, drop, drop];
    const retry = [{ fire: { peer: 'S1', timer: 'retry 0' } }, { deliver: { to: 'S2' } }];
    const lesson = scenario([...script, ...retry], { delivery: 'manual' });
    const { session, state } = createTestSession(lesson);
    const first = state().snapshot;
    for (const _ of lesson.script) session.playback.step();
    return { first, snapshot: state().snapshot, traced: state().trace.messages };
  }

  test('a click points at exactly that one, and a second click undoes it', () => {
    const { snapshot, traced } = retried();
    const past = traced.filter(({ fate }) => fate !== 'underWay');
    expect(past).toHaveLength(4);
    for (const { id } of past) {
      const target: HighlightableTarget = { kind: 'message', id };
      const point = toggleHighlightTarget(snapshot, [], target, traced) ?? [];
      expect(point).toMatchObject([{ sent: { kind: 'prepare' } }]);
      expect(resolveSlideHighlight(snapshot, point, traced)?.messages).toEqual(new Set([id]));
      expect(toggleHighlightTarget(snapshot, point, target, traced)).toBeUndefined();
    }
  });

  test('`sent` takes a whole broadcast, counts back, and ignores the future', () => {
    const { first, snapshot, traced } = retried();
    const find = (nth: number) => {
      const point = [{ sent: { kind: 'prepare', nth } }] as const;
      return [...(resolveSlideHighlight(snapshot, point, traced)?.messages ?? [])];
    };
    expect([1, 2, 3, 4].map(find)).toEqual([[4, 5], [3], [1, 2], []]);
    expect(removeStaleHighlights(first, [{ sent: { nth: 1 } }], traced)).toBeUndefined();
    expect(removeStaleHighlights(snapshot, [{ sent: { nth: 1 } }], traced)).toHaveLength(1);
  });
});

test('a server that the cluster lacks is not highlighted', () => {
  const highlight = resolveSlideHighlight(asked(), [{ server: 'S7' }, { quorum: ['S1', 'S4'] }]);
  expect(highlight).toMatchObject({ servers: new Set([1]), quorums: [[1]] });
});
