import { SAFETY_PROPERTIES } from '#engine/safety/properties/all';
import { type PropertyKind, VIOLATION_TITLES } from '#protocols/api/properties/property';

const POSSIBLE_TITLES = { rule: 'Rule may be broken', outcome: 'Safety may be violated' };

/**
 * Returns the label for a line that violates a property, such as "Rule may be broken". The label
 * blames no peer, because an acceptor's vote may show a proposer's mistake.
 */
export function describeOffence(
  violation: { readonly property: string },
  isCertain: boolean,
): string {
  return (isCertain ? VIOLATION_TITLES : POSSIBLE_TITLES)[getViolationKind(violation)];
}

/**
 * Returns 'outcome' if any of the violations is a wrong result, such as two chosen values, and
 * 'rule' if they only break protocol rules. Properties that exist only for imported traces count as
 * rules.
 */
export function getViolationKind(
  ...violations: readonly { readonly property: string }[]
): PropertyKind {
  const isOutcome = SAFETY_PROPERTIES.some(
    ({ id, kind }) => kind === 'outcome' && violations.some(({ property }) => property === id),
  );
  return isOutcome ? 'outcome' : 'rule';
}
