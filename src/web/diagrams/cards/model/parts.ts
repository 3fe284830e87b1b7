/* Makes the parts of the cards' lines. The second argument is always the text for a narrow line. */

import { type Address, formatAddress } from '#simulator/address';
import type { Line, Part } from '../types.ts';

export const term = (text: string, short = text): Part => ({ text, kind: 'term', short });
export const strong = (text: string, short = text): Part => ({ text, kind: 'strong', short });
export const note = (text: string, short = text): Part => ({ text, kind: 'note', short });
export const flag = (text: string, short = text): Part => ({ text, kind: 'flag', short });

export const bad = (part: Part): Part => ({ ...part, isBad: true });
export const optional = (part: Part): Part => ({ ...part, isOptional: true });

export const nameSlot = (slot: number, comma = ''): Part => ({
  text: `slot ${slot}${comma}`,
  kind: 'slot',
  short: `#${slot}${comma}`,
});

export const toVote = (server: Address, isBad = false): Part => ({
  text: `${formatAddress(server)}${isBad ? '!' : ''}`,
  kind: 'vote',
  short: `${server}${isBad ? '!' : ''}`,
  isBad,
});

/** Moves a list of parts to the right end of its line. */
export const atEnd = ([first, ...rest]: Line): Line =>
  first ? [{ ...first, isAtEnd: true }, ...rest] : [];

export const readLine = (line: Line): string => line.map(({ text }) => text).join(' ');
