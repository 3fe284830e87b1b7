import { inheritValueStyles } from '#engine/narration/facts/valueBadges';
import { MAX_CLERKS } from '#engine/scenario/format/limits';
import type { Session } from '#engine/session/session';
import { getDrawing } from '#engine/session/state/lookBack';
import type { PageSession } from '../../services/pageSession';

/**
 * A cluster's clients are fixed when its run begins. So this replays every branch on a
 * cluster with one more, which has been idle so far.
 */
export async function addClient(
  session: Session & Partial<Pick<PageSession, 'drafts'>>,
): Promise<void> {
  const { scenario, eventIndex, selection, speed, work, captionTopic } = session.store.getState();
  const drawing = getDrawing(session.store.getState());
  const clerks = scenario.cluster.clerks + 1;
  if (work) return;
  if (clerks > MAX_CLERKS)
    return session.notices.showToast(`A cluster has at most ${MAX_CLERKS} clients.`);
  const { run, path } = session.record.getCurrentRun();
  const larger = { ...scenario, cluster: { ...scenario.cluster, clerks } };
  const resume = session.playback.suspend();
  // Undo leads to the smaller cluster, which keeps the history before that.
  const branches = { ...session.branches.copy(), earlierRuns: [] };
  const keepEdits = session.drafts?.carryEdits();
  const replay = session.openRunPath(larger, null, path, eventIndex, selection, branches);
  inheritValueStyles(session.record.getCurrentRun().run, run);
  const stopped = await replay;
  if (session.store.getState().scenario !== larger) return;
  session.playback.setSpeed(speed);
  session.showDrawing(drawing);
  if (stopped !== null)
    return session.notices.report({
      title: 'The run could not be fully replayed with another client',
      reason: `${stopped}. Undo brings back the whole run.`,
    });
  keepEdits?.();
  if (captionTopic === 'newRun') session.store.setState({ captionTopic });
  resume();
}
