import type { Value } from '#protocols/shared/value';
import { shortenEntryLabel } from '#protocols/shared/valueLabels';
import { getTextWidth } from './textWidth.ts';

/** The fewest characters to which a label is shortened, which is enough for "k…=v…". */
const MIN_LENGTH = 6;
const MAX_LENGTH = 61;

/**
 * Returns the longest label for a log entry that fits into `maxWidth` em. It shortens the label's
 * parts, as in "k…=v…", because cutting off the end would lose the value.
 */
export function fitEntryLabel(value: Value, maxWidth: number): string {
  let label = shortenEntryLabel(value, MAX_LENGTH);
  for (let length = label.length - 1; length >= MIN_LENGTH; length--) {
    if (getTextWidth(label) <= maxWidth) break;
    label = shortenEntryLabel(value, length);
  }
  return label;
}
