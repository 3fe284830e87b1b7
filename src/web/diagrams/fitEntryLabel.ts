import type { Value } from '#protocols/shared/value';
import { shortenEntryLabel } from '#protocols/shared/valueLabels';
import { getTextWidth } from './textWidth.ts';

/** Holds "k…=v…". */
const MIN_LENGTH = 6;
const MAX_LENGTH = 61;

/** The longest label of an entry within a width in em. Cutting its end instead would lose the value. */
export function fitEntryLabel(value: Value, maxWidth: number): string {
  let label = shortenEntryLabel(value, MAX_LENGTH);
  for (let length = label.length - 1; length >= MIN_LENGTH; length--) {
    if (getTextWidth(label) <= maxWidth) break;
    label = shortenEntryLabel(value, length);
  }
  return label;
}
