import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  anyRun,
  createKvRun,
  createStartRun,
  getByteSize,
  HOSTILE_TEXTS,
  recordRun,
} from '#testing/engine/export/runs.testkit';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { testCases } from '#testing/lib/cases.testkit';
import { MAX_MERMAID_BYTES, writeMermaid } from './mermaid.ts';

/** Every line of a diagram must match one of these, with no Mermaid syntax in its text. */
const NODE = '[SC]\\d+';
const TEXT = "(?:[\\p{L}\\p{N} .,()'+\\-/!?…–’]|: |#\\d+;)*";
const LINES = [
  /^sequenceDiagram$/,
  new RegExp(`^ {2}participant ${NODE}$`),
  new RegExp(`^ {2}${NODE}--?(?:>>|x)${NODE}: ${TEXT}$`, 'u'),
  new RegExp(`^ {2}Note over ${NODE}(?:,${NODE})?: ${TEXT}$`, 'u'),
  /^ {2}%% \d+ more events do not fit into \d+ bytes$/,
];

const strangeLines = (text: string) =>
  text
    .trimEnd()
    .split('\n')
    .filter((line) => !LINES.some((known) => known.test(line)));

const runOf = (script: object[], cluster: object = {}) =>
  recordRun(scenario(script, { network: { delay: [10, 10] }, ...cluster }));

test('a run as a sequence diagram', () => {
  const run = runOf([{ kill: 'S3' }, { start: { peer: 'S1', seq: 0, value: 'x' } }, { run: 25 }]);
  expect(writeMermaid(run)).toMatchObject({ told: run.steps.length, of: run.steps.length });
  expect(writeMermaid(run).text).toBe(`sequenceDiagram
  participant S1
  participant S2
  participant S3
  Note over S3: crash
  Note over S1: call start 0: x
  S1->>S2: prepare 1.S1, instance 0
  S1-xS3: prepare 1.S1, instance 0 (the receiver is down)
  S2-->>S1: promise 1.S1, instance 0
`);
});

test('notes each chosen value and the servers that learn it', () => {
  const { text } = writeMermaid(createStartRun('x'));
  expect(text).toContain('  Note over S1,S3: chosen in instance 0: x, at 1.S1\n');
  for (const name of ['S1', 'S2', 'S3'])
    expect(text).toContain(`  Note over ${name}: decided in instance 0: x\n`);
  const { text: multi } = writeMermaid(createKvRun('v', 'multi'));
  expect(multi).toMatch(/ {2}Note over S1,C2: chosen in slot 1: put\(v, v\), at 1\.S\d\n/);
});

testCases('every line of any run is valid Mermaid', 100, async (numRuns) => {
  let lines = 0;
  await fc.assert(
    fc.property(anyRun, (run) => {
      const { text } = writeMermaid(run);
      expect(strangeLines(text)).toEqual([]);
      lines += text.split('\n').length;
    }),
    { numRuns },
  );
  expect(lines).toBeGreaterThan(15 * numRuns);
});

describe('any text is handled:', () => {
  test.each(HOSTILE_TEXTS.map((value) => [JSON.stringify(value), value]))('%s', (_shown, value) => {
    for (const run of [createStartRun(value), createKvRun(value, 'multi')]) {
      const { text } = writeMermaid(run);
      expect(strangeLines(text)).toEqual([]);
      expect(text.split('\n').length).toBeGreaterThan(15);
    }
  });

  test('markup is escaped as numeric codes', () => {
    expect(writeMermaid(createStartRun('<b>;#1')).text).toContain('start 0: #60;b#62;#59;#35;1\n');
  });

  test('and a megabyte value is truncated, with its length', () => {
    const { text } = writeMermaid(createStartRun('x'.repeat(1_000_000)));
    expect(text).toContain('xxxxxxxxxxxx… (1#160;000#160;000 characters)');
    expect(text.length).toBeLessThan(10_000);
  });
});

test('stays within Mermaid’s limit: overflow is dropped from the end and counted', {
  tags: ['slow'],
}, () => {
  const workload = Array.from({ length: 200 }, (_, i) => ({
    start: { peer: 'S1', seq: i, value: `value ${i}` },
  }));
  const run = runOf([...workload, { run: 500 }]);
  const written = writeMermaid(run);
  expect(written.told).toBeLessThan(written.of);
  expect(written.told).toBeGreaterThan(100);
  expect(getByteSize(written)).toBeLessThanOrEqual(MAX_MERMAID_BYTES);
  expect(getByteSize(written)).toBeGreaterThan(MAX_MERMAID_BYTES - 1_000);
  expect(strangeLines(written.text)).toEqual([]);
  expect(written.text).toContain(`%% ${written.of - written.told} more events`);
});
