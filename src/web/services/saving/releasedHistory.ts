/*
 * Reads the undo history that releases up to 1.4.0 stored. That history held only the current
 * branch as it was before each action, and not the whole tree of branches.
 */

import * as v from 'valibot';
import type { CopiedBranches } from '#engine/history/branchManager';
import { createBranchTree } from '#engine/history/branchTree';
import type { Deviation } from '#engine/scenario/sharing/deviations';
import { readDeviations } from '#engine/scenario/sharing/link/linkBody';
import type { RunPath } from '#engine/scenario/sharing/replay';
import { isJsonEqual } from '#lib/json';

interface BranchBefore {
  readonly path: RunPath;
  readonly cursor: number;
}

const count = v.pipe(v.number(), v.integer(), v.minValue(0));
const runsSchema = v.array(
  v.object({ deviations: v.array(v.unknown()), events: count, cursor: count }),
);
/**
 * The two formats in which releases up to 1.4.0 stored an undo history. A bare list is from a
 * release that stored the run only before an action in the past, and not before every action.
 */
const storedSchema = v.union([runsSchema, v.object({ beforeEachAction: runsSchema })]);

/**
 * Converts an undo history that was stored by release 1.4.0 or earlier to the current format.
 * @param latest the run that the history was saved with
 * @throws if the text is damaged
 */
export function decodeReleasedHistory(text: string, latest: RunPath): CopiedBranches {
  const stored = v.parse(storedSchema, JSON.parse(text));
  const runs = Array.isArray(stored)
    ? readRuns(stored).flatMap((run, i, all) => [
        run,
        ...listSkippedRuns(run.path, all[i + 1]?.path ?? latest),
      ])
    : readRuns(stored.beforeEachAction);
  return {
    tree: createBranchTree(latest),
    actions: runs.map(({ path, cursor }) => ({
      kind: 'copied',
      tree: createBranchTree(path),
      eventIndex: cursor,
      visitFrom: null,
      description: '',
    })),
  };
}

const readRuns = (stored: v.InferOutput<typeof runsSchema>): readonly BranchBefore[] =>
  stored.map(({ deviations, events, cursor }) => ({
    path: { deviations: readDeviations(deviations, events), length: events },
    cursor,
  }));

/**
 * Reconstructs the undo steps that are missing between two entries of an old undo history, which
 * stored only actions in the past. One such action turned `before` into the second run, and
 * replayed some of the later actions. Every action after those was made at the end of the run, so
 * truncating the second run just before it undoes it.
 */
function listSkippedRuns(before: RunPath, { deviations }: RunPath): readonly BranchBefore[] {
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

/**
 * Whether two actions from different branches are the same. Actions on a message are compared only
 * by type, because a message has a different id on each branch.
 */
const isSameAction = ({ happening: a }: Deviation, { happening: b }: Deviation): boolean =>
  'wire' in a ? a.type === b.type : isJsonEqual(a, b);
