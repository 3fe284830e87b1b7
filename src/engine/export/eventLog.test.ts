import { describe, expect, test } from 'vitest';
import {
  createStartRun,
  describeByRuleIds,
  getByteSize,
  HOSTILE_TEXTS,
  recordRun,
} from '#testing/engine/export/runs.testkit';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { writeEventLog } from './eventLog.ts';
import { getFinalSnapshot } from './recordedRun.ts';

test('one line per event, after the title', () => {
  const network = { delay: [10, 10] };
  const script = [{ start: { peer: 'S1', seq: 0, value: 'x' } }, { run: 5 }, { cut: ['S1', 'S2'] }];
  const run = recordRun(scenario(script.slice(0, 2), { network }));
  expect(writeEventLog(run, describeByRuleIds)).toEqual({
    told: 2,
    of: 2,
    text: `A test
basic, 3 servers, seed 1

     1         0.000 ms  S1   call proposer.start acceptor.promise proposer.countPromise
     2         5.000 ms       wait
`,
  });
});

test('the describer gets the snapshots before and after', () => {
  const run = createStartRun('x');
  const snapshots = new Set<unknown>();
  const { text } = writeEventLog(run, ({ before, after, event }) => {
    snapshots.add(before).add(after);
    return `${before.world.now} ${after.world.now} ${event.type}`;
  });
  expect(snapshots.size).toBe(run.steps.length + 1);
  expect(snapshots.has(getFinalSnapshot(run))).toBe(true);
  expect(text.split('\n')).toHaveLength(run.steps.length + 4);
});

describe('any text stays on its line:', () => {
  test.each(HOSTILE_TEXTS.map((value) => [JSON.stringify(value), value]))('%s', (_shown, value) => {
    const run = createStartRun('x');
    const { text } = writeEventLog(run, () => value);
    expect(text.split(/[\n\r\u2028\u2029]/)).toHaveLength(run.steps.length + 4);
    expect(text.replaceAll('\n', '')).not.toMatch(/\p{Cc}|\p{Cs}/u);
  });
});

test('long descriptions are truncated, and overflow is dropped from the end', () => {
  const run = createStartRun('x');
  const long = writeEventLog(run, () => 'x'.repeat(1_000_000));
  expect(long.told).toBe(run.steps.length);
  expect(getByteSize(long)).toBeLessThan(1_000 * run.steps.length);
  const cut = writeEventLog(run, describeByRuleIds, 400);
  expect(cut.told).toBeLessThan(run.steps.length);
  expect(getByteSize(cut)).toBeLessThanOrEqual(400);
  expect(writeEventLog(run, describeByRuleIds, 3)).toEqual({
    text: '',
    told: 0,
    of: run.steps.length,
  });
});
