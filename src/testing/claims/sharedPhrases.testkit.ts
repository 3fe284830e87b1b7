import type { Address } from '#simulator/address';
import type { ObservedEvent } from './observedEvent.testkit.ts';
import type { ClaimPhrase, PlaceholderValues } from './phrases.testkit.ts';

// Phrases shared by several sentences.

/**
 * Returns the caption phrases "its own …" and "S4’s …" for `what`, such as a vote. Each is checked
 * by calling `didIt` with the server that it names.
 */
export const senderPhrases = (
  what: string,
  didIt: (seen: ObservedEvent, who: Address, stated: PlaceholderValues) => boolean,
): readonly ClaimPhrase[] => [
  [`its own ${what}`, (seen, stated) => didIt(seen, seen.node, stated)],
  [
    `{from}’s ${what}`,
    (seen, stated) => stated.from !== seen.node && didIt(seen, stated.from, stated),
  ],
];

/**
 * Returns the caption phrase for a count of replies, such as "2 of the 3 it needs", with a check of
 * both numbers.
 * @param counted returns the number of replies counted so far
 */
export const tallyPhrases = (counted: (seen: ObservedEvent) => number): readonly ClaimPhrase[] => [
  [
    ': {n} of the {needed} it needs.',
    (seen, { n, needed }) => n === counted(seen) && needed === seen.majority && n <= needed,
  ],
];

/**
 * Returns the phrases of `tallyPhrases`, plus one for a reply that arrives after the majority has
 * been reached.
 */
export const overflowingTallyPhrases = (
  counted: (seen: ObservedEvent) => number,
): readonly ClaimPhrase[] => [
  ...tallyPhrases(counted),
  [
    ': it already had the {needed} it needs.',
    (seen, { needed }) => needed === seen.majority && counted(seen) > needed,
  ],
];

export const isMajority = (seen: ObservedEvent, { n, all }: PlaceholderValues): boolean =>
  n >= seen.majority && all === seen.size;
