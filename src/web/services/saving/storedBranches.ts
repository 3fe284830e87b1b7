/*
 * A link holds only the current branch. The other branches and the undo history are stored beside it.
 * Each branch is written once, and without the actions that it shares with the link.
 */

import * as v from 'valibot';
import type { CopiedBranches } from '#engine/history/branchManager';
import type { BranchEntry, BranchTree } from '#engine/history/branchTree';
import { countSharedActions } from '#engine/history/copyBranches';
import { readDeviations, writeDeviations } from '#engine/scenario/sharing/link/linkBody';
import type { RunPath } from '#engine/scenario/sharing/replay';
import { canonicalJson } from '#lib/json';
import { keyedHash } from '#lib/random';
import { renderPhrase } from '#protocols/shared/phrase';
import type { VocabularyName } from '#protocols/shared/vocabulary';

const count = v.pipe(v.number(), v.integer(), v.minValue(0));

const entriesSchema = v.array(
  v.object({
    id: count,
    name: v.string(),
    parent: v.nullable(count),
    forkEventIndex: count,
    by: v.nullable(v.string()),
    shared: count,
    deviations: v.array(v.unknown()),
    events: count,
  }),
);
/** Its entries are indexes into those of the branches, followed by those of the history. */
const treeSchema = v.object({ entries: v.array(count), current: count, nextId: count });
const branchesSchema = v.object({ entries: entriesSchema, tree: treeSchema });
const historySchema = v.object({
  entries: entriesSchema,
  runs: v.array(
    v.object({
      tree: treeSchema,
      eventIndex: count,
      visitFrom: v.nullable(count),
      description: v.string(),
    }),
  ),
});

/** Both are JSON text, which is read only when its run is opened. */
export interface StoredBranches {
  readonly branches?: string | undefined;
  readonly history?: string | undefined;
}

/** @param path the link's */
export function encodeBranches(
  { tree, earlierRuns }: CopiedBranches,
  path: RunPath,
  vocabulary: VocabularyName,
): StoredBranches {
  const indexes = new Map<BranchEntry<RunPath>, number>();
  const indexTree = (one: BranchTree<RunPath>) => ({
    ...one,
    entries: one.entries.map((entry) => {
      if (!indexes.has(entry)) indexes.set(entry, indexes.size);
      return indexes.get(entry);
    }),
  });
  const now = indexTree(tree);
  const runs = earlierRuns.map((run) => ({
    ...run,
    tree: indexTree(run.tree),
    description: renderPhrase(run.description, vocabulary),
  }));
  const entries = [...indexes.keys()].map(({ path: own, name, by, ...entry }) => {
    const shared = countSharedActions(own, path);
    return {
      ...entry,
      name: renderPhrase(name, vocabulary),
      by: by && renderPhrase(by, vocabulary),
      shared,
      deviations: writeDeviations(own.deviations.slice(shared)),
      events: own.length,
    };
  });
  return {
    branches: JSON.stringify({ entries: entries.slice(0, tree.entries.length), tree: now }),
    history: JSON.stringify({ entries: entries.slice(tree.entries.length), runs }),
  };
}

/** @throws if the text is damaged */
export function decodeBranches(
  branches: string,
  history: string | undefined,
  path: RunPath,
): CopiedBranches {
  const now = v.parse(branchesSchema, JSON.parse(branches));
  const before = history ? v.parse(historySchema, JSON.parse(history)) : { entries: [], runs: [] };
  const all = [...now.entries, ...before.entries].map(
    ({ shared, deviations, events, ...entry }) => {
      const own = [...path.deviations.slice(0, shared), ...readDeviations(deviations, events)];
      return { ...entry, path: { deviations: own, length: events } };
    },
  );
  function readTree(tree: v.InferOutput<typeof treeSchema>): BranchTree<RunPath> {
    const entries = tree.entries.flatMap((index) => all[index] ?? []);
    const has = (id: number | null): boolean => id === null || entries.some((one) => one.id === id);
    if (!has(tree.current) || !entries.every(({ parent }) => has(parent)))
      throw new RangeError('a branch is missing');
    return { ...tree, entries };
  }
  const earlierRuns = before.runs.map((run) => ({ ...run, tree: readTree(run.tree) }));
  return { tree: readTree(now.tree), earlierRuns };
}

/** A hash of the actions on all branches. Playing, stepping and showing another branch leave it as it is. */
export const hashActions = (paths: readonly RunPath[]): string =>
  keyedHash(...paths.map(({ deviations }) => canonicalJson(writeDeviations(deviations)))).toString(
    36,
  );
