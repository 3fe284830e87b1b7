import { compareBallots } from '#protocols/shared/ballot';
import { formatImportedBallot, getPeerName } from '../trace.ts';
import { hasLeader } from './leaders.ts';
import type { LineCheckContext, PropertyNote } from './property.ts';
import {
  type ConflictingVote,
  findReportedSupport,
  findSupport,
  isSettled,
  needsNoPromises,
  type Proposal,
  skipsPhase1OnPurpose,
  withEarlierPromises,
} from './proposals.ts';
import { citeLines, formatSlotSuffix } from './sentenceParts.ts';

// Notes on proposals that depart from textbook Paxos but were safe in this run.

export function noteSkippedPhase(
  { trace, step }: LineCheckContext,
  { ballot }: Proposal,
): PropertyNote {
  return {
    topic: 'first-leader',
    note: `Ballot ${formatImportedBallot(ballot)} skips phase 1 ${citeLines(trace, step.line)}. This is safe only if no server can ever use a lower ballot, or use this one again after a restart.`,
  };
}

/**
 * Returns the topic under which to file the warning about a proposal with too few promises. Only
 * the first warning on each topic is shown. Proposals in an already decided slot therefore have
 * their own topic, so that they cannot hide a dangerous proposal.
 */
const getShortfallTopic = (context: LineCheckContext, { ballot, position }: Proposal): string =>
  isSettled(context, ballot, position) ? 'shortfall-after-decision' : 'shortfall';

export function noteShortfall(context: LineCheckContext, proposal: Proposal): PropertyNote {
  const { trace, step } = context;
  return {
    topic: getShortfallTopic(context, proposal),
    note: `Ballot ${formatImportedBallot(proposal.ballot)}${formatSlotSuffix(trace, proposal.position)} ${describeShortfall(context, proposal)} ${citeLines(trace, step.line)}. It was safe in this run; check how you count replies.`,
  };
}

/**
 * Returns a note if the proposal is safe, but its majority of promises is complete only after its
 * first vote.
 */
export function noteLatePromises(
  context: LineCheckContext,
  proposal: Proposal,
): PropertyNote | null {
  const { trace, step, ledger } = context;
  const early = withEarlierPromises(context, proposal);
  if (early.promises.length >= ledger.majority) return null;
  const isExempt = hasLeader(trace)
    ? skipsPhase1OnPurpose(context, proposal)
    : needsNoPromises(context, proposal);
  if (isExempt || !findSupport(context, proposal).isSafe) return null;
  const lateLines = proposal.promises
    .slice(early.promises.length, ledger.majority)
    .map(({ line }) => line);
  return {
    topic: getShortfallTopic(context, proposal),
    note: `Ballot ${formatImportedBallot(proposal.ballot)}${formatSlotSuffix(trace, proposal.position)} ${describeShortfall(context, early)} ${citeLines(trace, step.line)}; its majority comes only after that vote ${citeLines(trace, ...lateLines)}. Either the proposer waits for too few promises, or a promise is logged late: log it before replying.`,
  };
}

export const describeShortfall = (
  { ledger }: LineCheckContext,
  { promises: { length } }: Proposal,
): string => `has ${length} ${length === 1 ? 'promise' : 'promises'} and needs ${ledger.majority}`;

export const findHighest = (votes: readonly ConflictingVote[]): ConflictingVote =>
  votes.reduce((a, b) => (compareBallots(b.ballot, a.ballot) > 0 ? b : a));

/**
 * Returns a note if the proposal is safe, but its value does not follow from any majority of the
 * promises that the proposer had received.
 */
export function noteIgnoredReport(
  context: LineCheckContext,
  proposal: Proposal,
): PropertyNote | null {
  const { trace, step, ledger } = context;
  const early = withEarlierPromises(context, proposal);
  const hasLatePromise = early.promises.length < proposal.promises.length;
  const restsOnLatePromise = hasLatePromise && !findSupport(context, early).isSafe;
  if (!hasLeader(trace) && !restsOnLatePromise) return null;
  const { isSafe, reached, conflicts } = findReportedSupport(context, early);
  if (isSafe || reached < ledger.majority || needsNoPromises(context, proposal)) return null;
  const { acceptor, line } = findHighest(conflicts);
  const lateLogging = restsOnLatePromise ? ', and that you log each promise before replying' : '';
  return {
    note: `Ballot ${formatImportedBallot(proposal.ballot)}${formatSlotSuffix(trace, proposal.position)} does not adopt the vote that ${getPeerName(trace, acceptor)} reported ${citeLines(trace, line, step.line)}. It was safe in this run; check that you pick the highest vote${lateLogging}.`,
  };
}
