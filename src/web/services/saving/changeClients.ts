import type { CopiedBranches } from '#engine/history/branchManager';
import { inheritValueStyles } from '#engine/narration/facts/valueBadges';
import type { Session } from '#engine/session/session';
import { getDrawing } from '#engine/session/state/lookBack';
import type { PageSession } from '../pageSession.ts';
import { encodeEdits, loadStoredEdits } from './storedEdits.ts';

export type ClientsSession = Session & Partial<Pick<PageSession, 'continueRun'>>;

/**
 * Changes the number of clients in the open run. The clients are fixed when a run begins, so this
 * replays every branch on a new cluster. The result continues the same saved run and keeps the
 * lesson edits.
 * @returns whether the run was replaced
 */
export async function replayWithClients(
  session: ClientsSession,
  clerks: number,
  branches: CopiedBranches,
  eventIndex: number,
): Promise<boolean> {
  const { store, record, playback, exercise } = session;
  const { continueRun = (change) => change() } = session;
  const { scenario, selection, speed, captionTopic } = store.getState();
  const [drawing, ui] = [getDrawing(store.getState()), exercise.ui.getState()];
  const { run, path: shown } = record.getCurrentRun();
  const path = branches.tree.entries.find(({ id }) => id === branches.tree.current)?.path ?? shown;
  const resume = playback.suspend();
  const [edits, kept] = [encodeEdits(session), session.keepRun()];
  const changed = { ...scenario, cluster: { ...scenario.cluster, clerks } };
  const replay = continueRun(() =>
    session.openRunPath(changed, null, path, eventIndex, selection, branches),
  );
  inheritValueStyles(record.getCurrentRun().run, run);
  const stopped = await replay;
  if (store.getState().scenario !== changed) return false;
  if (stopped !== null) {
    continueRun(kept);
    exercise.ui.setState(ui);
    const title = 'The run could not be replayed with another number of clients';
    session.notices.report({ title, reason: stopped });
    return false;
  }
  playback.setSpeed(speed);
  session.showDrawing(drawing);
  exercise.ui.setState(ui);
  // The history has gained or lost the step that changed the clients.
  const shift = Math.sign(clerks - scenario.cluster.clerks);
  const steps = edits?.steps.map((step) => ({ ...step, actionsSince: step.actionsSince + shift }));
  if (edits && steps) loadStoredEdits(session, { ...edits, steps });
  session.getHistory().noteChange(shift > 0 ? 1 : -1);
  if (captionTopic === 'newRun') store.setState({ captionTopic });
  if (shift > 0) resume();
  return true;
}
