import { linearizableProperty } from '#engine/safety/properties/linearizable';
import type { NumberedLesson } from '#engine/scenario/course/course';
import type { ImportedViolation } from '../properties/property.ts';
import { formatImportedBallot, type ImportedTrace } from '../trace.ts';
import type { Finding } from './finding.ts';
import { describeIgnoredPromise } from './ignoredPromise.ts';
import { findLikelyCause, type LikelyCause } from './likelyCause.ts';
import { findForgettingLesson, findRuleLesson } from './ruleLessons.ts';
import { findSuspectHandler } from './suspectHandlers.ts';
import { hintAtTextOrder } from './textOrder.ts';
import { adviseOnTimeout } from './timeoutAdvice.ts';
import type { RunVerdict } from './verdict.ts';
import type { CheckedRun } from './verdictText.ts';

/**
 * The usual cause of a violation, keyed by property id. It is shown if the log points to no
 * particular mistake.
 */
export const USUAL_CAUSES: Readonly<Record<string, string>> = {
  'SD-promise-monotone':
    'The prepare handler does not compare the ballot with its promise, or the promise was lowered or lost.',
  'SD-accept-guard':
    'The accept handler does not compare the ballot with its promise, or the promise was not raised and kept.',
  'SD-no-invention':
    'The acceptor does not store and keep both the ballot and the value of a vote, or does not copy both into its promise.',
  'SD-number-unique':
    'Ballots do not include the id of their proposer, or a proposer takes over a ballot that it has seen.',
  'SD-one-value-per-n':
    'Two proposers share a ballot, a proposer reuses one, or an acceptor does not store the value that it is sent.',
  'SD-quorum-distinct':
    'The proposer miscounts its promises. Check the size of a majority, and ignore duplicate, stale and negative replies.',
  'SD-P2c':
    'The proposer keeps its own value, picks the wrong one of the reported votes, or waits for too few promises.',
  'SD-learned-chosen':
    'The proposer miscounts the votes, or announces a value other than the one that it sent in phase 2.',
  'SD-future':
    'The later proposer skips phase 1, miscounts its promises, or does not adopt the highest reported vote.',
  'SD-agreement':
    'A server decides a value that no majority accepted, or a proposer ignores a reported vote.',
  [linearizableProperty.id]:
    'A server answers from its own state without going through the log, or applies a request twice.',
};

export interface Advice {
  readonly property: string;
  readonly rule: string;
  readonly cause: string;
  /**
   * The code of the specific mistake that the log points to. It is null if `cause` only lists the
   * handlers that could be at fault.
   */
  readonly causeCode: LikelyCause['code'] | null;
  /**
   * The condition under which it is safe to break the rule. It is null if that is never safe, or if
   * it led to a wrong outcome in this run.
   */
  readonly exception: string | null;
  readonly lesson: NumberedLesson | undefined;
}

/**
 * Returns the rule behind a finding, its likely cause and a lesson about it, for both the web page
 * and the terminal.
 */
export function getAdvice(
  run: CheckedRun,
  finding: Finding,
  formatBallot = formatImportedBallot,
): Advice {
  const violation = finding.rule ?? finding.violation;
  const { property, says } = violation;
  const cause = findLikelyCause(run, violation, formatBallot);
  const isForgetting = cause?.code === 'forgetting';
  const text = cause?.text ?? describeHandlers(run.trace, violation);
  const hint = hintAtTextOrder(run.trace, violation);
  return {
    property,
    rule: says,
    cause: hint ? `${text} ${hint}` : text,
    causeCode: cause?.code ?? null,
    exception: finding.exception,
    lesson: isForgetting ? findForgettingLesson() : findRuleLesson(run.trace.protocol, property),
  };
}

/**
 * Returns the text that names each message handler that could have caused the violation, the
 * likeliest first.
 */
function describeHandlers(trace: ImportedTrace, violation: ImportedViolation): string {
  const usual =
    describeIgnoredPromise(trace, violation) ??
    USUAL_CAUSES[violation.causeLike ?? violation.property] ??
    '';
  const suspect = findSuspectHandler(trace, violation);
  if (!suspect) return usual;
  const [first, second] = suspect.isLikeliest ? [suspect.text, usual] : [usual, suspect.text];
  return `${first} Otherwise, ${second.charAt(0).toLowerCase()}${second.slice(1)}`;
}

const UNSEEN_BUGS =
  'look for a bug that stalls progress, a decided value that is not stored as it was logged, or a bug outside Paxos.';

/**
 * Returns the lesson on garbage collection if the verdict's hints suggest that a peer forgot an
 * instance too early.
 */
export const findLeadLesson = ({ leads }: RunVerdict): NumberedLesson | undefined =>
  leads.some(({ code }) => code === 'early-forgetting') ? findForgettingLesson() : undefined;

/** Returns advice on what to do next after a run that violates no property. */
export function getAdviceForOk({ testResult, testFailure, validity, leads }: RunVerdict): string {
  const timeout = adviseOnTimeout(testFailure);
  if (timeout) return timeout;
  if (validity.status === 'warning')
    return 'Find out where that decided value came from, starting with the first line that carries it.';
  if (testResult !== 'failed')
    return `This covers only what happened in this run. Also check tests with an unreliable network. If a test still fails, ${UNSEEN_BUGS}`;
  if (leads.length > 0)
    return 'Start with the lines that the first note cites, since they may explain why the test failed.';
  return `No Paxos line explains why the test failed, so ${UNSEEN_BUGS}`;
}
