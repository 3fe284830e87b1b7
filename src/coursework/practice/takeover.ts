import { emptyIntMap, setAt } from '#lib/intMap';
import type { PromiseReport } from '#protocols/multi/leaderTypes';
import { mergeReports } from '#protocols/multi/mergeReports';
import type { Vote } from '#protocols/shared/vote';
import type { TableVote } from './table.ts';

// Multi-Paxos's rule for a new leader, with whole-number ballots and no slot known to be decided.

/** A promise for the whole log. */
export interface LogPromise {
  readonly from: number;
  /** The acceptor's latest vote in each slot, from slot 1. */
  readonly votes: readonly (TableVote | null)[];
}

export interface SlotProposal {
  readonly value: string;
  /** The ballot of the vote that the leader adopts; null in a hole. */
  readonly reported: number | null;
}

const toReport = ({ from, votes }: LogPromise): PromiseReport => ({
  from,
  accepted: votes.reduce(
    (log, vote, i) =>
      vote
        ? setAt(log, i + 1, { ballot: { round: vote.ballot, server: 1 }, value: vote.value })
        : log,
    emptyIntMap<Vote>(),
  ),
  decided: emptyIntMap(),
  cleared: 0,
});

/**
 * Returns what a new leader proposes in each slot from slot 1, given a majority's promises. Slots
 * after the last reported vote stay free.
 */
export function getTakeoverProposals(promises: readonly LogPromise[]): SlotProposal[] {
  const log = { decided: emptyIntMap<string>(), executed: 0, cleared: 0 };
  const { open } = mergeReports(promises.map(toReport), log);
  return open.map(({ value, reported }) => ({ value, reported: reported?.round ?? null }));
}
