/* The words of the key line under a picture. */

/** Between signs, a dot would look like another sign. */
export const SIGN_GAP = '\u00a0'.repeat(5);
const BALLOT_NAME = /^(?:.* )?((\d+)\.(S\d))\b/;

interface DrawnSigns {
  /** The picture's texts without its values. The first ballot among them serves as the example. */
  readonly words: readonly string[];
  /** The reader's word for "chosen". */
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
