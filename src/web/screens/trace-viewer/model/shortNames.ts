import {
  formatImportedBallot,
  getPeerName,
  type ImportedBallot,
  type ImportedStep,
} from '#coursework/lab-checker/trace';
import { getViolationSlot, listMentionedValues } from '#coursework/lab-checker/verdict/finding';
import type { CheckedRun } from '#coursework/lab-checker/verdict/verdictText';
import { BADGE_STYLE_COUNT } from '#engine/narration/facts/valueBadges';
import { shortenText, shortenTextAtStart } from '#lib/shortenText';
import { compareBallots } from '#protocols/shared/ballot';
import type { Address } from '#simulator/address';
import type { VoteValue } from '../../../diagrams/votes/types.ts';
import { abbreviateValue } from './traceViewModel.ts';

/**
 * The short display names of an imported run's values, ballots and peers, shared by all sentences
 * and diagrams.
 */
export interface ShortNames {
  value(value: string): VoteValue;
  ballot(ballot: ImportedBallot): string;
  /**
   * Returns a peer's shortened name, for the heading of a row or column in a diagram. Sentences use
   * the full name.
   */
  peer(address: Address): string;
}

export function createShortNames(run: CheckedRun): ShortNames {
  const names = shortenPeerNames(run.trace.names);
  return {
    value: nameValues(run),
    ballot: nameBallots(run.trace.steps),
    peer: (address) => getPeerName({ names }, address),
  };
}

const MAX_PEER_LENGTH = 16;
const SHORT_PEER_LENGTH = 9;
/**
 * How many characters of the names' common prefix are kept before the first character in which they
 * differ.
 */
const CONTEXT_LENGTH = 4;

/**
 * Shortens peer names for display. If any name is long, all are cut to the part that distinguishes
 * them: their beginning, end or middle.
 */
export function shortenPeerNames(names: readonly string[]): readonly string[] {
  if (names.every(({ length }) => length <= MAX_PEER_LENGTH)) return names;
  const middle = countCommonCharacters(names) - CONTEXT_LENGTH;
  const candidates = [
    names.map((name) => shortenText(name, SHORT_PEER_LENGTH)),
    names.map((name) => shortenTextAtStart(name, SHORT_PEER_LENGTH)),
    names.map((name) =>
      shortenText(shortenTextAtStart(name, name.length - middle), SHORT_PEER_LENGTH),
    ),
  ];
  return candidates.find((short) => new Set(short).size === names.length) ?? names;
}

/** Returns the length of the prefix that all the texts share. */
function countCommonCharacters([first = '', ...others]: readonly string[]): number {
  let count = 0;
  while (count < first.length && others.every((it) => it[count] === first[count])) count++;
  return count;
}

/**
 * Matches a value that can be shown as it is: one that is short enough for the coloured box around
 * a value, and has no whitespace that the page would hide.
 */
const READABLE_VALUE = /^(?=.{1,12}$)\S+( \S+)*$/;

/**
 * Returns a function that gives each value's short name and colour. Long or ambiguous values are
 * named by letters. Values involved in violations, or in their slots, are named first, so that they
 * get the first letters and distinct colours.
 */
function nameValues({ trace, checkResult }: CheckedRun): ShortNames['value'] {
  const values = new Set<string>();
  for (const { value, votes } of trace.steps) {
    if (value !== null) values.add(value);
    for (const vote of votes ?? []) if (vote.value !== null) values.add(vote.value);
  }
  const inOrder = [...values];
  const cited = [...checkResult.violations, ...checkResult.possibleViolations].flatMap((it) => {
    const slot = getViolationSlot(it);
    return [
      ...listMentionedValues([it]).sort((a, b) => inOrder.indexOf(a) - inOrder.indexOf(b)),
      ...trace.steps
        .filter(({ position }) => position === slot)
        .flatMap(({ value }) => value ?? []),
    ];
  });
  const all = [...new Set([...cited, ...inOrder])];
  const texts = all.map(abbreviateValue);
  const uses = new Map<string, number>();
  for (const text of texts) uses.set(text, (uses.get(text) ?? 0) + 1);
  const names = new Map<string, VoteValue>();
  let lettered = 0;
  for (const [i, value] of all.entries()) {
    let text = texts[i] as string;
    if (!READABLE_VALUE.test(text) || uses.get(text) !== 1)
      do text = toLetters(lettered++);
      while (uses.has(text));
    names.set(value, { text, styleIndex: i % BADGE_STYLE_COUNT });
  }
  return (value) => names.get(value) ?? { text: abbreviateValue(value), styleIndex: 0 };
}

/** Converts an index to a letter name: A to Z, then AA, AB and so on. */
const toLetters = (n: number): string =>
  (n < 26 ? '' : toLetters(Math.floor(n / 26) - 1)) + String.fromCharCode(65 + (n % 26));

const LONG_BALLOT = /\d{7}|.{15}/;

/**
 * Returns a function that gives each ballot's display name. If any ballot is long, such as one made
 * from a timestamp, all are renamed #1, #2 and so on in ascending order.
 */
function nameBallots(steps: readonly ImportedStep[]): ShortNames['ballot'] {
  const ballots = new Map<string, ImportedBallot>();
  const add = (ballot: ImportedBallot | null) =>
    ballot && ballots.set(formatImportedBallot(ballot), ballot);
  for (const { ballot, promised, votes } of steps) {
    add(ballot);
    add(promised);
    for (const vote of votes ?? []) add(vote.ballot);
  }
  if (![...ballots.keys()].some((text) => LONG_BALLOT.test(text))) return formatImportedBallot;
  const ranks = new Map<string, number>();
  let [rank, previous] = [0, null as ImportedBallot | null];
  for (const ballot of [...ballots.values()].sort(compareBallots)) {
    if (compareBallots(ballot, previous) !== 0) rank++;
    previous = ballot;
    ranks.set(formatImportedBallot(ballot), rank);
  }
  return (ballot) => `#${ranks.get(formatImportedBallot(ballot))}`;
}
