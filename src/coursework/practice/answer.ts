import { isJsonEqual } from '#lib/json';
import { type Phrase, phrase } from '#protocols/shared/phrase';
import { type Frame, getLatestVotes, playHistory } from './machines.ts';
import { findReason, type Reason } from './reasons.ts';
import { type Solution, solve } from './solver.ts';
import { formatTable, getHighestVote, getMajorities, type VoteTable } from './table.ts';

/** What a new ballot proposes with promises from a majority. A null value is its own, any value. */
export interface Proposal {
  readonly value: string | null;
  readonly majority: readonly number[];
}

export interface Answer extends Solution {
  /** The history as the real machines played it. */
  readonly frames: readonly Frame[];
  /** The latest votes at the end of the history. */
  readonly votes: VoteTable;
  /** One for each value that a ballot after the history could propose. */
  readonly proposals: readonly Proposal[];
  /** Null if the table can occur. */
  readonly reason: Reason | null;
}

/** Solves a table, and throws unless the real machines confirm the history. */
export function answerTable(table: VoteTable): Answer {
  const solution = solve(table);
  const { history, impossibleBallot } = solution;
  const frames = playHistory(table.length, history);
  const votes = getLatestVotes(table.length, frames);
  const isConfirmed = table.every(
    (vote, i) =>
      (vote && impossibleBallot && vote.ballot >= impossibleBallot) || isJsonEqual(vote, votes[i]),
  );
  if (!isConfirmed) throw new Error(`The history for ${formatTable(table)} does not replay.`);
  const proposals = getMajorities(table.length)
    .map((majority) => ({ value: getHighestVote(votes, majority)?.value ?? null, majority }))
    .filter(({ value }, i, all) => all.findIndex((other) => other.value === value) === i);
  const reason = impossibleBallot === null ? null : findReason(table, impossibleBallot);
  return { ...solution, frames, votes, proposals, reason };
}

/** For a table that can occur. A clause without a capital or a full stop. */
export function describeChosen({ chosenIn, history }: Solution): Phrase {
  const value = history.at(-1)?.value ?? '';
  if (chosenIn === 'all')
    return phrase`${value} is chosen in every history, so no other value can win`;
  return chosenIn === 'some'
    ? phrase`it depends on the history whether ${value} is chosen`
    : phrase`no value is chosen, in any history`;
}
