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
    return;
  }
  const path = { deviations: [], length: openAt.of };
  const reason = await session.openRunPath(scenario, null, path, openAt.event, null);
  if (reason)
    session.notices.report({ title: 'The run in this file could not be fully replayed', reason });
}
