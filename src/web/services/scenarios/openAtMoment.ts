import type { Scenario } from '#engine/scenario/format/index';
import { isAuthored } from '#engine/scenario/runKinds';
import { resumeNetworkRun } from '#engine/scenario/savedNetworkRun';
import type { Session } from '#engine/session/session';

/**
 * Opens a scenario from a file. If the file records the event at which its run was saved, the
 * cursor moves to that event.
 */
export async function openAtMoment(session: Session, scenario: Scenario): Promise<void> {
  const openAt = isAuthored(scenario) ? undefined : scenario.playback?.openAt;
  if (!openAt || resumeNetworkRun(scenario)) {
    session.open(scenario, null);
    if (openAt) session.playback.seek(openAt.event);
    showAsSaved(session, scenario);
    return;
  }
  const path = { deviations: [], length: openAt.of };
  const reason = await session.openRunPath(scenario, null, path, openAt.event, null);
  if (reason)
    session.notices.report({ title: 'The run in this file could not be fully replayed', reason });
  else if (session.store.getState().scenario === scenario) showAsSaved(session, scenario);
}

/**
 * Restores the view and the caption that were shown when a run was saved to a file, as a link to
 * the same moment would.
 */
function showAsSaved({ showDrawing, playback }: Session, scenario: Scenario): void {
  if (isAuthored(scenario) || !scenario.playback?.openAt) return;
  const { picture = null, axis = null, hand } = scenario.playback.openAt;
  playback.showPhaseCaption();
  showDrawing({ picture, axis, hand, round: null });
}
