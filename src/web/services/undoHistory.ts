import { addsClient, type CopiedAction } from '#engine/history/undoHistory';
import { isOwnRun, isPuzzle } from '#engine/scenario/runKinds';
import type { UserActions } from '#engine/session/playback/userActions';
import type { PageView } from './layout';
import { type ClientsSession, replayWithClients } from './saving/changeClients';
import type { RunSwitch } from './saving/switchRun';
import type { PageStores } from './url/place';

/** The page's Undo and Redo. They follow the open run's history, and then bring back the run that it replaced. */
export function createPageUndo(
  { layout, tracker, drafts }: PageStores,
  session: ClientsSession,
  actions: Pick<UserActions, 'undo' | 'redo'>,
  { show, restore }: RunSwitch,
): Pick<UserActions, 'undo' | 'redo'> {
  const { store, notices, getHistory } = session;

  function getAbilities(): { canUndo: boolean; canRedo: boolean } {
    const { scenario, hasReplacedRun, player } = store.getState();
    const { undo, redo } = getHistory().steps;
    // Undo stops at the start of a puzzle or a presented lesson, so that one press too many does not leave it.
    const stopsAtStart =
      isPuzzle(scenario) || (layout.getState().view === 'stage' && !isOwnRun(scenario));
    const canRestore = hasReplacedRun && !stopsAtStart && player !== 'loading';
    return { canUndo: undo.length > 0 || canRestore, canRedo: redo.length > 0 };
  }

  function publish(): void {
    const [now, before] = [getAbilities(), layout.getState()];
    if (now.canUndo !== before.canUndo || now.canRedo !== before.canRedo) layout.setState(now);
  }

  function offerRedo(reopen: () => void): void {
    getHistory().steps.redo = [{ kind: 'return', reopen }];
    publish();
  }

  async function removeClient(step: CopiedAction & { clerks: number }): Promise<void> {
    const branches = { tree: step.tree, actions: session.branches.copy().actions.slice(0, -1) };
    const bringBack = await replayWithClients(session, step.clerks, branches, step.eventIndex);
    if (!bringBack) return;
    if (step.visitFrom !== null) session.visits.resume(step.visitFrom);
    notices.showToast('Undone: Added a client.');
    offerRedo(() => {
      bringBack();
      getHistory().noteChange();
    });
  }

  async function restoreRun(): Promise<void> {
    const left = tracker.getOpen();
    // A draft that has moved to a new run goes back, but not to a run that is a draft itself.
    const moves = drafts.isOnlyHeading() && !drafts.find(tracker.listReplaced().at(-1)?.id ?? '');
    const switchRun = (change: (view: PageView) => unknown): unknown =>
      moves
        ? drafts.withHeading(() => change(layout.getState().view))
        : change(layout.getState().view);
    await switchRun(restore);
    if (tracker.getOpen() === left)
      return notices.showToast('Your previous run is no longer in this browser.');
    notices.showToast('Your previous run is back.');
    offerRedo(() => switchRun((view) => show(left, view)));
  }

  store.subscribe(publish);
  session.draft.subscribe(publish);
  layout.subscribe(({ view }, before) => view !== before.view && publish());

  return {
    undo() {
      const step = getHistory().steps.undo.at(-1);
      if (addsClient(step)) void removeClient(step);
      else if (step) actions.undo();
      else if (getAbilities().canUndo) void restoreRun();
    },
    redo() {
      actions.redo();
      publish();
    },
  };
}
