import type { PageSession } from '../../services/pageSession';
import { createExploreController, type ExploreController } from './exploreController';
import { createPairedExplorer } from './pairedExplorer';

const controllers = new WeakMap<PageSession, ExploreController>();

/** Creates the session's controller on first use, since lessons do not need it. */
export function getExploreController(session: PageSession): ExploreController {
  const known = controllers.get(session);
  if (known) return known;
  const explorer = createPairedExplorer(session.explorer, session.walker);
  const controller = createExploreController(session, explorer);
  controllers.set(session, controller);
  return controller;
}
