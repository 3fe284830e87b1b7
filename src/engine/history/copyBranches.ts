/* A snapshot's id means nothing in another run, so branches are copied as the actions that made them. */

import { isJsonEqual } from '#lib/json';
import { type RunPath, replayRunPath } from '../scenario/sharing/replay.ts';
import type { Branch } from './branch.ts';
import type { BranchEntry, BranchTree } from './branchTree.ts';

interface ReplayedTree {
  readonly tree: BranchTree;
  /** Why a branch ended early; null if none did. */
  readonly stopped: string | null;
}

export interface TreeCopier {
  copy(tree: BranchTree): BranchTree<RunPath>;
  /** Leaves any of the branches as the current one. */
  replay(tree: BranchTree<RunPath>): Generator<unknown, ReplayedTree, void>;
}

/** The trees of an undo history share most of their branches, so each is converted only once. */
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

/** The number of actions with which both paths begin. */
export function countSharedActions(a: RunPath, b: RunPath): number {
  const first = a.deviations.findIndex((one, i) => !isJsonEqual(one, b.deviations[i]));
  return first < 0 ? a.deviations.length : first;
}

/** Makes the path the current branch, and replays only what they do not share. */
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
