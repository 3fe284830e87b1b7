import { linearizableProperty } from '#engine/safety/properties/linearizable';
import type { PhraseOrString } from '#protocols/shared/phrase';
import type { TraceCheckResult } from '../properties/checkTrace.ts';
import type { ImportedViolation, PossibleViolation } from '../properties/property.ts';
import type { Mention } from '../properties/sentenceParts.ts';
import { getViolationKind } from './violationKinds.ts';

/**
 * The problem that the lab checker presents for a run: a broken protocol rule, the harm (a wrong
 * outcome, such as two chosen values) in the same slot, or both.
 */
export interface Finding {
  /** The violation whose log line is selected. It is either `rule` or `harm`. */
  readonly violation: ImportedViolation;
  readonly rule: ImportedViolation | undefined;
  readonly harm: ImportedViolation | undefined;
  /** The slot of the violation, or null if it concerns all slots or none. */
  readonly slot: number | null;
  readonly isCertain: boolean;
  /**
   * The condition under which it is safe to break the rule. It is null if that is never safe, or if
   * it led to a wrong outcome in this run.
   */
  readonly exception: string | null;
}

/**
 * Returns the finding for the violation of `property` on `line`. If there is no such violation, it
 * uses the run's leading violation instead, which is the first one, certain or else possible, that
 * cannot be excused as safe.
 */
export function getFinding(
  { violations, possibleViolations }: TraceCheckResult,
  property?: string,
  line?: number,
): Finding | undefined {
  const violation =
    violations.find((it) => it.property === property && it.line === (line ?? it.line)) ??
    findLeading(violations) ??
    findLeading(possibleViolations);
  if (!violation) return undefined;
  const slot = getViolationSlot(violation);
  const inSlot = violations.filter((it) => slot !== null && getViolationSlot(it) === slot);
  const related = [violation, ...inSlot.filter((it) => !findExcuse(it, inSlot)), ...inSlot];
  const harm = related.find((it) => getViolationKind(it) === 'outcome');
  return {
    violation,
    rule: related.find((it) => getViolationKind(it) === 'rule'),
    harm,
    slot,
    isCertain: violations.length > 0,
    exception: harm ? null : findExcuse(violation, violations),
  };
}

export const getLeadingDoubt = (result: TraceCheckResult): PossibleViolation | undefined =>
  findLeading(result.possibleViolations);

const findLeading = <T extends ImportedViolation>(found: readonly T[]): T | undefined =>
  found.find((it) => !findExcuse(it, found)) ?? found[0];

const ABOUT_PROPOSALS = ['SD-quorum-distinct', 'SD-P2c'];
export const ABOUT_CHOSEN_VALUES: readonly string[] = ['SD-future', 'SD-agreement'];

/**
 * Returns the condition under which a violation is safe, or null if there is none. A bad proposal
 * cannot be excused if another value was chosen in its slot.
 */
export function findExcuse(
  violation: ImportedViolation,
  all: readonly ImportedViolation[],
): string | null {
  const { property, slot, exception = null } = violation;
  const isRefuted =
    ABOUT_PROPOSALS.includes(property) &&
    all.some((it) => it.slot === slot && ABOUT_CHOSEN_VALUES.includes(it.property));
  return isRefuted ? null : exception;
}

/**
 * Returns the slot that a violation's sentence names, or else the slot of its line. The sentence
 * comes first, because the line may be a promise for all slots.
 */
export const getViolationSlot = ({ sentence, slot }: ImportedViolation): number | null =>
  listMentions(sentence).find((it) => it.slot !== undefined)?.slot ?? slot;

export const isAboutClients = ({ property }: ImportedViolation): boolean =>
  property === linearizableProperty.id;

export const listViolations = ({ rule, harm }: Finding): ImportedViolation[] =>
  [rule, harm].filter((it) => it !== undefined);

export const listMentionedValues = (violations: readonly ImportedViolation[]): string[] => [
  ...new Set(violations.flatMap((it) => listMentions(it.sentence)).flatMap((it) => it.value ?? [])),
];

export function listMentions(part: PhraseOrString | number): Mention[] {
  return typeof part === 'object' ? [part, ...part.values.flatMap(listMentions)] : [];
}
