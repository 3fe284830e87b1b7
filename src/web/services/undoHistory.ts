import { addsClient, type CopiedAction, type Direction } from '#engine/history/undoHistory';
import { isPuzzle } from '#engine/scenario/runKinds';
import type { UserActions } from '#engine/session/playback/userActions';
import { isPresentedAsOwn } from '#engine/session/state/byHand';
import type { PageView } from './layout.ts';
import { type ClientsSession, replayWithClients } from './saving/changeClients.ts';
import type { RunSwitch } from './saving/switchRun.ts';
import type { PageStores } from './url/place.ts';

/**
 * Creates the page's Undo and Redo actions. Undo first steps through the open run's undo history,
 * and then brings back the run that was open before it.
 */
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
      isPuzzle(scenario) ||
      (layout.getState().view === 'stage' && !isPresentedAsOwn(store.getState()));
    const canRestore = hasReplacedRun && !stopsAtStart && player !== 'loading';
    return { canUndo: undo.length > 0 || canRestore, canRedo: redo.length > 0 };
  }

  function publish(): void {
    const [now, before] = [getAbilities(), layout.getState()];
    if (now.canUndo !== before.canUndo || now.canRedo !== before.canRedo) layout.setState(now);
  }

  /**
   * After Undo has returned to an earlier run, adds a redo step that reopens the run that was left.
   * It goes on top of this run's existing redo steps.
   */
  function offerRedo(reopen: () => void): void {
    const { steps } = getHistory();
    steps.redo = [
      ...steps.redo.filter(({ kind }) => kind !== 'return'),
      { kind: 'return', reopen },
    ];
    publish();
  }

  /**
   * Undoes or redoes the addition of a client, by replaying the run with the other number of
   * clients. `step` must be the top of the undo or redo stack.
   */
  async function turnClient(
    direction: Direction,
    step: CopiedAction & { clerks: number },
  ): Promise<void> {
    const { scenario, eventIndex, visitOrigin } = store.getState();
    const { tree, actions, undone } = session.branches.copy();
    const visitFrom = visitOrigin?.eventIndex ?? null;
    const inverse = { ...step, tree, eventIndex, visitFrom, clerks: scenario.cluster.clerks };
    const steps =
      direction === 'undo'
        ? { actions: actions.slice(0, -1), undone: [...undone, inverse] }
        : { actions: [...actions, inverse], undone: undone.slice(0, -1) };
    const branches = { tree: step.tree, ...steps };
    if (!(await replayWithClients(session, step.clerks, branches, step.eventIndex))) return;
    if (step.visitFrom !== null) session.visits.resume(step.visitFrom);
    notices.showToast(`${direction === 'undo' ? 'Undone' : 'Redone'}: Added a client.`);
  }

  async function restoreRun(): Promise<void> {
    const left = tracker.getOpen();
    // A draft with only a title moves back with the user, unless the earlier run is a draft itself.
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
      if (addsClient(step)) void turnClient('undo', step);
      else if (step) actions.undo();
      else if (getAbilities().canUndo) void restoreRun();
    },
    redo() {
      const step = getHistory().steps.redo.at(-1);
      if (addsClient(step)) void turnClient('redo', step);
      else actions.redo();
      publish();
    },
  };
}
