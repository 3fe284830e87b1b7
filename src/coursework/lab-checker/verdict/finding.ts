import { linearizableProperty } from '#engine/safety/properties/linearizable';
import type { PhraseOrString } from '#protocols/shared/phrase';
import type { TraceCheckResult } from '../properties/checkTrace.ts';
import type { ImportedViolation, PossibleViolation } from '../properties/property.ts';
import type { Mention } from '../properties/sentenceParts.ts';
import { getViolationKind } from './violationKinds.ts';

/** What the card says and the diagram shows: a broken rule, the harm in the same slot, or both. */
export interface Finding {
  /** The one whose line is selected. It is the rule or the harm. */
  readonly violation: ImportedViolation;
  readonly rule: ImportedViolation | undefined;
  readonly harm: ImportedViolation | undefined;
  /** Null if it concerns all slots or none. */
  readonly slot: number | null;
  readonly isCertain: boolean;
  /** When it is safe to break the rule. Null if it never is, or if it did harm here. */
  readonly exception: string | null;
}

/** The finding about a violation, or else the leading one: the first, certain or possible, that has no excuse. */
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

/** A proposal loses its excuse if another value was chosen in its slot. */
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

/** The slot that its sentence names. The line itself may be a promise for all slots. */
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
