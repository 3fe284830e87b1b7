import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { importTraceFiles } from '../importTrace.ts';
import { checkLog } from './verdict.ts';

function checkSample(name, gaps = []) {
  const log = importTraceFiles([{ name, text: readFileSync(`public/foreign/${name}`, 'utf8') }]);
  return checkLog(log, gaps).verdict;
}

test('a violation names its file, line, slot and conflicting line, as plain data', () => {
  const verdict = checkSample('wrong.jsonl');
  expect(verdict.runs[0].violations[0]).toMatchObject({
    property: 'SD-accept-guard',
    file: 'wrong.jsonl',
    line: 50,
    slot: 1,
    conflicts: [{ file: 'wrong.jsonl', line: 41 }],
  });
  expect(JSON.parse(JSON.stringify(verdict))).toEqual(verdict);
});

test.each([{ type: 'stale' }, { type: 'truncated', file: 'x' }])(
  '$type input is never ok, but its violations stand',
  (gap) => {
    expect(checkSample('right.jsonl').verdict).toBe('ok');
    expect(checkSample('right.jsonl', [gap]).runs).toMatchObject([
      { verdict: 'inconclusive', reasons: [{ code: gap.type }] },
    ]);
    expect(checkSample('wrong.jsonl', [gap]).verdict).toBe('violation');
  },
);
