/*
 * Copies a run's tree of branches so that it can be rebuilt in another run, for example after a
 * reload. Snapshot ids are valid only within one run, so each branch is copied as the list of
 * actions that produced it.
 */

import { isJsonEqual } from '#lib/json';
import { type RunPath, replayRunPath } from '../scenario/sharing/replay.ts';
import type { Branch } from './branch.ts';
import type { BranchEntry, BranchTree } from './branchTree.ts';

interface ReplayedTree {
  readonly tree: BranchTree;
  /**
   * The reason why one of the branches could not be replayed to its end, or null if all were
   * replayed completely.
   */
  readonly stopped: string | null;
}

export interface TreeCopier {
  copy(tree: BranchTree): BranchTree<RunPath>;
  /**
   * Rebuilds a tree of branches from its portable copy by replaying each branch. Afterwards any of
   * those branches may be the current one, so the caller must switch to the one it wants.
   */
  replay(tree: BranchTree<RunPath>): Generator<unknown, ReplayedTree, void>;
}

/**
 * Creates a converter between a run's tree of branches and a portable copy, in which each branch is
 * a list of actions to replay. Results are cached per branch, because every undo step has its own
 * tree and those trees share most of their branches.
 */
export function createTreeCopier(branch: Branch): TreeCopier {
  const copies = new WeakMap<BranchEntry, BranchEntry<RunPath>>();
  const originals = new WeakMap<BranchEntry<RunPath>, BranchEntry>();

  function copyEntry(entry: BranchEntry): BranchEntry<RunPath> {
    const copy = copies.get(entry) ?? { ...entry, path: branch.runPath(entry.path) };
    copies.set(entry, copy);
    return copy;
  }

  return {
    copy: (tree) => ({ ...tree, entries: tree.entries.map(copyEntry) }),
    *replay(tree) {
      let stopped: string | null = null;
      for (const copy of tree.entries) {
        if (originals.has(copy)) continue;
        stopped = (yield* replayFromFork(branch, copy.path)) ?? stopped;
        const entry = { ...copy, path: branch.path() };
        originals.set(copy, entry);
        copies.set(entry, copy);
      }
      const entries = tree.entries.map((copy) => originals.get(copy) as BranchEntry);
      return { tree: { ...tree, entries }, stopped };
    },
  };
}

/** Returns the number of leading actions that two branches have in common. */
export function countSharedActions(a: RunPath, b: RunPath): number {
  const first = a.deviations.findIndex((one, i) => !isJsonEqual(one, b.deviations[i]));
  return first < 0 ? a.deviations.length : first;
}

/**
 * Makes `path` the current branch. It keeps the events that `path` shares with the current branch,
 * and replays only the rest. Returns the reason if the replay ended early, or null.
 */
function* replayFromFork(branch: Branch, path: RunPath): Generator<unknown, string | null, void> {
  const own = branch.runPath();
  const shared = countSharedActions(path, own);
  const fork = Math.min(
    ...[path, own].map((one) => one.deviations[shared]?.eventIndex ?? one.length),
  );
  branch.restore(branch.path().slice(0, fork + 1), fork);
  const deviations = path.deviations
    .slice(shared)
    .map((one) => ({ ...one, eventIndex: one.eventIndex - fork }));
  const run = { ...branch.run, initial: branch.snapshot };
  const rest = { deviations, length: path.length - fork };
  const { stopped } = yield* replayRunPath(run, rest, (_, event) => {
    branch.apply(event);
    return branch.snapshot;
  });
  return stopped;
}
