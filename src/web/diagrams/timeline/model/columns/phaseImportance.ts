/*
 * Ranks the phase columns of the *Ballots* view. A slot with many competing ballots has more phases
 * than fit, and most of them change nothing. These rules find the phases that explain the slot's
 * result, so that the layout hides the others first.
 */

import type { Contest, ContestBallot } from '#engine/narration/facts/ballots/contest';
import type { BallotPhase } from '#engine/narration/facts/ballots/phases';
import { describeMessage } from '#protocols/registry/presenters';
import { compareBallots } from '#protocols/shared/ballot';
import { NO_OP } from '#protocols/shared/value';
import type { Column } from '../../types/columns.ts';
import type { BallotContext } from './ballotContext.ts';
import type { PhaseEntry, PhaseHistoryEntry } from './phaseHistory.ts';
import { findHigherBallot } from './phaseTally.ts';

/**
 * A slot with at most this many phase columns, which is two full ballots, is easy to take in, so
 * its successful prepares are not de-emphasized.
 */
const MAX_EQUAL_PHASES = 4;

export function getPhaseImportance(
  context: BallotContext,
  entry: PhaseEntry,
): Column['importance'] {
  const { contest } = context;
  const { phase } = entry;
  const { ballot } = phase;
  if (stopsLeader(context, entry)) return 'kept';
  // The user may still want to release an accept that is held.
  if (hasAcceptInFlight(context, ballot)) return 'kept';
  if (castsFirstVotes(contest, phase) || isDecisive(contest, ballot)) return 'kept';
  if (!hasEndedInPhase1(contest, ballot)) return undefined;
  // A ballot that ended in phase 1 has left no vote that anyone could adopt.
  if (!isUnansweredFirstTry(contest, ballot)) return 'minor';
  // The closing caption says why a value has lost.
  const hasLost = contest.choices.some(({ value }) => value !== ballot.ownValue);
  return hasLost ? 'cited' : 'kept';
}

/**
 * Whether this is the first column in which a leader's accept is rejected because of its
 * successor's higher ballot.
 */
export function stopsLeader({ entries }: BallotContext, entry: PhaseEntry): boolean {
  const { phase } = entry;
  const isLeadersAccept = phase.kind === 'accept' && phase.ballot.ownValue === null;
  const showsRejection = (one: PhaseHistoryEntry): boolean =>
    one.kind === 'phase' &&
    one.phase === phase &&
    findHigherBallot(phase, one.responses) !== undefined;
  return isLeadersAccept && entries.find(showsRejection) === entry;
}

/**
 * Whether this is a leader's ballot that a higher one replaced before it got any vote. That happens
 * when several servers run for election at once. Such a ballot changed nothing, so its prepare and
 * accept columns are hidden together.
 */
export function isSupersededElection(context: BallotContext, ballot: ContestBallot): boolean {
  if (ballot.ownValue !== null) return false;
  const phases = context.entries.flatMap((entry) =>
    entry.kind === 'phase' && entry.phase.ballot === ballot ? entry.phase : [],
  );
  const isElection = phases.some(({ kind }) => kind === 'prepare');
  const hasVote = phases.some(({ responses }) =>
    responses.some(({ result }) => result === 'accepted'),
  );
  const hasSuccessor = context.contest.ballots.some(
    (other) => other.proposal !== null && compareBallots(other.ballot, ballot.ballot) > 0,
  );
  return isElection && hasSuccessor && !hasVote && !hasAcceptInFlight(context, ballot);
}

export const hasEndedInPhase1 = ({ choices }: Contest, ballot: ContestBallot): boolean =>
  ballot.proposal === null && (ballot.supersededAt !== null || choices.length > 0);

/**
 * Whether a phase 1 in a slot with many phases was uneventful: it succeeded, found no vote, caused
 * no rejection of a rival, and did not get a value chosen.
 */
export function isUneventfulPrepare(
  { phaseCount, rejections, contest }: BallotContext,
  { kind, ballot, responses }: BallotPhase,
): boolean {
  if (kind !== 'prepare' || !ballot.proposal || phaseCount <= MAX_EQUAL_PHASES) return false;
  const hasChosen = contest.choices.some((one) => compareBallots(one.ballot, ballot.ballot) === 0);
  const hasStoppedRival = rejections.some(
    ({ higherBallot = null }) => compareBallots(higherBallot, ballot.ballot) === 0,
  );
  const hasOnlyEmptyPromises = responses.every(
    ({ vote, result }) => !vote && result !== 'rejected',
  );
  return !hasChosen && !hasStoppedRival && hasOnlyEmptyPromises;
}

const hasAcceptInFlight = ({ entries }: BallotContext, ballot: ContestBallot): boolean =>
  entries.some(
    (entry) =>
      entry.kind === 'phase' &&
      entry.phase.kind === 'accept' &&
      entry.phase.ballot === ballot &&
      entry.responses.some(({ result }) => result === 'inFlight'),
  );

/**
 * Whether this is the first phase 2 to propose its value. It matters because its votes are the ones
 * that later promises report.
 */
function castsFirstVotes({ ballots, earlier }: Contest, { kind, ballot }: BallotPhase): boolean {
  const value = ballot.proposal?.value;
  if (kind !== 'accept' || value === NO_OP || earlier) return false;
  return ballots.find(({ proposal }) => proposal?.value === value) === ballot;
}

/**
 * Whether a ballot determined the slot's value: either the value was chosen in it, or the ballot
 * that got it chosen adopted a vote from it. If nothing is chosen yet, this holds for the ballot
 * whose vote the latest proposal adopted.
 */
function isDecisive({ ballots, choices: [choice] }: Contest, { ballot }: ContestBallot): boolean {
  const chooser = ballots.find((one) => choice && compareBallots(one.ballot, choice.ballot) === 0);
  const adopter = chooser ?? ballots.findLast(({ proposal }) => proposal);
  const decisive = [chooser?.ballot, adopter?.proposal?.highest?.ballot];
  return decisive.some((one) => one !== undefined && compareBallots(one, ballot) === 0);
}

/**
 * Whether this is the first ballot for a user's value, and it failed because too few acceptors
 * answered. Later ballots for that value only repeat the failure.
 */
function isUnansweredFirstTry({ ballots, earlier }: Contest, ballot: ContestBallot): boolean {
  const { ownValue, supersededAt, messages } = ballot;
  const isUsersValue = ownValue !== null && ownValue !== NO_OP;
  const isFirstTry = !earlier && ballots.find((one) => one.ownValue === ownValue) === ballot;
  const wasRejected = messages.some(
    ({ message }) => describeMessage(message).category === 'reject',
  );
  return isUsersValue && isFirstTry && supersededAt !== null && !wasRejected;
}
