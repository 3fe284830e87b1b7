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

/** For a log that points to no particular mistake. */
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
  /** Null if `cause` only lists the handlers that fit the lines. */
  readonly causeCode: LikelyCause['code'] | null;
  /** When it is safe to break the rule. Null if it never is, or if it did harm here. */
  readonly exception: string | null;
  readonly lesson: NumberedLesson | undefined;
}

/** The rule behind a finding, its likely cause, and where to learn more, for page and terminal. */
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

/** Names each handler that fits the lines, the likeliest first. */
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

/** The lesson on the mistake that a run's notes point to, if there is one. */
export const findLeadLesson = ({ leads }: RunVerdict): NumberedLesson | undefined =>
  leads.some(({ code }) => code === 'early-forgetting') ? findForgettingLesson() : undefined;

/** What to do after a run that violates nothing. */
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
