/*
 * Finds the event at which each fact in the proof of a safety violation became true, so that the
 * facts can be listed in chronological order.
 */

import { getSlotFacts, type HistoryVariables, wasIssued } from '#protocols/api/historyVariables';
import {
  getVoteQuorum,
  type ProofQuorum,
  type ServerEvidence,
} from '#protocols/api/properties/proof';
import type { Violation } from '#protocols/api/properties/property';
import { type Ballot, compareBallots } from '#protocols/shared/ballot';
import type { Snapshot } from '../../scenario/run.ts';

/** Returns the snapshot after an event of the run's current branch. */
export type SnapshotLookup = (eventIndex: number) => Snapshot | undefined;

/**
 * Returns the event at which a server did something that a violation's proof mentions, such as
 * voting. Evidence about the server's current state, or about a promise that it never made, is
 * dated to the violating step.
 */
export function findDeedEvent(
  deed: ServerEvidence,
  violation: Violation,
  snapshotAt: SnapshotLookup,
): number {
  const isMissingPromise = deed.did === 'promised' && deed.ballot === null;
  if (deed.isCurrent || isMissingPromise) return violation.step;
  return findFirstEvent(violation, snapshotAt, (facts, slot) => hasDone(facts, slot, deed));
}

/**
 * Returns the event at which a quorum in a violation's proof became complete, that is, when its
 * last member promised or voted.
 */
export function findQuorumEvent(
  { acceptors, ...deed }: ProofQuorum,
  violation: Violation,
  snapshotAt: SnapshotLookup,
): number {
  if (acceptors.length === 0) return violation.step;
  return findFirstEvent(violation, snapshotAt, (facts, slot) =>
    acceptors.every((node) => hasDone(facts, slot, { ...deed, node })),
  );
}

/**
 * Returns the first event at which `holds` is true, by binary search over the run up to the
 * violation. Once `holds` is true, it must stay true.
 */
function findFirstEvent(
  { step, proof }: Violation,
  snapshotAt: SnapshotLookup,
  holds: (facts: HistoryVariables, slot: number) => boolean,
): number {
  let low = 0;
  let high = step;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    const facts = snapshotAt(middle)?.facts;
    if (facts && holds(facts, proof.position ?? 0)) high = middle;
    else low = middle + 1;
  }
  return high;
}

/**
 * Whether the history variables show that a server has done what `deed` says. They may keep only
 * the highest ballot that a server has promised or started, so a higher ballot counts as evidence
 * for a lower one.
 */
function hasDone(facts: HistoryVariables, slot: number, deed: ServerEvidence): boolean {
  const { node, did, ballot, value } = deed;
  const { promises, begun, learned } = getSlotFacts(facts, slot);
  const hasReached = (other: Ballot | null | undefined) =>
    compareBallots(other ?? null, ballot) >= 0;
  const vote = ballot && value !== null ? { ballot, value } : null;
  switch (did) {
    case 'voted':
      return vote !== null && getVoteQuorum(facts, slot, vote).acceptors.includes(node);
    case 'asked':
      return vote !== null && wasIssued(facts, slot, vote.ballot, vote.value);
    case 'learned':
      return learned.some((one) => one.server === node && one.value === value);
    case 'promised':
      return (
        hasReached(facts.followed[node - 1]) ||
        promises.some((one) => one.acceptor === node && hasReached(one.ballot))
      );
    case 'began':
      return (
        hasReached(facts.campaigns[node - 1]?.ballot) ||
        begun.some((one) => one.proposer === node && hasReached(one.ballot))
      );
  }
}
