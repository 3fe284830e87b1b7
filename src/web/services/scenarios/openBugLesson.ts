import { getExperimentPicture } from '#engine/narration/facts/focus/experimentPicture';
import type { PageSession } from '../pageSession.ts';

/** A lesson on competing ballots opens in Ballots, since the messages that its script never delivers would cross all the arrows. */
export async function openBugLesson(session: PageSession, id: string): Promise<void> {
  await session.scenarios.openById(id);
  const { scenario, scenarioId } = session.store.getState();
  const hasContest = scenarioId === id && getExperimentPicture(scenario) === 'ballots';
  if (hasContest) session.choosePicture('ballots');
}
