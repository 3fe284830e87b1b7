import { sum } from 'd3-array';
import { compareBallots } from '#protocols/shared/ballot';
import { keepsPromisesProperty } from '../properties/acceptorProperties.ts';
import { chosenIsAdoptedProperty } from '../properties/agreementProperties.ts';
import { checkImportedTrace } from '../properties/checkTrace.ts';
import type { ImportedLog, ImportedRun } from '../runs/parseLog.ts';
import { type ImportedStep, isNumericBallot } from '../trace.ts';
import { findExcuse } from './finding.ts';
import type { CheckedRun } from './verdictText.ts';

/** How badly a log fits one way of ordering its ballots. */
interface Misfit {
  /** 2 for a violation, 1 for a possible one, 0 for neither. */
  readonly severity: number;
  /** The number of log lines that contradict the order. */
  readonly lines: number;
}

const PERFECT_FIT: Misfit = { severity: 0, lines: 0 };

/**
 * Checks all runs under the ballot order that gives the fewest findings, preferring the first such
 * order in a tie. One program wrote the whole log, so its runs share the order.
 */
export function checkInBestOrder({ runs, listOtherOrders }: ImportedLog): CheckedRun[] {
  const logsForgetting = runs.some(({ trace }) => trace.steps.some(({ act }) => act === 'forget'));
  const checkRun = (run: ImportedRun): CheckedRun => {
    return { ...run, logsForgetting, checkResult: checkImportedTrace(run.trace) };
  };
  let best = runs.map(checkRun);
  const fits = best.every(({ checkResult }) => checkResult.orderFindings.length === 0);
  if (fits || !listOtherOrders || best.every(hasDefinedOrder)) return best;
  let least = best.reduce(addMisfit, PERFECT_FIT);
  for (const readRun of listOtherOrders()) {
    if (least.severity === 0) break;
    const checked: CheckedRun[] = [];
    let misfit = PERFECT_FIT;
    while (checked.length < runs.length && isLess(misfit, least)) {
      const run = checkRun(readRun(checked.length));
      checked.push(run);
      misfit = addMisfit(misfit, run);
    }
    if (isLess(misfit, least) && !onlyAddsBlame(checked, best)) [best, least] = [checked, misfit];
  }
  return best;
}

/**
 * Whether checking with another ballot order only adds a violation to what the `best` order finds.
 * That is so if every violation under `best` is of a kind that is safe under some condition, and
 * the other order finds such a violation as well as a real bug.
 */
function onlyAddsBlame(other: readonly CheckedRun[], best: readonly CheckedRun[]): boolean {
  const listExcused = (runs: readonly CheckedRun[]) =>
    runs.flatMap(({ checkResult: { violations } }) =>
      violations.map((it) => findExcuse(it, violations) !== null),
    );
  const excused = listExcused(other);
  return excused.includes(true) && excused.includes(false) && !listExcused(best).includes(false);
}

function addMisfit(total: Misfit, { trace, checkResult: { orderFindings } }: CheckedRun): Misfit {
  // After one mistake, every later message with the wrong value violates this property again.
  const mistakes = orderFindings.filter(({ property }) => property !== chosenIsAdoptedProperty.id);
  return {
    severity: Math.max(total.severity, ...orderFindings.map((it) => (it.isCertain ? 2 : 1))),
    lines: total.lines + sum(mistakes, (it) => it.failures) + trace.steps.filter(isInverted).length,
  };
}

const isLess = (a: Misfit, b: Misfit): boolean =>
  (a.severity - b.severity || a.lines - b.lines) < 0;

/**
 * Whether a step contradicts the assumed ballot order: it is a rejection in favour of a lower
 * ballot, or a promise that reports a vote in a higher one.
 */
const isInverted = ({ act, ballot, promised, votes }: ImportedStep): boolean =>
  act === 'reject'
    ? compareBallots(promised ?? ballot, ballot) < 0
    : (votes?.some((vote) => compareBallots(vote.ballot, ballot) > 0) ?? false);

/**
 * Whether the run's ballots are written like "2.S3", which has a defined order, and no promise or
 * rejection contradicts that order. Votes are not considered, because a vote against the order more
 * likely means that the acceptor lacks a check.
 */
const hasDefinedOrder = ({ trace, checkResult }: CheckedRun): boolean =>
  checkResult.orderFindings.every(({ property }) => property !== keepsPromisesProperty.id) &&
  trace.steps.every((step) => !step.ballot || !(isNumericBallot(step.ballot) || isInverted(step)));
