import { describe, expect, test } from 'vitest';
import type { BranchReader } from '#engine/history/branch';
import { playToEnd } from '#testing/engine/branch.testkit';
import { TAKEOVER_SCRIPT } from '#testing/engine/narration/takeoverScripts.testkit';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import {
  compareReplicas,
  compareSlots,
  findDifferingMessages,
  findEventIndexAtTime,
  getBranchCostsAt,
  pickSlotsToShow,
  toComparedBranch,
} from './compareBranches';

const cluster = { seed: 3 };
const RACE = scenario(
  [
    { start: { peer: 'S1', seq: 0, value: 'x' } },
    { at: 1, start: { peer: 'S3', seq: 1, value: 'y' } },
    { run: 3000 },
  ],
  cluster,
);

/** Two branches of one run. On the second, S3 is killed at event 3. */
function forked(file = RACE, node = 3) {
  const { session, state } = createTestSession(file);
  session.playback.goToEnd();
  session.playback.seek(3);
  session.actions.perform({ type: 'crash', node }, 'Killed it.');
  session.playback.goToEnd();
  const [a, b] = [0, 1].map((id) => session.branches.read(id) as BranchReader) as [
    BranchReader,
    BranchReader,
  ];
  return { session, state, a: toComparedBranch(a), b: toComparedBranch(b) };
}

describe('slots', () => {
  test('differ in the chosen value and in what each server holds', () => {
    const { a, b } = forked();
    const positions = compareSlots(a.snapshotAt(a.length), b.snapshotAt(b.length));
    expect(positions.map(({ seq, chosen }) => [seq, chosen])).toEqual([
      [0, { a: 'x', b: 'x', differs: false }],
      [1, { a: 'y', b: null, differs: true }],
    ]);
    const [zero, one] = positions;
    // S3 missed the decision. Its crash does not make the other servers differ.
    expect(zero?.cells.map(({ differs }) => differs)).toEqual([false, false, true]);
    expect(one?.differs).toBe(true);
  });

  test('of two equal snapshots do not differ, even if a server is down', () => {
    const { b } = forked();
    const end = b.snapshotAt(b.length);
    expect(compareSlots(end, end).filter(({ differs }) => differs)).toEqual([]);
    const up = { ...end, world: { ...end.world, nodes: end.world.nodes.slice() } };
    up.world.nodes[2] = { ...(end.world.nodes[2] as (typeof end.world.nodes)[0]), status: 'up' };
    expect(compareSlots(end, up).filter(({ differs }) => differs)).toEqual([]);
  });

  test('start at 1 in Multi-Paxos', () => {
    const { snapshot } = playToEnd(TAKEOVER_SCRIPT);
    expect(compareSlots(snapshot, snapshot).map(({ seq }) => seq)).toEqual([1, 2]);
  });

  test('are limited to the most relevant ones', () => {
    const { a, b } = forked();
    const positions = compareSlots(a.snapshotAt(a.length), b.snapshotAt(b.length));
    expect(pickSlotsToShow(positions, 2)).toBe(positions);
    const many = Array.from({ length: 9 }, (_, seq) => {
      return { ...(positions[0] as (typeof positions)[0]), seq, differs: seq === 2 || seq === 5 };
    });
    expect(pickSlotsToShow(many, 4).map(({ seq }) => seq)).toEqual([2, 5]);
    expect(pickSlotsToShow(many, 1).map(({ seq }) => seq)).toEqual([2]);
    const same = many.map((one) => ({ ...one, differs: false }));
    expect(pickSlotsToShow(same, 2).map(({ seq }) => seq)).toEqual([7, 8]);
  });
});

describe('key/value stores', () => {
  const put = { clerk: 'C1', op: 'put', key: 'k', value: 'v' };

  test('differ key by key', () => {
    const service = scenario([{ at: 1, call: put }, { run: 4000 }], { ...cluster, clerks: 1 });
    const { a, b } = forked(service, 1);
    const maps = compareReplicas(a.snapshotAt(a.length), b.snapshotAt(b.length));
    expect(maps[0]).toEqual({
      server: 1,
      entries: [{ key: 'k', a: 'v', b: null, differs: true }],
      differs: true,
    });
  });

  test('are absent without a service', () => {
    const { a, b } = forked();
    expect(compareReplicas(a.snapshotAt(a.length), b.snapshotAt(b.length))).toEqual([]);
  });
});

test('a time maps to the last event by then, but never to one before the fork', () => {
  const { a } = forked();
  expect(findEventIndexAtTime(a, 0, 3)).toBe(3);
  expect(findEventIndexAtTime(a, a.timeAt(7), 3)).toBeGreaterThanOrEqual(7);
  expect(findEventIndexAtTime(a, a.timeAt(7) - 1, 3)).toBeLessThan(7);
  expect(findEventIndexAtTime(a, Number.MAX_SAFE_INTEGER, 3)).toBe(a.length);
});

test('a branch’s costs match its own counters', () => {
  const { a } = forked();
  expect(getBranchCostsAt(a, 0)).toEqual({
    messages: 0,
    commands: 0,
    answered: 0,
    calls: 0,
    time: 0,
  });
  expect(getBranchCostsAt(a, a.length)).toMatchObject({ commands: 2, time: a.timeAt(a.length) });
});

test('messages differ by their fate, up to the end of the shorter branch', () => {
  const { a, b } = forked();
  const end = Number.MAX_SAFE_INTEGER;
  expect(findDifferingMessages(a.trace.messages, a.trace.messages, end)).toEqual([]);
  const early = findDifferingMessages(a.trace.messages, b.trace.messages, a.timeAt(3));
  const late = findDifferingMessages(a.trace.messages, b.trace.messages, end);
  expect(late.length).toBeGreaterThan(0);
  expect(early.length).toBeLessThan(late.length);
  expect(late.some(({ to, from }) => to === 3 || from === 3)).toBe(true);
});
