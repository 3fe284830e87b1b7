import { isPuzzle } from '#engine/scenario/runKinds';
import type { UserActions } from '#engine/session/playback/userActions';
import type { SandboxRuns } from './saving/sandboxRuns';
import type { Enter } from './url/openPlace';
import type { PageStores } from './url/place';

interface UndoneStep {
  /** See `getPoint`. Redo applies only there, so whatever else the user does ends it. */
  readonly point: readonly unknown[];
  redo(): unknown;
}

/**
 * The page's one Undo and Redo. Undo takes back an edit of the lesson or an action, whichever was
 * later, and after those it brings back the run that the open one replaced.
 */
export function createUndoHistory(
  { session, layout, drafts }: PageStores,
  actions: Pick<UserActions, 'undo' | 'redo'>,
  runs: SandboxRuns,
  visit: Enter,
): Pick<UserActions, 'undo' | 'redo'> {
  const { store, notices } = session;
  const { history: edits } = drafts;
  let undone: readonly UndoneStep[] = [];

  function getPoint(): readonly unknown[] {
    const { scenario, undoable } = store.getState();
    return [scenario, undoable, edits.count()];
  }

  const canRedo = (): boolean => getPoint().every((part, i) => part === undone.at(-1)?.point[i]);

  function canUndo(): boolean {
    const { scenario, undoable, hasReplacedRun, player } = store.getState();
    // Undo stops at the start of a puzzle, so that one press too many does not leave it.
    const canRestore = hasReplacedRun && !isPuzzle(scenario) && player !== 'loading';
    return undoable > 0 || edits.count() > 0 || canRestore;
  }

  function publish(): void {
    const [now, before] = [{ canUndo: canUndo(), canRedo: canRedo() }, layout.getState()];
    if (now.canUndo !== before.canUndo || now.canRedo !== before.canRedo) layout.setState(now);
  }

  async function restoreRun(remember: (redo: UndoneStep['redo']) => void): Promise<void> {
    const run = runs.keepOpenRun();
    if (!(await runs.restore(layout.getState().view, visit)))
      return notices.showToast('Your previous run is no longer in this browser.');
    notices.showToast('Your previous run is back.');
    remember(() => runs.show(run, layout.getState().view, visit));
  }

  store.subscribe(publish);
  edits.onChange(publish);

  return {
    undo() {
      if (!canUndo()) return;
      const earlier = canRedo() ? undone : [];
      function remember(redo: UndoneStep['redo']): void {
        undone = [...earlier, { point: getPoint(), redo }];
        publish();
      }
      const redoEdit = edits.undo();
      if (redoEdit) return remember(redoEdit);
      if (store.getState().undoable === 0) return void restoreRun(remember);
      actions.undo();
      remember(actions.redo);
    },
    redo() {
      if (!canRedo()) return;
      const step = undone.at(-1);
      undone = undone.slice(0, -1);
      step?.redo();
      publish();
    },
  };
}
