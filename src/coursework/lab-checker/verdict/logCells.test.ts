import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { expectSingleTrace, parseLogText } from '#testing/coursework/lab-checker/logLines.testkit';
import type { ImportedTrace } from '../trace.ts';
import { getImportedCellKey, getImportedLogCells } from './logCells.ts';

function sample(name: string): ImportedTrace {
  return expectSingleTrace(parseLogText(readFileSync(`public/foreign/${name}.jsonl`, 'utf8')));
}

describe('the log of an imported trace', () => {
  const wrong = sample('wrong');
  const stepOf = (line: number) => wrong.steps.findIndex((step) => step.line === line);

  it('shows what was promised, accepted and decided up to a line, and nothing later', () => {
    const before = getImportedLogCells(wrong, stepOf(49));
    const after = getImportedLogCells(wrong, stepOf(50));
    expect(before.get(getImportedCellKey(2, 1))).toMatchObject({
      state: 'promised',
      ballot: { server: 3 },
    });
    expect(after.get(getImportedCellKey(2, 1))).toMatchObject({
      state: 'accepted',
      ballot: { round: 1, server: 1 },
      value: 'banana',
    });
    expect(after.get(getImportedCellKey(1, 0))).toMatchObject({ state: 'decided', value: 'apple' });
    expect(getImportedLogCells(wrong, 0).size).toBe(0);
  });

  it('shows a decision that appears only in a message', () => {
    const decidedOnly = expectSingleTrace(
      parseLogText('{"kind":"decided","peer":0,"to":1,"value":"x"}'),
    );
    expect([...getImportedLogCells(decidedOnly, 0)]).toMatchObject([
      [getImportedCellKey(1, 0), { state: 'decided', value: 'x' }],
    ]);
  });

  it('ends with two peers that decided differently if the trace is incorrect', () => {
    const end = getImportedLogCells(wrong, wrong.steps.length - 1);
    const decided = [1, 2, 3].flatMap((peer) => {
      const cell = end.get(getImportedCellKey(peer, 1));
      return cell?.state === 'decided' ? [cell.value] : [];
    });
    expect(new Set(decided)).toEqual(new Set(['banana', 'cherry']));
    const right = getImportedLogCells(sample('right'), sample('right').steps.length - 1);
    for (const position of [0, 1]) {
      const values = [1, 2, 3].flatMap((peer) => {
        const cell = right.get(getImportedCellKey(peer, position));
        return cell?.state === 'decided' ? [cell.value] : [];
      });
      expect(new Set(values).size).toBe(1);
    }
  });
});
