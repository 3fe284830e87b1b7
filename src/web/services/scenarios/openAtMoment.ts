import type { Scenario } from '#engine/scenario/format/index';
import { isAuthored } from '#engine/scenario/runKinds';
import { resumeNetworkRun } from '#engine/scenario/savedNetworkRun';
import type { Session } from '#engine/session/session';

/** Opens a file's scenario, at the moment at which its run was saved if it names one. */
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

/** The picture and the caption are those that a link to the same moment shows. */
function showAsSaved({ showDrawing, playback }: Session, scenario: Scenario): void {
  if (isAuthored(scenario) || !scenario.playback?.openAt) return;
  const { picture = null, axis = null } = scenario.playback.openAt;
  playback.showPhaseCaption();
  showDrawing({ picture, axis, round: null });
}
