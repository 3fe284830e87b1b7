import {
  acceptGuardProperty as acceptGuard,
  promiseMonotoneProperty,
} from '../check/properties/acceptors';
import { type Ballot, compareBallots, isSameBallot } from '../paxos/ballot';
import type { SeenVote } from './ledger';
import {
  definiteFailure,
  failureIfComplete,
  type ImportedProperty,
  type LineCheckContext,
  type PropertyFailure,
} from './property';
import {
  citeLines,
  describePromiseBound,
  formatImportedVote,
  formatSlotSuffix,
} from './sentenceParts';
import { formatImportedBallot, getPeerName, isLoggedBySender, type ReportedVote } from './trace';

/**
 * Acceptors are checked only against their own log lines, because other peers may see their
 * messages in a different order.
 */

export const keepsPromisesProperty: ImportedProperty = {
  id: promiseMonotoneProperty.id,
  says: 'An acceptor never goes back on a promise: it promises nothing below what binds it already.',
  when: 'before',
  check({ trace, step, ledger }) {
    const { act, peer, position: slot, ballot } = step;
    if (act !== 'promise' || ballot === null || !isLoggedBySender(step)) return null;
    const bound = ledger.bound(peer, slot);
    if (!bound || compareBallots(ballot, bound.ballot) >= 0) return 'holds';
    return definiteFailure(
      `${getPeerName(trace, peer)} promises ${formatImportedBallot(ballot)}${formatSlotSuffix(trace, slot)}, although ${describePromiseBound(bound)} ${citeLines(trace, bound.line)}.`,
      bound.line,
    );
  },
};

export const acceptGuardProperty: ImportedProperty = {
  id: acceptGuard.id,
  says: acceptGuard.says,
  when: 'before',
  check({ trace, step, ledger }) {
    const { act, peer, position: slot, ballot } = step;
    if (act !== 'accepted' || ballot === null || !isLoggedBySender(step)) return null;
    const bound = ledger.bound(peer, slot);
    if (!bound || compareBallots(ballot, bound.ballot) >= 0) return 'holds';
    return definiteFailure(
      `${getPeerName(trace, peer)} accepts ${formatImportedBallot(ballot)}${formatSlotSuffix(trace, slot)}, although ${describePromiseBound(bound)} ${citeLines(trace, bound.line)}.`,
      bound.line,
    );
  },
};

export const reportsLatestVoteProperty: ImportedProperty = {
  id: 'SD-no-invention',
  says: 'A promise reports the latest vote of its acceptor, as it was given.',
  when: 'before',
  check(scene) {
    const { step, ledger, coverage } = scene;
    const { act, peer, votes, cleared } = step;
    if (act !== 'promise' || !isLoggedBySender(step)) return null;
    if (votes === null) return 'untold';
    const own = ledger.ownVotes(peer);
    const gone = Math.max(cleared ?? -1, ledger.clearedBy(peer));
    for (const vote of votes) {
      if (vote.position <= gone) continue;
      const given = own.get(vote.position);
      const isNew = !given || compareBallots(vote.ballot, given.ballot) > 0;
      // A peer that does not log its votes could have cast any.
      const isWrong = isNew ? coverage.logsVotes(peer) : !isSameVote(vote, given);
      if (isWrong) return misreport(scene, vote, given);
    }
    const reportedSlots = new Set(votes.map((vote) => vote.position));
    for (const slot of slotsToReport(scene)) {
      const given = own.get(slot);
      if (given && !reportedSlots.has(slot)) return missingReport(scene, slot, given);
    }
    return 'holds';
  },
};

/**
 * In Multi-Paxos a vote may have been garbage-collected, and only the promise can say which ones
 * were.
 */
function slotsToReport({ step, ledger }: LineCheckContext): readonly number[] {
  if (step.position !== null) return [step.position];
  return step.cleared === null ? [] : ledger.votesAbove(step.peer, step.cleared);
}

function isSameVote(vote: ReportedVote, given: SeenVote): boolean {
  return (
    isSameBallot(vote.ballot, given.ballot) &&
    (given.value === null || vote.value === null || given.value === vote.value)
  );
}

function misreport(
  { trace, step }: LineCheckContext,
  vote: ReportedVote,
  given: SeenVote | undefined,
): PropertyFailure {
  const isNewer = given !== undefined && compareBallots(vote.ballot, given.ballot) > 0;
  const prefix = `${getPeerName(trace, step.peer)} reports that it accepted ${formatImportedVote(vote)}${formatSlotSuffix(trace, vote.position)}`;
  return given
    ? (isNewer ? failureIfComplete : definiteFailure)(
        `${prefix}, but its latest vote there was ${formatImportedVote(given)} ${citeLines(trace, given.line)}.`,
        given.line,
      )
    : failureIfComplete(`${prefix}, but this trace shows no such vote of it.`);
}

function missingReport(
  { trace, step }: LineCheckContext,
  slot: number,
  given: SeenVote,
): PropertyFailure {
  return definiteFailure(
    `${getPeerName(trace, step.peer)} promises ${formatImportedBallot(step.ballot as Ballot)}${formatSlotSuffix(trace, slot)} and reports no vote, although it accepted ${formatImportedVote(given)} ${citeLines(trace, given.line)}.`,
    given.line,
  );
}
