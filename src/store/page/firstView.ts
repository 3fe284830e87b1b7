import type { View } from './layout';
import type { LinkRequest } from './link';

/** What the stage tells who has never been here. */
export const INTRODUCTION = 'introduction';
/** What one tries on the bench after it. */
export const TRY_IT = 'try-it';

/** What the page knows of a visitor before it draws anything. */
export interface Visit {
  readonly link: LinkRequest;
  /** Something is there from an earlier visit, and is opened again. */
  readonly returns: boolean;
  /** Where this tab stood when it was left. */
  readonly leftAt: View | null;
}

/** Whether this is the bare address, and nothing is known of who comes. */
export function isFirstVisit({ link, returns }: Visit): boolean {
  return !returns && asksNothing(link);
}

/** Links say where they open, or open the bench; who returns stands where they were. */
export function firstView(visit: Visit): View {
  const { link, returns, leftAt } = visit;
  if (link.view) return link.view;
  if (returns && leftAt) return leftAt;
  if (link.draft) return 'write';
  return isFirstVisit(visit) ? 'stage' : 'bench';
}

/** A theme is how to look at it, and not what at. */
function asksNothing({ theme, paused, ...asked }: LinkRequest): boolean {
  return !paused && Object.values(asked).every((part) => part === null);
}
