import { getExperimentPicture } from '#engine/narration/facts/focus/experimentPicture';
import type { PageSession } from '../pageSession.ts';

/**
 * Opens the scenario that demonstrates a bug. If it is about competing ballots, it switches to the
 * *Ballots* view, because in the *Messages* view the messages that its script never delivers would
 * cross all the other arrows.
 */
export async function openBugLesson(session: PageSession, id: string): Promise<void> {
  await session.scenarios.openById(id);
  const { scenario, scenarioId } = session.store.getState();
  const hasContest = scenarioId === id && getExperimentPicture(scenario) === 'ballots';
  if (hasContest) session.suggestPicture('ballots');
}
