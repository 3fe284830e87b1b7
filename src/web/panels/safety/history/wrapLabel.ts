import { shortenText } from '#lib/shortenText';

/**
 * Splits a call's label into the parts between which it may wrap: its key, operator and value, or
 * the words of a get. A space belongs to the part after it.
 */
const PARTS = /\s*(?:\+?=|(?:(?!\+?=)\S)+)/g;
const MAX_LINES = 4;

/**
 * Breaks a call's label into lines of at most `width` characters, at its spaces and operators.
 * A part that is too long for a line is shortened.
 */
export function wrapLabel(label: string, width: number): readonly string[] {
  if (label.length <= width) return [label];
  const lines: string[] = [];
  for (const part of label.match(PARTS) ?? []) {
    const joined = `${lines.at(-1) ?? ''}${part}`;
    if (lines.length > 0 && joined.length <= width) lines[lines.length - 1] = joined;
    else lines.push(part.trimStart());
  }
  const rest = lines.splice(MAX_LINES - 1).join(' ');
  return [...lines, ...(rest ? [rest] : [])].map((line) =>
    line.length > width ? shortenText(line, width - 1) : line,
  );
}
