import { pairs } from 'd3-array';
import {
  compareCharacters,
  compareNames,
  compareRawBallots,
  getLetters,
  isRoundField,
  parseRawBallot,
  type RawBallot,
} from './ballots.ts';
import { getStatementBallots, type LogStatement } from './statement.ts';

// Paxos is safe under any order of ballots that all peers share, and a log does not say which order
// they use.

/** One way to compare ballots that have several parts. */
export interface BallotOrder {
  /** The indices of a ballot's parts, most significant first. */
  readonly indexes: readonly number[];
  /**
   * Whether the least significant part of a ballot, usually the server, is compared in reverse, so
   * that the lower number wins a tie.
   */
  readonly lowerWins: boolean;
  /** The field names of the ballots' parts, if ballots are objects. */
  readonly fields: RawBallot['fields'];
  /** Whether the ballots are printed times, which usually compare by character. */
  readonly areTimes: boolean;
  /** Whether names are compared as plain strings, so that "n10" comes before "n9". */
  readonly isByCharacter: boolean;
  /**
   * Maps the name of each ballot owner in the log to its rank in this order, counted from 1. It is
   * empty for the default order.
   */
  readonly ranks: ReadonlyMap<string, number>;
  /**
   * Whether the order of some ballots depends on comparing their owners' names, and not just a
   * number in them as in "server2".
   */
  readonly comparesNames: boolean;
}

export interface BallotOrders {
  readonly usual: BallotOrder;
  /**
   * Returns the alternative orders that would rank the log's ballots differently. This is costly,
   * because it sorts all ballots for each candidate order.
   */
  listOthers(): BallotOrder[];
}

export function findBallotOrders(runs: readonly (readonly LogStatement[])[]): BallotOrders {
  const distinct = new Map<string, RawBallot>();
  for (const statements of runs)
    for (const statement of statements)
      for (const ballot of getStatementBallots(statement))
        if (ballot.parts.length > 1) distinct.set(ballot.text, ballot);
  const ballots = [...distinct.values()];
  const { parts = [], fields, isTime = false } = ballots[0] ?? {};
  const usual: BallotOrder = {
    indexes: parts.map((_, i) => i),
    lowerWins: false,
    fields,
    areTimes: isTime,
    isByCharacter: isTime,
    ranks: new Map(),
    comparesNames: !isTime && pairs(ballots.toSorted(compareRawBallots)).some(differByName),
  };
  return { usual, listOthers: () => listOtherOrders(ballots, usual) };
}

function listOtherOrders(ballots: readonly RawBallot[], usual: BallotOrder): BallotOrder[] {
  const written = usual.indexes;
  const names = [...new Set(ballots.flatMap((ballot) => getName(ballot) ?? []))];
  // A name is always compared last.
  const permutations = (usual.fields ? listPermutations(written) : [written]).filter(
    (indexes) => names.length === 0 || indexes.at(-1) === written.at(-1),
  );
  const nameOrders = names.length > 0 ? [usual.isByCharacter, !usual.isByCharacter] : [false];
  const orders = nameOrders.flatMap((isByCharacter) => {
    const sorted = names.toSorted(isByCharacter ? compareCharacters : compareNames);
    const ranks = new Map(sorted.map((name, i) => [name, i + 1]));
    return permutations.flatMap((indexes) =>
      [false, true].map((lowerWins) => ({ ...usual, isByCharacter, ranks, indexes, lowerWins })),
    );
  });
  const rankings = orders.map((order) => getRanking(ballots, order));
  // The first is the usual order.
  return orders.filter((_, i) => i > 0 && rankings.indexOf(rankings[i] as string) === i);
}

const getName = ({ parts }: RawBallot): string | undefined =>
  parts.find((part) => typeof part === 'string');

function differByName([a, b]: [RawBallot, RawBallot]): boolean {
  if (a.parts[0] !== b.parts[0]) return false;
  const stems = [a, b].map((ballot) => getName(ballot)?.replace(/^(\D*)\d+$/, '$1'));
  const areNumbered = stems[0] === stems[1] && getLetters(a) === getLetters(b);
  return !areNumbered;
}

function listPermutations(items: readonly number[]): number[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((first) =>
    listPermutations(items.filter((it) => it !== first)).map((rest) => [first, ...rest]),
  );
}

/**
 * Returns a key that is equal for two ballot orders that lead to the same verdict. It encodes how
 * the ballots are sorted, and which of them are in round 0.
 */
function getRanking(ballots: readonly RawBallot[], order: BallotOrder): string {
  return ballots
    .flatMap((written, index) => {
      const ballot = reorderBallot(written, order);
      return ballot ? { ballot, index } : [];
    })
    .sort((a, b) => compareRawBallots(a.ballot, b.ballot))
    .map(({ ballot, index }) => `${index} ${ballot.parts[0] === 0}`)
    .join();
}

const movesParts = ({ indexes }: BallotOrder): boolean => indexes.some((index, i) => index !== i);

const changesLastPart = ({ lowerWins, isByCharacter, areTimes }: BallotOrder): boolean =>
  lowerWins || isByCharacter !== areTimes;

/**
 * Rewrites a ballot so that comparing its parts from left to right gives `order`. Returns null if
 * the part that becomes its round is negative.
 */
function reorderBallot(ballot: RawBallot, order: BallotOrder): RawBallot | null {
  const { indexes, lowerWins, ranks } = order;
  if (ballot.parts.length !== indexes.length) return ballot;
  const moved = movesParts(order) ? moveParts(ballot, indexes) : ballot;
  if (!moved || !changesLastPart(order)) return moved;
  const last = moved.parts.at(-1) ?? 0;
  const rank = typeof last === 'string' ? (ranks.get(last) ?? 0) : last;
  return { ...moved, isTime: false, parts: moved.parts.with(-1, lowerWins ? -rank : rank) };
}

function moveParts(ballot: RawBallot, indexes: readonly number[]): RawBallot | null {
  const numbers = ballot.text.match(/[a-z]*-?\d+/gi) ?? [];
  const words = ballot.parts.map((part, i) => (typeof part === 'string' ? part : numbers[i]));
  return parseRawBallot(
    indexes.map((i) => words[i]),
    '/ballot',
  );
}

/**
 * Rewrites the ballots in the statements, so that comparing their parts from left to right gives
 * this order.
 */
export function applyBallotOrder(
  statements: readonly LogStatement[],
  order: BallotOrder,
): readonly LogStatement[] {
  if (!movesParts(order) && !changesLastPart(order)) return statements;
  const reordered = new Map<string, RawBallot | null>();
  function reorder(ballot: RawBallot | null): RawBallot | null {
    if (!ballot) return null;
    if (!reordered.has(ballot.text)) reordered.set(ballot.text, reorderBallot(ballot, order));
    return reordered.get(ballot.text) ?? null;
  }
  return statements.map((it) => ({
    ...it,
    ballot: reorder(it.ballot) ?? it.ballot,
    promised: reorder(it.promised),
    votes: it.votes?.length
      ? it.votes.flatMap((vote) => {
          const ballot = reorder(vote.ballot);
          return ballot ? { ...vote, ballot } : [];
        })
      : it.votes,
  }));
}

/**
 * Returns the sentences that tell the user how ballots were compared. There are none if the trace
 * format defines the order.
 */
export function describeBallotOrder(order: BallotOrder): string[] {
  if (order.areTimes) {
    const unit = order.isByCharacter ? 'character' : 'number';
    const winner = order.lowerWins ? 'earlier' : 'later';
    return [`Ballots are times, compared ${unit} by ${unit}, and the ${winner} one wins.`];
  }
  const names = order.indexes.flatMap((i) => order.fields?.[i] ?? []);
  const isGuessed = movesParts(order) || (names[0] !== undefined && !isRoundField(names[0]));
  return [
    isGuessed && `Ballots are compared by ${names.join(', then by ')}.`,
    (order.comparesNames || order.isByCharacter) &&
      `Ballots of the same round are ordered by name, ${order.isByCharacter ? 'character by character' : 'alphabetically'}.`,
    order.lowerWins && 'Between two ballots of the same round, the lower server wins.',
  ].filter((it) => it !== false);
}
