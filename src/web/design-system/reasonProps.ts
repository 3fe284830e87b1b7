interface ReasonProps {
  readonly 'data-reason': string | undefined;
  readonly 'aria-description': string | undefined;
}

/**
 * Returns the props that give an element an explanation. `ReasonCard` shows the sentence as a
 * tooltip, and screen readers read it as the element's description.
 */
export function getReasonProps(reason: string | undefined): ReasonProps {
  return { 'data-reason': reason, 'aria-description': reason };
}

export const STAR_REASON =
  '★ marks a value that a majority has accepted in one ballot. No server sees this directly.';
