import { SAFETY_PROPERTIES } from '#engine/safety/properties/all';
import { type PropertyKind, VIOLATION_TITLES } from '#protocols/api/properties/property';

const POSSIBLE_TITLES = { rule: 'Rule may be broken', outcome: 'Safety may be violated' };

/** The label of an offending line. It blames nobody, because a vote may show a proposer's mistake. */
export function describeOffence(
  violation: { readonly property: string },
  isCertain: boolean,
): string {
  return (isCertain ? VIOLATION_TITLES : POSSIBLE_TITLES)[getViolationKind(violation)];
}

/** An outcome if any of the violations is one. Properties that only traces have are rules. */
export function getViolationKind(
  ...violations: readonly { readonly property: string }[]
): PropertyKind {
  const isOutcome = SAFETY_PROPERTIES.some(
    ({ id, kind }) => kind === 'outcome' && violations.some(({ property }) => property === id),
  );
  return isOutcome ? 'outcome' : 'rule';
}
