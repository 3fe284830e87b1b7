import type { RuleFacts } from '#simulator/actor';
import { type PhraseOrString, phrase } from '../shared/phrase.ts';
import { PROTOCOLS } from './protocols.ts';

// Rule ids are unique across protocols, so these functions need no protocol argument.

/** The most significant of the rules that fired in one step. */
export function findHeadlineRule(rules: readonly string[]): string | undefined {
  for (const { headlinePriority } of PROTOCOLS) {
    const found = headlinePriority.find((rule) => rules.includes(rule));
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * Returns the sentence that describes a rule which fired at the server `me`. It falls back to the
 * rule's id if no protocol knows the rule.
 */
export function describeRule(rule: string, because: RuleFacts, me: string): PhraseOrString {
  for (const { rules } of PROTOCOLS)
    if (Object.hasOwn(rules, rule)) return rules[rule]?.(because, me) ?? rule;
  return phrase`${me}: ${rule}.`;
}
