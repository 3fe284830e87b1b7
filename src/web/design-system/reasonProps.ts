interface ReasonProps {
  readonly 'data-reason': string | undefined;
  readonly 'aria-description': string | undefined;
}

/** Makes an element explain itself. `ReasonCard` shows the sentence, and screen readers read it. */
export function getReasonProps(reason: string | undefined): ReasonProps {
  return { 'data-reason': reason, 'aria-description': reason };
}

export const STAR_REASON =
  '★ marks a value that a majority has accepted in one ballot. No server sees this directly.';
