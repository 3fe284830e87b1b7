import * as v from 'valibot';
import type { EarlierRun } from '#engine/history/branchManager';
import type { Deviation } from '#engine/scenario/sharing/deviations';
import { readDeviations, writeDeviations } from '#engine/scenario/sharing/link/linkBody';
import type { RunPath } from '#engine/scenario/sharing/replay';
import { isJsonEqual } from '#lib/json';

// A saved session holds only the current branch. The run before each action is stored beside it,
// so that Undo still takes back one action at a time after a reload.

const count = v.pipe(v.number(), v.integer(), v.minValue(0));
const runsSchema = v.array(
  v.object({ deviations: v.array(v.unknown()), events: count, cursor: count }),
);
/** A bare list is from a release that stored a run only before an action in the past. */
const storedSchema = v.union([runsSchema, v.object({ beforeEachAction: runsSchema })]);

/** Null if there are none. */
export function encodeEarlierRuns(runs: readonly EarlierRun[]): string | null {
  const beforeEachAction = runs.map(({ path, cursor }) => ({
    deviations: writeDeviations(path.deviations),
    events: path.length,
    cursor,
  }));
  return runs.length > 0 ? JSON.stringify({ beforeEachAction }) : null;
}

/**
 * Null if the text is damaged.
 * @param latest the run that the history was saved with
 */
export function decodeEarlierRuns(text: string, latest: RunPath): readonly EarlierRun[] | null {
  try {
    const stored = v.parse(storedSchema, JSON.parse(text));
    if (!Array.isArray(stored)) return readRuns(stored.beforeEachAction);
    return readRuns(stored).flatMap((run, i, runs) => [
      run,
      ...listSkippedRuns(run.path, runs[i + 1]?.path ?? latest),
    ]);
  } catch {
    return null;
  }
}

const readRuns = (stored: v.InferOutput<typeof runsSchema>): readonly EarlierRun[] =>
  stored.map(({ deviations, events, cursor }) => ({
    path: { deviations: readDeviations(deviations, events), length: events },
    cursor,
  }));

/**
 * The runs that a history with gaps lacks between two of its entries. One action in the past
 * changed `before`, and made some of its later actions again. Each action after those was made at
 * the end of the run, so cutting `after` there takes it back.
 */
function listSkippedRuns(before: RunPath, { deviations }: RunPath): readonly EarlierRun[] {
  const fork = deviations.findIndex((one, i) => !isJsonEqual(one, before.deviations[i]));
  if (fork < 0) return [];
  let replaced = before.deviations.slice(fork);
  let firstAdded = fork + 1;
  for (const deviation of deviations.slice(firstAdded)) {
    const original = replaced.findIndex((other) => isSameAction(deviation, other));
    if (original < 0) break;
    replaced = replaced.toSpliced(original, 1);
    firstAdded++;
  }
  return deviations.slice(firstAdded).map(({ eventIndex }, i) => ({
    path: { deviations: deviations.slice(0, firstAdded + i), length: eventIndex },
    cursor: eventIndex,
  }));
}

/** A message has another id in each run. */
const isSameAction = ({ happening: a }: Deviation, { happening: b }: Deviation): boolean =>
  'wire' in a ? a.type === b.type : isJsonEqual(a, b);
