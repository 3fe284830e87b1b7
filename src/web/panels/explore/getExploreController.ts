import { findBug } from '#engine/scenario/bugCatalogue';
import { getBugLessonId } from '#engine/scenario/bugLesson';
import type { PageSession } from '../../services/pageSession';
import { createExploreController, type ExploreController } from './exploreController';
import { createPairedExplorer } from './pairedExplorer';

const controllers = new WeakMap<PageSession, ExploreController>();

/** Creates the session's controller on first use, since lessons do not need it. */
export function getExploreController(session: PageSession): ExploreController {
  const known = controllers.get(session);
  if (known) return known;
  const { scenarios } = session;
  const explorer = createPairedExplorer(session.explorer, session.walker);
  const controller = createExploreController(session, explorer, {
    hasLesson: (protocol, rule) =>
      findBug(protocol, rule)?.breaks != null &&
      scenarios.catalogue.some((entry) => entry.id === getBugLessonId(protocol, rule)),
    open: (protocol, rule) => scenarios.openById(getBugLessonId(protocol, rule)),
  });
  controllers.set(session, controller);
  return controller;
}
