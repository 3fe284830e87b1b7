import { compareBallots, isSameBallot, maxBallot } from '#protocols/shared/ballot';
import { majoritySize } from '#protocols/shared/quorum';
import { usesOneBallotForAllSlots } from '../lineKinds.ts';
import type { ImportedViolation } from '../properties/property.ts';
import { citeLines } from '../properties/sentenceParts.ts';
import {
  getPeerName,
  type ImportedStep,
  type ImportedTrace,
  isLoggedBySender,
  isPhase2Step,
} from '../trace.ts';

// The line that breaks a rule is not always written by the handler that has the bug.

export interface SuspectHandler {
  readonly text: string;
  /** Whether this handler explains the log lines better than the property's usual cause does. */
  readonly isLikeliest: boolean;
}

/**
 * Finds a message handler, other than the usual suspect for the property, whose bug would also
 * explain the violation.
 */
export function findSuspectHandler(
  trace: ImportedTrace,
  violation: ImportedViolation,
): SuspectHandler | null {
  switch (violation.causeLike ?? violation.property) {
    case 'SD-accept-guard':
      return suspectLoweredPromise(trace, violation);
    case 'SD-learned-chosen':
      return suspectCountAcrossBallots(trace, violation);
    case 'SD-P2c':
    case 'SD-future':
    case 'SD-one-value-per-n':
      return suspectKeptValue(trace, violation);
    default:
      return null;
  }
}

/**
 * Blames the prepare handler for a vote below the acceptor's promise, if the acceptor promised a
 * low ballot between that promise and the vote. Even a correct accept handler accepts a low ballot
 * once the prepare handler has lowered the promise.
 */
function suspectLoweredPromise(
  trace: ImportedTrace,
  violation: ImportedViolation,
): SuspectHandler | null {
  const { steps, protocol } = trace;
  const vote = steps[violation.step] as ImportedStep;
  const since = steps.findIndex(({ line }) => line === violation.because[0]);
  const promise = steps
    .slice(since + 1, violation.step)
    .filter(({ position }) => usesOneBallotForAllSlots(protocol) || position === vote.position)
    .findLast((it) => it.act === 'promise' && it.peer === vote.peer && isLoggedBySender(it));
  if (!promise || compareBallots(promise.ballot, vote.ballot) > 0) return null;
  return {
    text: `The prepare handler may lower the promise: ${getPeerName(trace, vote.peer)} promised a lower ballot in between ${citeLines(trace, promise.line)}.`,
    isLikeliest: true,
  };
}

function listCitedVotes({ steps }: ImportedTrace, violation: ImportedViolation): ImportedStep[] {
  const lines = [violation.line, ...violation.because];
  return steps.filter(
    ({ act, position, line }) =>
      act === 'accepted' && position === violation.slot && lines.includes(line),
  );
}

function suspectCountAcrossBallots(
  trace: ImportedTrace,
  violation: ImportedViolation,
): SuspectHandler | null {
  const voters = new Set(listCitedVotes(trace, violation).map(({ from }) => from));
  if (voters.size < majoritySize(trace.voters.acceptors.length)) return null;
  return {
    text: 'The learner or proposer adds up votes from different ballots. A majority must vote in the same ballot.',
    isLikeliest: true,
  };
}

/**
 * Blames the accept handler if an acceptor's vote repeats its previous value. An acceptor that
 * stores a new ballot but keeps its old value casts a vote that looks like a wrong proposal.
 */
function suspectKeptValue(
  trace: ImportedTrace,
  violation: ImportedViolation,
): SuspectHandler | null {
  const inSlot = trace.steps.filter(
    (it) => isPhase2Step(it) && it.position === violation.slot && it.value !== null,
  );
  const cited = listCitedVotes(trace, violation);
  const latest = cited
    .map(({ ballot }) => ballot)
    .reduce(maxBallot, (trace.steps[violation.step] as ImportedStep).ballot);
  const inBallot = inSlot.filter(({ ballot }) => isSameBallot(ballot, latest));
  const lowerVotes = inSlot.filter(
    ({ act, ballot }) => act === 'accepted' && compareBallots(ballot, latest) < 0,
  );
  const previousVotes = new Map(lowerVotes.map((vote) => [vote.from, vote]));

  function findRepeatedVote({ act, from, value }: ImportedStep): ImportedStep | null {
    const previous = previousVotes.get(from);
    return act === 'accepted' && previous?.value === value ? previous : null;
  }

  const fresh = inBallot.filter((it) => !findRepeatedVote(it));
  const repeated = cited
    .filter((vote) => inBallot.includes(vote) && fresh.every(({ value }) => value !== vote.value))
    .flatMap((vote) => findRepeatedVote(vote) ?? []);
  // If two acceptors repeat their votes, a correct proposer has adopted the higher one.
  const [oldVote] = repeated.sort((a, b) => compareBallots(a.ballot, b.ballot));
  if (!oldVote) return null;
  const other = inBallot.find(({ value }) => value !== oldVote.value);
  const contrast = other
    ? `, although the new ballot carries another value ${citeLines(trace, other.line)}`
    : '';
  return {
    text: `The accept handler may keep its old value: ${getPeerName(trace, oldVote.from ?? oldVote.peer)} repeats its earlier vote ${citeLines(trace, oldVote.line)}${contrast}.`,
    isLikeliest: other !== undefined,
  };
}
