import type { Problem } from '#engine/session/state/state';
import type { PageSession } from '../../../services/pageSession.ts';

/**
 * Reports a problem with an imported file, and withdraws it when the user leaves the screen or
 * closes the imported files. Anywhere else, it would seem to be about the simulated run.
 */
export function reportUntilLeft(
  {
    store,
    notices,
    layout,
    imported,
  }: Pick<PageSession, 'store' | 'notices' | 'layout' | 'imported'>,
  problem: Problem,
): void {
  notices.report(problem);
  const subscriptions = [
    layout.subscribe(({ view }, before) => view !== before.view && notices.report(null)),
    imported.subscribe((content) => content === null && notices.report(null)),
    store.subscribe((state) => {
      if (state.problem !== problem) for (const unsubscribe of subscriptions) unsubscribe();
    }),
  ];
}
