import { isExercise, isOwnRun, isPuzzle } from '#engine/scenario/runKinds';
import type { LinkError } from '#engine/scenario/sharing/link/codec';
import { isNewRun } from '#engine/session/state/isNewRun';
import { isJsonEqual } from '#lib/json';
import { isSandboxView } from '../layout.ts';
import type { PageStores } from '../url/place.ts';
import type { Version } from './runStorage.ts';
import type { DraftFile, RunKind } from './savedRun.ts';
import type { SavingEnvironment } from './savingEnvironment.ts';

/** How many replaced runs Undo can bring back. */
const MAX_REPLACED = 10;

/** What the page knows of a run beside its events. Each run gets one when it is opened, and is stored under its id. */
export interface TrackedRun extends Version {
  kind: RunKind;
  /** What is not stored yet: something that the user did, or requests of Keep sending. */
  change: 'none' | 'sent' | 'acted';
  /** What Undo brings back when the run's history is used up, oldest first. */
  replaces: readonly TrackedRun[];

  /** The draft's file, and what `getLessonInputs` was when it was recorded. */
  file?: { readonly inputs: readonly unknown[]; readonly content: DraftFile };
  /** The run was made from this draft for the presentation, and has no record of its own. */
  presents?: Version | undefined;
  /** It is the sandbox's run, although another screen is shown. */
  isAdopted?: boolean;
  /** Not all that is stored has been replayed, so it must not be saved in that one's place. */
  isPartial?: boolean;
  /** Why the run cannot be written as a record. */
  failure?: LinkError | undefined;
  /** Once it has been replaced, this spares its replay. */
  reopen?: (() => void) | undefined;
}

/** Follows the open run, and those that it has replaced. */
export interface RunTracker {
  getOpen(): TrackedRun;
  create(known?: Partial<TrackedRun>): TrackedRun;
  /** Tracks the runs with these ids, as far as this tab or the device has them. */
  findSaved(ids: readonly string[]): readonly TrackedRun[];
  /** Runs a change that replaces the run. The new one continues this tracked run, which may be the open one. */
  enter<T>(run: TrackedRun, change: () => T): T;
  /** The run in this version, if it is in memory. */
  findKept(version: Version): TrackedRun | undefined;
  /** Gives a replaced run a new id and no record. Its copy stays in the tab, so Undo still leads to it. */
  detach(run: TrackedRun): void;
  isDraft(): boolean;

  /** The Sandbox tab leads to the open run, even if another screen is shown. */
  isSandboxRun(): boolean;
  /** The open run has no action on any branch. */
  isBlank(): boolean;
  /** Counts the open run as the sandbox's, although the user has not left the sandbox with it. */
  adopt(): void;
  /** Without those that have been deleted. */
  listReplaced(): readonly TrackedRun[];
  setReplaced(runs: readonly TrackedRun[]): void;
  isDeleted(run: Version): boolean;
  /** What the user has deleted in this page, stored or not. */
  readonly deletedIds: Set<string>;
}

/** @param saveLeft stores the open run, which is about to be replaced; `isKept` if Undo will lead to it */
export function createRunTracker(
  { session, layout, order }: Pick<PageStores, 'session' | 'layout' | 'order'>,
  { storage, newId }: SavingEnvironment,
  saveLeft: (isKept: boolean) => void,
): RunTracker {
  const { store, record, exercise } = session;
  const create: RunTracker['create'] = (known) => ({
    id: newId(),
    revision: null,
    kind: 'run',
    change: 'none',
    replaces: [],
    ...known,
  });
  /** The page's first run only stands in for the one that its address opens. */
  const standIn = create();
  const deletedIds = new Set<string>();
  let open = standIn;
  let entering: TrackedRun | null = null;

  const isDeleted = ({ id, revision }: Version): boolean =>
    deletedIds.has(id) || (revision !== null && !storage.has(id));
  const listReplaced = (): readonly TrackedRun[] => open.replaces.filter((run) => !isDeleted(run));
  const isDraft = (): boolean => open.kind === 'draft';
  const hasActions = (): boolean => record.getCurrentRun().path.deviations.length > 0;

  function isBlank(): boolean {
    const state = store.getState();
    return (
      state.undoable === 0 && state.branches.length === 1 && (!hasActions() || isNewRun(state))
    );
  }

  /** A puzzle is not the user's, nor is a lesson that was only looked at in the sandbox. */
  function isUsers(): boolean {
    const { scenario, undoable } = store.getState();
    if (open.presents || (isPuzzle(scenario) && !isDraft())) return false;
    return undoable > 0 || hasActions() || isDraft() || scenario.playback?.step !== 'beats';
  }

  function isSandboxRun(): boolean {
    if (isSandboxView(layout.getState().view)) return isUsers();
    const { scenario, undoable } = store.getState();
    // A lecturer can begin a run, or an experiment, without leaving the presentation.
    const isMadeInPresent = isOwnRun(scenario) && undoable > 0 && !order.getState();
    return open.isAdopted === true || (isMadeInPresent && isUsers());
  }

  function adopt(): void {
    if (isUsers()) open.isAdopted = true;
  }

  function setReplaced(runs: readonly TrackedRun[]): void {
    const isLast = ({ id }: TrackedRun, i: number) =>
      runs.findLastIndex((one) => one.id === id) === i;
    open.replaces = runs
      .filter((one, i) => one.id !== open.id && isLast(one, i))
      .slice(-MAX_REPLACED);
    // The tab's state holds an open run that has no record.
    const ids = [open.revision === null ? open.presents : open, ...listReplaced()].map(
      (run) => run?.id,
    );
    // The copy that a reload is to show must stay until the page has opened it.
    if (open !== standIn) storage.keepCopies(ids);
    store.setState({ hasReplacedRun: listReplaced().length > 0 });
  }

  function detach(run: TrackedRun): void {
    const copy = storage.getOwn(run.id);
    const isOwnCopy = copy?.revision === run.revision;
    Object.assign(run, { id: newId(), revision: null });
    if (isOwnCopy) storage.putInTab(run.id, { ...copy, revision: null });
  }

  function enter<T>(run: TrackedRun, change: () => T): T {
    entering = run;
    try {
      return change();
    } finally {
      entering = null;
    }
  }

  session.onReplace((scenario) => {
    const left = open;
    // A presented draft's run begins anew for its solution, or to take back a what-if.
    const presents = scenario === store.getState().scenario ? left.presents : undefined;
    const next = entering ?? create({ presents });
    entering = null;
    const isStartedAgain =
      isBlank() && !isDraft() && isJsonEqual(scenario, store.getState().scenario);
    const isNothing = isStartedAgain || (left === standIn && isBlank()) || deletedIds.has(left.id);
    const isKept = left !== next && isSandboxRun() && !isNothing;
    saveLeft(isKept);
    if (left === next) return;
    const [reopen, ui] = [session.keepRun(), exercise.ui.getState()];
    const isInStorage = left.revision !== null && (left.isPartial || session.isPartlyLoaded());
    left.reopen = isInStorage
      ? undefined
      : () => {
          enter(left, reopen);
          exercise.ui.setState(ui);
        };
    const replaced = [...left.replaces, ...(isKept ? [left] : [])];
    // The user has opened the version that another tab went on with, and Undo returns to this tab's.
    const { id, revision } = next.presents ?? next;
    for (const run of replaced) if (run.id === id && run.revision !== revision) detach(run);
    left.replaces = [];
    open = next;
    setReplaced([...next.replaces, ...replaced]);
  });
  session.onChange(() => {
    // The user has made a run of their own of the part that was replayed.
    if (open.isPartial) Object.assign(open, { id: newId(), revision: null, isPartial: false });
    deletedIds.delete(open.id);
    open.change = 'acted';
    if (open.presents) return;
    if (session.getHistory().steps.undo.at(-1)?.kind === 'edit') open.kind = 'draft';
    const isMove =
      isExercise(store.getState().scenario) && session.branches.getBegunBy() === 'student';
    if (isMove && open.kind === 'run') open.kind = 'attempt';
  });
  store.subscribe(({ keepsSending, length }, before) => {
    if (keepsSending && length > before.length && open.change === 'none') open.change = 'sent';
  });
  layout.subscribe(({ view }, before) => {
    if (isSandboxView(before.view) && !isSandboxView(view)) adopt();
  });

  return {
    getOpen: () => open,
    create,
    enter,
    findSaved: (ids) =>
      ids.flatMap((id) => {
        const saved = storage.getOwn(id);
        return saved ? [create({ id, revision: saved.revision })] : [];
      }),
    findKept: ({ id, revision }) =>
      [open, ...listReplaced().filter(({ reopen }) => reopen)].find(
        (run) => run.id === id && run.revision === revision,
      ),
    detach,
    isDraft,
    isSandboxRun,
    isBlank,
    adopt,
    listReplaced,
    setReplaced,
    isDeleted,
    deletedIds,
  };
}
