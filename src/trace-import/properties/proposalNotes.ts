import { compareBallots } from '../../paxos/ballot';
import { formatImportedBallot, getPeerName } from '../trace';
import { hasLeader } from './leaders';
import type { LineCheckContext, PropertyNote } from './property';
import {
  type ConflictingVote,
  findReportedSupport,
  findSupport,
  isSettled,
  needsNoPromises,
  type Proposal,
  skipsPhase1OnPurpose,
  withEarlierPromises,
} from './proposals';
import { citeLines, formatSlotSuffix } from './sentenceParts';

// Proposals that depart from the textbook but were safe in this run.

export function noteSkippedPhase(
  { trace, step }: LineCheckContext,
  { ballot }: Proposal,
): PropertyNote {
  return {
    topic: 'first-leader',
    note: `Ballot ${formatImportedBallot(ballot)} skips phase 1 ${citeLines(trace, step.line)}. This is safe only if no server can ever use a lower ballot, or use this one again after a restart.`,
  };
}

export function noteShortfall(context: LineCheckContext, proposal: Proposal): PropertyNote {
  const { trace, step } = context;
  // A shortfall for a decided value must not displace one that could have done harm.
  const isDecided = isSettled(context, proposal.ballot, proposal.position);
  return {
    topic: isDecided ? 'shortfall-after-decision' : 'shortfall',
    note: `Ballot ${formatImportedBallot(proposal.ballot)}${formatSlotSuffix(trace, proposal.position)} ${describeShortfall(context, proposal)} ${citeLines(trace, step.line)}. It was safe in this run; check how you count replies.`,
  };
}

/** A leader got its majority only after it had proposed. */
export function noteLatePromises(
  context: LineCheckContext,
  proposal: Proposal,
): PropertyNote | null {
  if (!hasLeader(context.trace)) return null;
  const early = withEarlierPromises(context, proposal);
  if (early.promises.length >= context.ledger.majority || skipsPhase1OnPurpose(context, proposal))
    return null;
  return findSupport(context, proposal).isSafe ? noteShortfall(context, early) : null;
}

export const describeShortfall = (
  { ledger }: LineCheckContext,
  { promises: { length } }: Proposal,
): string => `has ${length} ${length === 1 ? 'promise' : 'promises'} and needs ${ledger.majority}`;

export const findHighest = (votes: readonly ConflictingVote[]): ConflictingVote =>
  votes.reduce((a, b) => (compareBallots(b.ballot, a.ballot) > 0 ? b : a));

/** A leader's proposal is safe, but no majority of the promises that it had leads to its value. */
export function noteIgnoredReport(
  context: LineCheckContext,
  proposal: Proposal,
): PropertyNote | null {
  const { trace, step, ledger } = context;
  if (!hasLeader(trace)) return null;
  const { isSafe, reached, conflicts } = findReportedSupport(
    context,
    withEarlierPromises(context, proposal),
  );
  if (isSafe || reached < ledger.majority || needsNoPromises(context, proposal)) return null;
  const { acceptor, line } = findHighest(conflicts);
  return {
    note: `Ballot ${formatImportedBallot(proposal.ballot)}${formatSlotSuffix(trace, proposal.position)} does not adopt the vote that ${getPeerName(trace, acceptor)} reported ${citeLines(trace, line, step.line)}. It was safe in this run; check that you pick the highest vote.`,
  };
}
