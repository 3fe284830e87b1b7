import { describe, expect, test } from 'vitest';
import { getExecutedLines } from '../shared/pseudocode';
import { MULTI_PSEUDOCODE } from './pseudocode';
import { MULTI_RULE_DESCRIPTIONS } from './ruleDescriptions';

const textsRun = (...rules: string[]) =>
  MULTI_PSEUDOCODE.flatMap(({ lines }) =>
    [...getExecutedLines(lines, rules)].map(({ text }) => text),
  );

/** Garbage collection belongs to the learner, which owns the log. */
const groupOf = (rule: string) => (rule === 'log.clear' ? 'learner' : rule.split('.')[0]);

describe('the pseudocode of Multi-Paxos', () => {
  test.each(Object.keys(MULTI_RULE_DESCRIPTIONS))('has a line for %s, in its own group', (rule) => {
    const group = MULTI_PSEUDOCODE.find(({ role }) => role === groupOf(rule));
    expect(group?.lines.some(({ rules }) => rules.includes(rule))).toBe(true);
  });

  test('names no rule of another role, and has no line without a rule', () => {
    for (const { role, lines } of MULTI_PSEUDOCODE) {
      for (const { text, rules } of lines) {
        expect(rules, text).not.toEqual([]);
        for (const rule of rules) expect(groupOf(rule), text).toBe(role);
      }
    }
  });

  test('fits beside the diagram', () => {
    for (const { text, indent } of MULTI_PSEUDOCODE.flatMap(({ lines }) => lines))
      expect(2 * indent + text.length, text).toBeLessThanOrEqual(44);
  });
});

describe('the lines that ran', () => {
  test('of a P2A that is not accepted: the comparison, and the other branch', () => {
    expect(textsRun('acceptor.refuseP2A')).toEqual([
      'on accept(ballot, slot, value):',
      'if ballot = promised:',
      'else: reply reject(ballot, slot, promised)',
    ]);
  });

  test('of a takeover: the majority, the vote taken over, the gap', () => {
    expect(textsRun('leader.lead', 'leader.adopt', 'leader.fillGap')).toEqual([
      'wait for promises from a majority',
      'per undecided slot above applied:',
      'adopt the highest-ballot vote',
      'or a no-op, if any later slot has a vote',
      'lead; put those in proposals; send accepts',
    ]);
  });

  test('of a decision over all roles', () => {
    expect(textsRun('leader.decide', 'learner.decide', 'learner.hole')).toEqual([
      'on a reply to an accept, if I lead:',
      'count it only if it accepts my ballot',
      'with votes from a majority: decide',
      'but keep the proposal, to compute n',
      'on a decision above applied: log it',
      'apply decided slots in order, up to a hole',
    ]);
  });
});
