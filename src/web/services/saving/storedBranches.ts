/*
 * Serializes the parts of a saved run that its link does not hold. A link has only the current
 * branch, so the other branches and the undo history are stored beside it.
 *
 * The redo steps are stored with the branches, because the undo history may be dropped when storage
 * is full. Each branch is written without the actions that it shares with the link or with a branch
 * written before it.
 */

import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import * as v from 'valibot';
import type { CopiedBranches } from '#engine/history/branchManager';
import type { BegunBy, BranchEntry, BranchTree } from '#engine/history/branchTree';
import { countSharedActions } from '#engine/history/copyBranches';
import type { CopiedAction } from '#engine/history/undoHistory';
import { fromBase64url, toBase64url } from '#engine/scenario/sharing/link/base64url';
import { readDeviations, writeDeviations } from '#engine/scenario/sharing/link/linkBody';
import type { RunPath } from '#engine/scenario/sharing/replay';
import { renderPhrase } from '#protocols/shared/phrase';
import type { VocabularyName } from '#protocols/shared/vocabulary';

import { undoneEditSchema } from './storedEdits.ts';

export const begunBySchema = v.fallback(v.optional(v.picklist(['student', 'solution'])), undefined);

const count = v.pipe(v.number(), v.integer(), v.minValue(0));

const entriesSchema = v.array(
  v.object({
    id: count,
    name: v.string(),
    parent: v.nullable(count),
    forkEventIndex: count,
    by: v.nullable(v.string()),
    begunBy: begunBySchema,
    /**
     * The index of the stored branch from which this branch takes its first actions. `shared` is
     * the number of those actions. If the index is missing, they are taken from the run's current
     * branch, which is stored as a link.
     */
    base: v.optional(count),
    shared: count,
    deviations: v.array(v.unknown()),
    events: count,
  }),
);
/**
 * A stored tree of branches. Each item of `entries` is an index into one combined list: the entries
 * stored in `branches`, followed by those stored in `history`.
 */
const treeSchema = v.object({ entries: v.array(count), current: count, nextId: count });
const actionSchema = v.object({
  tree: treeSchema,
  eventIndex: count,
  visitFrom: v.nullable(count),
  description: v.string(),
  clerks: v.optional(count),
});
const branchesSchema = v.object({
  entries: entriesSchema,
  tree: treeSchema,
  undone: v.optional(v.array(v.union([undoneEditSchema, actionSchema])), []),
});
const historySchema = v.object({ entries: entriesSchema, runs: v.array(actionSchema) });

/**
 * A run's branches and its undo history, serialized for storage. Both are JSON strings, which are
 * parsed only when the run is opened. `branches` is also compressed, like a link.
 */
interface StoredBranches {
  readonly branches?: string | undefined;
  readonly history?: string | undefined;
}

/**
 * Serializes a run's branches and undo history for storage.
 * @param path the current branch, which is stored separately as a link. Actions that another branch
 *   shares with it are not written again.
 */
export function encodeBranches(
  { tree, actions, undone = [] }: CopiedBranches,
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
  const encodeAction = ({ kind: _, ...action }: CopiedAction) => ({
    ...action,
    tree: indexTree(action.tree),
    description: renderPhrase(action.description, vocabulary),
  });
  const now = indexTree(tree);
  // Both lists are indexed from the present outwards, since neighbouring versions of a branch share the most.
  const redo = undone
    .filter((step) => step.kind !== 'return')
    .toReversed()
    .map((step) => (step.kind === 'copied' ? encodeAction(step) : step))
    .reverse();
  const branchCount = indexes.size;
  const runs = actions.toReversed().map(encodeAction).reverse();
  const all = [...indexes.keys()];
  const entries = all.map(({ path: own, name, by, ...entry }, i) => {
    const relatives = [entry.id, entry.parent].map((id) =>
      all.findLastIndex((other, j) => j < i && other.id === id),
    );
    const shares = [-1, ...relatives].map((base) => ({
      ...(base >= 0 && { base }),
      shared: countSharedActions(own, all[base]?.path ?? path),
    }));
    const share = shares.reduce((best, one) => (one.shared > best.shared ? one : best));
    return {
      ...entry,
      ...share,
      name: renderPhrase(name, vocabulary),
      by: by && renderPhrase(by, vocabulary),
      deviations: writeDeviations(own.deviations.slice(share.shared)),
      events: own.length,
    };
  });
  const branches = JSON.stringify({
    entries: entries.slice(0, branchCount),
    tree: now,
    undone: redo,
  });
  return {
    branches: toBase64url(deflateSync(strToU8(branches))),
    history: JSON.stringify({ entries: entries.slice(branchCount), runs }),
  };
}

/**
 * Restores the branches and undo history that `encodeBranches` serialized.
 * @param path the run's current branch, which is stored separately as a link
 * @throws if the text is damaged
 */
export function decodeBranches(
  branches: string,
  history: string | undefined,
  path: RunPath,
): CopiedBranches {
  // Release 2.0.0 did not compress them.
  const packed = fromBase64url(branches);
  const now = v.parse(
    branchesSchema,
    JSON.parse(packed ? strFromU8(inflateSync(packed)) : branches),
  );
  const before = history ? v.parse(historySchema, JSON.parse(history)) : { entries: [], runs: [] };
  const all: BranchEntry<RunPath>[] = [];
  for (const { base, shared, deviations, events, ...entry } of [
    ...now.entries,
    ...before.entries,
  ]) {
    const start = (all[base ?? -1]?.path ?? path).deviations.slice(0, shared);
    const own = [...start, ...readDeviations(deviations, events)];
    all.push({ ...entry, path: { deviations: own, length: events } });
  }
  function readTree(tree: v.InferOutput<typeof treeSchema>): BranchTree<RunPath> {
    const entries = tree.entries.flatMap((index) => all[index] ?? []);
    const has = (id: number | null): boolean => id === null || entries.some((one) => one.id === id);
    if (!has(tree.current) || !entries.every(({ parent }) => has(parent)))
      throw new RangeError('a branch is missing');
    return { ...tree, entries };
  }
  function readAction(action: v.InferOutput<typeof actionSchema>): CopiedAction {
    return { ...action, kind: 'copied', tree: readTree(action.tree) };
  }
  return {
    tree: readTree(now.tree),
    actions: before.runs.map(readAction),
    undone: now.undone.map((step) => ('tree' in step ? readAction(step) : step)),
  };
}

/**
 * Sets `begunBy` (who made the first move of an exercise) on every branch, including those in the
 * undo history. It is for runs from release 3.0.0 and earlier, which stored that once for the whole
 * run.
 */
export function markAllBranches(branches: CopiedBranches, begunBy: BegunBy): CopiedBranches {
  const mark = <T extends { readonly tree: BranchTree<RunPath> }>(state: T): T => ({
    ...state,
    tree: { ...state.tree, entries: state.tree.entries.map((entry) => ({ ...entry, begunBy })) },
  });
  return { ...mark(branches), actions: branches.actions.map(mark) };
}
