import { describe, expect, test } from 'vitest';
import { getExecutedLines } from '../shared/pseudocode.ts';
import { BASIC_PSEUDOCODE } from './pseudocode.ts';
import { BASIC_RULE_DESCRIPTIONS } from './ruleDescriptions.ts';

const textsRun = (...rules: string[]) =>
  BASIC_PSEUDOCODE.flatMap(({ lines }) =>
    [...getExecutedLines(lines, rules)].map(({ text }) => text),
  );

describe('the pseudocode', () => {
  test.each(Object.keys(BASIC_RULE_DESCRIPTIONS))('has a line for %s, in its own group', (rule) => {
    const group = BASIC_PSEUDOCODE.find(({ role }) => role === rule.split('.')[0]);
    expect(group?.lines.some(({ rules }) => rules.some((id) => id === rule))).toBe(true);
  });

  test('has no line without a rule', () => {
    const idle = BASIC_PSEUDOCODE.flatMap(({ lines }) =>
      lines.filter(({ rules }) => rules.length === 0),
    );
    expect(idle).toEqual([]);
  });

  test('fits beside the diagram', () => {
    const lines = BASIC_PSEUDOCODE.flatMap((group) => group.lines);
    for (const group of BASIC_PSEUDOCODE) expect(group.lines.length).toBeLessThanOrEqual(17);
    for (const { text, indent } of lines) expect(2 * indent + text.length).toBeLessThanOrEqual(44);
  });
});

describe('the lines that ran', () => {
  test('of a promise', () => {
    expect(textsRun('acceptor.promise')).toEqual([
      'on prepare(ballot):',
      'if ballot > promised:',
      'promised = ballot',
      'write promised to disk',
      'reply promise(ballot, accepted)',
    ]);
  });

  test('of a rejection: the comparison, and the other branch', () => {
    expect(textsRun('acceptor.rejectAccept')).toEqual([
      'on accept(ballot, value):',
      'if ballot ≥ promised:',
      'else: reply reject(ballot, promised)',
    ]);
  });

  test('of several rules of one step, over all roles', () => {
    expect(textsRun('proposer.decide', 'learner.learn')).toEqual([
      'wait for a majority to accept this ballot',
      'decide, and send decided(value) to all',
      'on decided(value): decide it, if undecided',
    ]);
  });

  test('of no rule, or a rule of another protocol: none', () => {
    expect(textsRun()).toEqual([]);
    expect(textsRun('scout.adopted')).toEqual([]);
  });
});
