import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import type { RuleFacts } from '#simulator/actor';
import { ballot } from '#testing/protocols/shared/ballot.testkit';
import { renderPhrase } from '../shared/phrase.ts';
import { getExecutedLines, UNREPORTED } from '../shared/pseudocode.ts';
import { PMMC_BUG_DESCRIPTIONS } from './bugs/descriptions.ts';
import { PMMC_BUGS } from './bugs/index.ts';
import { PMMC_PSEUDOCODE } from './pseudocode.ts';
import { PMMC_RULE_DESCRIPTIONS, type PmmcRuleId } from './ruleDescriptions.ts';

/** The ids of all rules that the roles and the router can report. */
function rulesOfTheProtocol(): string[] {
  const folder = fileURLToPath(new URL('.', import.meta.url));
  const isSource = (file: string) => /^\w+\.ts$/.test(file);
  const text = readdirSync(folder)
    .filter(isSource)
    .map((file) => readFileSync(folder + file, 'utf8'))
    .join('\n');
  const ids = text.matchAll(/explainRule\(\s*'([\w.]+)'/g);
  return [...new Set([...ids].map(([, id]) => id as string))].sort();
}

/** Replica rules reported by the key/value service. */
const OF_THE_SERVICE = ['replica.leaveRequest', 'replica.readLocally'];

describe('the descriptions of PMMC', () => {
  test('cover exactly the rules that exist', () => {
    expect(Object.keys(PMMC_RULE_DESCRIPTIONS).sort()).toEqual(
      [...rulesOfTheProtocol(), ...OF_THE_SERVICE].sort(),
    );
  });

  test.each<[PmmcRuleId, RuleFacts, string]>([
    [
      'replica.ignoreRequest',
      { value: 'x', slot: -1 },
      'S3’s replica ignores the request for x, which is already pending.',
    ],
    ['lease.prolong', { from: 1, upTo: -1 }, 'S3’s replica has renewed the lease.'],
    [
      'replica.windowFull',
      { slotOut: 1, window: 3, waiting: 2 },
      'S3’s replica keeps 2 requests waiting: its window ends at slot 3 until slot 1 is applied.',
    ],
    [
      'replica.reconfigure',
      { slot: 2, since: 5, acceptors: [1, 2, 4] },
      'S3’s replica finds a new configuration in slot 2: from slot 5 on, S1, S2 and S4 vote.',
    ],
    [
      'leader.note',
      { from: 2, slot: 2, value: 'x', kept: 'y' },
      'S3’s leader learns that S2’s replica proposes x in slot 2, but keeps y, which it already has for that slot.',
    ],
    [
      'scout.adopted',
      { from: 1, ballot: ballot('0.S3'), count: 2, majority: 2, pvalues: 1 },
      'S3’s scout for 0.S3 has promises from 2 acceptors, a majority. The scout reports accepted values for 1 slot.',
    ],
    [
      'leader.preempted',
      { ballot: ballot('0.S3'), higher: ballot('1.S1'), next: ballot('2.S3'), policy: 'wait' },
      'S3’s leader is preempted: 1.S1 is above its 0.S3. It stays passive as long as S1 answers its pings.',
    ],
  ])('%s', (rule, because, sentence) => {
    expect(renderPhrase(PMMC_RULE_DESCRIPTIONS[rule](because, 'S3'))).toBe(sentence);
  });

  test('cover every bug', () => {
    expect(Object.keys(PMMC_BUG_DESCRIPTIONS).sort()).toEqual(PMMC_BUGS.map(({ id }) => id).sort());
  });
});

describe('the pseudocode of PMMC', () => {
  const groupOf = (rule: string) => rule.split('.')[0];

  test.each(Object.keys(PMMC_RULE_DESCRIPTIONS))('has a line for %s, in its own group', (rule) => {
    const group = PMMC_PSEUDOCODE.find(({ role }) => role === groupOf(rule));
    expect(group && getExecutedLines(group.lines, [rule]).size).toBeGreaterThan(0);
  });

  test('names no rule of another role, has a rule for each line unless it says so, and fits', () => {
    for (const { role, lines } of PMMC_PSEUDOCODE) {
      for (const { text, rules, indent } of lines) {
        if (rules !== UNREPORTED) expect(rules, text).not.toEqual([]);
        for (const rule of rules) expect(groupOf(rule), text).toBe(role);
        expect(2 * indent + text.length, text).toBeLessThanOrEqual(44);
      }
    }
  });
});
