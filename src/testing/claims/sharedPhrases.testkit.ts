import type { Address } from '#simulator/address';
import type { ObservedEvent } from './observedEvent.testkit.ts';
import type { ClaimPhrase, PlaceholderValues } from './phrases.testkit.ts';

// Phrases shared by several sentences.

/** Matches "its own" or "S4’s", and checks that this server did it. */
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
 * Matches "2 of the 3 it needs".
 * @param counted returns the number of replies counted so far
 */
export const tallyPhrases = (counted: (seen: ObservedEvent) => number): readonly ClaimPhrase[] => [
  [
    ': {n} of the {needed} it needs.',
    (seen, { n, needed }) => n === counted(seen) && needed === seen.majority && n <= needed,
  ],
];

/** Also matches replies that arrive after the majority is reached. */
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
