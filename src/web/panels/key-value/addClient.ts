import { inheritValueStyles } from '#engine/narration/facts/valueBadges';
import { MAX_CLERKS } from '#engine/scenario/format/limits';
import type { Session } from '#engine/session/session';
import { getDrawing } from '#engine/session/state/lookBack';

/**
 * A cluster's clients are fixed when its run begins. So this replays every branch on a
 * cluster with one more, which has been idle so far.
 */
export async function addClient(session: Session): Promise<void> {
  const { scenario, eventIndex, selection, speed, work, captionTopic } = session.store.getState();
  const drawing = getDrawing(session.store.getState());
  const clerks = scenario.cluster.clerks + 1;
  if (work) return;
  if (clerks > MAX_CLERKS)
    return session.notices.showToast(`A cluster has at most ${MAX_CLERKS} clients.`);
  const { run, path } = session.record.getCurrentRun();
  const larger = { ...scenario, cluster: { ...scenario.cluster, clerks } };
  const resume = session.playback.suspend();
  const branches = session.branches.copy();
  const replay = session.openRunPath(larger, null, path, eventIndex, selection);
  inheritValueStyles(session.record.getCurrentRun().run, run);
  const stopped = await replay;
  if (session.store.getState().scenario !== larger) return;
  const isComplete = stopped === null && session.branches.adopt(branches);
  session.playback.setSpeed(speed);
  session.showDrawing(drawing);
  if (!isComplete)
    return session.notices.report({
      title: 'The run could not be fully replayed with another client',
      reason: `${stopped ?? 'Another branch ends early'}. Undo brings back the whole run.`,
    });
  if (captionTopic === 'newRun') session.store.setState({ captionTopic });
  resume();
}
