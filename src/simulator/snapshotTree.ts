import { bisector } from 'd3-array';

export type SnapshotId = number;

export const ROOT_SNAPSHOT_ID: SnapshotId = 0;

/** Consecutively created snapshots, each the child of the previous one. */
interface Segment {
  readonly first: SnapshotId;
  /** The parent of the segment's first snapshot. It is null for the root segment. */
  readonly parent: SnapshotId | null;
  /** The number of events between the root and the segment's first snapshot. */
  readonly eventIndex: number;
}

const NO_CHILDREN: readonly never[] = [];

/**
 * Creates a tree of parent links between snapshots. Only forks are stored, so a linear run of any
 * length takes no extra space.
 */
export function createSnapshotTree() {
  const segments: Segment[] = [{ first: ROOT_SNAPSHOT_ID, parent: null, eventIndex: 0 }];
  /** For each snapshot, its children other than the next snapshot in the same segment. */
  const forks = new Map<SnapshotId, SnapshotId[]>();
  let size = 1;

  function segmentOf(snapshot: SnapshotId): Segment {
    const next = bisector(({ first }: Segment) => first).right(segments, snapshot);
    return segments[Math.max(0, next - 1)] as Segment;
  }

  function parentOf(snapshot: SnapshotId): SnapshotId | null {
    const { first, parent } = segmentOf(snapshot);
    return snapshot === first ? parent : snapshot - 1;
  }

  function eventIndexOf(snapshot: SnapshotId): number {
    const { first, eventIndex } = segmentOf(snapshot);
    return eventIndex + snapshot - first;
  }

  return {
    get size() {
      return size;
    },
    parentOf,
    eventIndexOf,
    /** Returns the children of a snapshot, in the order in which they were created. */
    childrenOf(snapshot: SnapshotId): readonly SnapshotId[] {
      const others: readonly SnapshotId[] = forks.get(snapshot) ?? NO_CHILDREN;
      const next = snapshot + 1;
      return next < size && parentOf(next) === snapshot ? [next, ...others] : others;
    },
    add(parent: SnapshotId): SnapshotId {
      const snapshot = size++;
      if (parent === snapshot - 1) return snapshot;
      segments.push({ first: snapshot, parent, eventIndex: eventIndexOf(parent) + 1 });
      forks.set(parent, [...(forks.get(parent) ?? NO_CHILDREN), snapshot]);
      return snapshot;
    },
  };
}
