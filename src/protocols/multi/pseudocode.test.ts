import { describe, expect, test } from 'vitest';
import { getExecutedLines, UNREPORTED } from '../shared/pseudocode.ts';
import { MULTI_PSEUDOCODE } from './pseudocode.ts';
import { MULTI_RULE_DESCRIPTIONS } from './ruleDescriptions.ts';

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

  test('names no rule of another role, and has a rule for each line unless it says so', () => {
    for (const { role, lines } of MULTI_PSEUDOCODE) {
      for (const { text, rules } of lines) {
        if (rules !== UNREPORTED) expect(rules, text).not.toEqual([]);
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
      'else if ballot = promised:',
      'else: reply reject(ballot, promised)',
    ]);
  });

  test('of a takeover: the majority, the vote taken over, the gap', () => {
    expect(textsRun('leader.lead', 'leader.adopt', 'leader.fillGap')).toEqual([
      'on promise(b, votes), if state ≠ follower:',
      'if b = ballot: promises[sender] = votes',
      'if majority(promises) and state ≠ leader:',
      'take_over()',
      'to take_over():',
      'state = leader',
      'top = max(applied, highest(log, promises))',
      'for each undecided slot from 1 to top:',
      'if any promise has a vote for slot:',
      'v = the highest-ballot vote for slot',
      'propose(slot, v.value)',
      'else: propose(slot, no-op)',
      'to propose(slot, value):',
      'proposals[slot] = value',
      'send accept(ballot, slot, value) to all',
    ]);
  });

  test('of a decision over all roles', () => {
    expect(textsRun('leader.decide', 'learner.decide', 'learner.hole')).toEqual([
      'on accepted(b, slot), if state = leader:',
      'if b = ballot and slot is in proposals:',
      'add sender to the set voters[slot]',
      'if undecided and majority(voters[slot]):',
      'learn(slot, proposals[slot])',
      'to learn(slot, v), if slot is undecided:',
      'log[slot] = v',
      'while log[applied + 1] ≠ none:',
    ]);
  });
});
