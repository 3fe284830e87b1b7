import { isJsonEqual } from '#lib/json';
import { type Phrase, phrase } from '#protocols/shared/phrase';
import { type Frame, getLatestVotes, playHistory } from './machines.ts';
import { findReason, type Reason } from './reasons.ts';
import { type Solution, solve } from './solver.ts';
import { formatTable, getHighestVote, getMajorities, type VoteTable } from './table.ts';

/**
 * What a new ballot proposes if it has promises from this majority. A null value means that it is
 * free to propose its own value.
 */
export interface Proposal {
  readonly value: string | null;
  readonly majority: readonly number[];
}

export interface Answer extends Solution {
  /** The steps of the solution's history, as played on the real state machines. */
  readonly frames: readonly Frame[];
  /** Each acceptor's latest vote at the end of the history. */
  readonly votes: VoteTable;
  /** One proposal for each value that a new ballot could propose after the history. */
  readonly proposals: readonly Proposal[];
  /** The reason why the table of votes cannot occur, or null if it can. */
  readonly reason: Reason | null;
}

/**
 * Solves a "can this table of votes occur?" problem. It replays the solution's history on the real
 * state machines, and throws if they do not confirm it.
 */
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

/**
 * Says whether a value is chosen in a table of votes that can occur. The result is a clause without
 * a capital letter or a full stop.
 */
export function describeChosen({ chosenIn, history }: Solution): Phrase {
  const value = history.at(-1)?.value ?? '';
  if (chosenIn === 'all')
    return phrase`${value} is chosen in every history, so no other value can win`;
  return chosenIn === 'some'
    ? phrase`it depends on the history whether ${value} is chosen`
    : phrase`no value is chosen, in any history`;
}
