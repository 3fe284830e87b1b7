/* Writes the text of the one-line legend under a diagram. */

/**
 * The whitespace between two entries of a diagram's legend. A dot as a separator would look like
 * one of the symbols that the legend explains.
 */
export const SIGN_GAP = '\u00a0'.repeat(5);
const BALLOT_NAME = /^(?:.* )?((\d+)\.(S\d))\b/;

interface DrawnSigns {
  /**
   * The texts drawn in the diagram, except for proposed values. The legend uses the first ballot
   * among them as its example.
   */
  readonly words: readonly string[];
  /** The word for "chosen" in the vocabulary that the user has selected. */
  readonly chosenTerm: string | undefined;
  readonly hasLoss: boolean;
  readonly hasTally: boolean;
}

export function explainSigns({ words, chosenTerm, hasLoss, hasTally }: DrawnSigns): string[] {
  const [, ballot, round, server] = words.map((text) => BALLOT_NAME.exec(text)).find(Boolean) ?? [];
  const signs: string[] = [];
  if (ballot) signs.push(`${ballot}: ballot ${round} of ${server}`);
  if (chosenTerm && words.some((text) => text.includes('★'))) signs.push(`★ ${chosenTerm}`);
  if (hasLoss) signs.push('✕ lost');
  if (hasTally) signs.push('● said yes');
  return signs;
}
