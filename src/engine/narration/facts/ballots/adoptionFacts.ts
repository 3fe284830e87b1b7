import type { ClusterOutcome } from '#protocols/api/world';
import { describeMessage } from '#protocols/registry/presenters';
import { NO_OP } from '#protocols/shared/value';
import type { AdoptionFact } from '../facts.ts';
import type { RunSource } from '../recentEvents.ts';
import { getAdoptedBallot } from '../valueRoute.ts';
import { findLatestContest } from './contest.ts';

/** Whether, in this step, a proposer had to adopt the value of an earlier vote for the slot. */
export const isAdopted = ({ explanations }: ClusterOutcome, slot: number): boolean =>
  explanations.some(
    ({ because }) => getAdoptedBallot(because) && Number(because.seq ?? because.slot) === slot,
  );

/**
 * Returns the values that a newly elected leader adopts from earlier votes in this step, and the
 * holes that it fills with no-ops. Returns null if there are neither.
 */
export function findTakeover(outcome: ClusterOutcome): AdoptionFact | null {
  const accepts = outcome.posted
    .map(({ wire }) => describeMessage(wire.message))
    .filter(({ category }) => category === 'accept');
  const valuesBySlot = new Map(
    accepts.flatMap(({ values }) => values.map(({ slot, value }) => [slot, value] as const)),
  );
  const proposals = [...valuesBySlot].map(([slot, value]) => ({ slot, value }));
  const adopted = proposals.filter(({ slot }) => isAdopted(outcome, slot));
  const filled = proposals
    .filter((one) => one.value === NO_OP && !adopted.includes(one))
    .map(({ slot }) => slot);
  if (adopted.length + filled.length === 0) return null;
  return { kind: 'takeover', leader: outcome.node ?? 0, adopted, filled };
}

/**
 * Checks whether a proposer began phase 2 at this event after its promises reported votes for
 * different values. If so, returns the highest vote, whose value it had to propose, and the highest
 * vote for another value. Otherwise returns null.
 */
export function findHighestVote(source: RunSource, eventIndex: number): AdoptionFact | null {
  const ballot = findLatestContest(source)?.ballots.find(
    ({ proposal }) => proposal?.eventIndex === eventIndex,
  );
  const { highest, beaten, basis } = ballot?.proposal ?? {};
  if (!ballot || !highest || !beaten || basis !== 'forced') return null;
  return { kind: 'highestVote', proposer: ballot.proposer, highest, beaten };
}
