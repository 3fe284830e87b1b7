// A test failure must distinguish a false caption from one whose new wording has no check yet.

export const describeFalseClaim = (text: string): string => `“${text}” is false in this run.`;

const describeMissingClaim = (text: string, file: string): string =>
  `No claim matches “${text}”. Add or reword one in src/testing/claims/${file}.`;

/**
 * Checks a caption's text against a run. The text is true if any claim that matches it holds.
 * @param claims pairs of a pattern and a check, which takes the run and the pattern's groups
 * @returns an empty list for a true text, and otherwise one line that says what is wrong
 */
export function checkClaims(text: string, claims, run, file: string): string[] {
  const matching = claims.filter(([pattern]) => pattern.test(text));
  if (matching.length === 0) return [describeMissingClaim(text, file)];
  const isTrue = matching.some(([pattern, check]) => check(run, ...pattern.exec(text).slice(1)));
  return isTrue ? [] : [describeFalseClaim(text)];
}
