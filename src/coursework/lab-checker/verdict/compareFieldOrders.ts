import {
  type ImportedLog,
  type ImportedRun,
  type ImportResult,
  mapRuns,
} from '../runs/parseLog.ts';
import type { FieldOrder, FieldOrders, FieldQuestion } from '../structs/fieldOrders.ts';
import type { CheckedLog } from './verdict.ts';

/**
 * Checks a log in every order of its unnamed fields that fits. A run keeps its verdict only if all
 * orders give that verdict. Any other run is inconclusive, and asks which order is right.
 * @param log the log as it is read in the first order
 * @param parse reads the log in another order
 */
export function checkInFieldOrders(
  log: ImportedLog,
  { orders: [first, ...others], areTooMany, question }: FieldOrders,
  parse: (order: FieldOrder) => ImportResult,
  check: (log: ImportedLog) => CheckedLog,
): CheckedLog {
  const stated = mapRuns(log, (run) => stateOrder(run, first));
  const checked = check(stated);
  if (!question) return checked;
  const verdicts = checked.verdict.runs.map(({ verdict }) => verdict);
  let isSettled = verdicts.map(() => !areTooMany);
  for (const order of others) {
    if (!isSettled.includes(true)) break;
    const parsed = parse(order);
    const runs = parsed.ok ? check(parsed).verdict.runs : [];
    isSettled = isSettled.map((was, i) => was && runs[i]?.verdict === verdicts[i]);
  }
  if (!isSettled.includes(false)) return checked;
  return check(mapRuns(stated, (run, i) => (isSettled[i] ? run : withhold(run, question))));
}

function stateOrder(run: ImportedRun, { assumptions }: FieldOrder): ImportedRun {
  if (!run.reading) return run;
  const guessedOrder = [...assumptions, ...run.reading.guessedOrder];
  return { ...run, reading: { ...run.reading, guessedOrder } };
}

/** Replaces a run's steps with the question, so that no finding or diagram shows a guess. */
function withhold(run: ImportedRun, fieldQuestion: FieldQuestion): ImportedRun {
  if (!run.reading) return run;
  const reading = { ...run.reading, guessedOrder: [], fieldQuestion };
  return { ...run, trace: { ...run.trace, steps: [] }, reading };
}
