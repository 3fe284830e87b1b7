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
 * The two formats in which releases up to 1.4.0 stored an undo history, as a list of earlier
 * versions of the run. `beforeEachAction` has a version for every action. A bare list has one only
 * for each action that the user inserted at a past event.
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
 * Reconstructs the undo steps that are missing between two consecutive entries of an old undo
 * history. Such a history has entries only for actions that the user inserted at a past event. The
 * second entry therefore consists of one such action applied to `before`, the later actions that it
 * replayed, and any actions that the user then added at the end. Each added action gets an undo
 * step, which is the second entry cut off just before that action.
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
