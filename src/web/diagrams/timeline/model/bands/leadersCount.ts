import type { TracedMessage } from '#engine/history/runTrace';
import { getAcceptorsAt } from '#protocols/registry/members';
import { type Ballot, formatBallot } from '#protocols/shared/ballot';
import { formatServers } from '#protocols/shared/ruleText';
import { type Address, formatAddress } from '#simulator/address';
import type { Label, TallyDot, TimelinePhase } from '../../types/marks.ts';
import type { TimelineSource } from '../selection/timelineSource.ts';

/**
 * If a bug made the leader count a vote that was never cast, returns the phase with the votes as
 * the leader counted them. The timeline normally shows the real votes, which would hide the mistake
 * that the caption describes.
 */
export function withLeadersCount(
  { trace, snapshot, eventIndex }: TimelineSource,
  slot: number | null,
  phase: TimelinePhase,
): TimelinePhase {
  const violation = snapshot.violations.find(
    ({ property, because }) =>
      property === 'MP-vote-match' &&
      because.slot === slot &&
      phase.key === `accept ${formatBallot(because.ballot as Ballot)}`,
  );
  if (!violation || slot === null) return phase;
  const { tally, messageIds } = phase;
  const leader = (violation.because.ballot as Ballot).server;
  const acceptors = getAcceptorsAt(snapshot.world, slot);
  // A true vote that is counted twice has no dot of its own.
  const falseVoters = (violation.because.voters as readonly Address[]).filter(
    (voter) =>
      !tally.dots.some(({ place, step }) => acceptors[place] === voter && step <= violation.step),
  );
  if (falseVoters.length === 0) return phase;
  const arrivals = messageIds
    .map((id) => trace.messages[id - 1] as TracedMessage)
    .filter(
      ({ to, fate, endEventIndex }) =>
        to === leader && fate === 'received' && (endEventIndex ?? 0) <= eventIndex,
    );
  const counted = tally.dots.flatMap((dot): TallyDot | [] => {
    const voter = acceptors[dot.place] as Address;
    const step =
      voter === leader ? dot.step : arrivals.find(({ from }) => from === voter)?.endEventIndex;
    return step && !falseVoters.includes(voter) ? { ...dot, step } : [];
  });
  const dots = [
    ...counted,
    ...falseVoters.map((voter) => ({
      place: acceptors.indexOf(voter),
      step: violation.step,
      isLate: false,
      isFalse: true,
    })),
  ];
  // A true majority keeps its star.
  if (tally.steps.length >= tally.majority) return { ...phase, tally: { ...tally, dots } };
  const briefResult: Label = [{ text: `counted ${dots.length}`, tone: 'warning' }];
  const text = `${formatAddress(leader)} counted ${dots.length}, ${formatServers(falseVoters)} wrongly`;
  return {
    ...phase,
    tally: { ...tally, dots, isInProgress: false },
    result: [{ text, tone: 'warning' }],
    briefResult,
  };
}
