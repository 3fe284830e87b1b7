import { memo } from 'react';
import { getFirstClerkAfterExpand } from './geometry/clerkRow';
import type { ClusterLayout } from './geometry/clusterLayout';

interface CollapsedClerksProps {
  readonly layout: ClusterLayout;
  /** Requests that clerk `first` and the following ones be shown individually. */
  onOpen(first: number): void;
}

/**
 * Buttons that stand for the clerks that do not fit in the row. Clicking one expands its clerks.
 */
export const CollapsedClerks = memo(function CollapsedClerks({
  layout,
  onOpen,
}: CollapsedClerksProps) {
  const { clerkSpots, clerkRowY, clerk } = layout;
  return clerkSpots
    .filter(({ first, last }) => first < last)
    .map((group) => (
      <button
        key={group.first === 1 ? 'before' : 'after'}
        type="button"
        className="clerk-group"
        style={{ left: group.x, top: clerkRowY, height: clerk.height }}
        aria-label={`Clerks C${group.first} to C${group.last}`}
        title="Show them one by one"
        onClick={() => onOpen(getFirstClerkAfterExpand(clerkSpots, group))}
      >
        C{group.first}–{group.last}
      </button>
    ));
});
