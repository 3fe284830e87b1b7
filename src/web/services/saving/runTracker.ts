import { isExercise, isOwnRun, isPuzzle } from '#engine/scenario/runKinds';
import type { LinkError } from '#engine/scenario/sharing/link/codec';
import { isNewRun } from '#engine/session/state/isNewRun';
import { isJsonEqual } from '#lib/json';
import { isSandboxView } from '../layout.ts';
import type { PageStores } from '../url/place.ts';
import type { Version } from './runStorage.ts';
import type { DraftFile, RunKind } from './savedRun.ts';
import type { SavingEnvironment } from './savingEnvironment.ts';

/** How many earlier runs Undo can return to, after other runs have been opened in their place. */
const MAX_REPLACED = 10;

const SEPARATE_DRAFT =
  'Undone in a separate draft. The draft that was written in another tab is unchanged.';

/**
 * The page's bookkeeping for one run: its storage id, its unsaved changes and the runs that it
 * replaced. Each run gets one when it is opened.
 */
export interface TrackedRun extends Version {
  kind: RunKind;
  /**
   * What has changed since the run was last stored: nothing (`none`), or something that the user
   * has just done (`acted`). Otherwise the change is `pending`, because it comes from *Keep sending*
   * or because local storage has refused it.
   */
  change: 'none' | 'pending' | 'acted';
  /**
   * The runs that were open before this one, oldest first. Undo returns to them once this run's own
   * undo history is empty.
   */
  replaces: readonly TrackedRun[];

  /**
   * If the run is a lesson draft, this is its generated file, with the values of `getLessonInputs`
   * from which the file was generated.
   */
  file?: { readonly inputs: readonly unknown[]; readonly content: DraftFile };
  /**
   * Set if this run plays a draft's file in the presentation, and identifies that draft. Such a run
   * has no saved record of its own.
   */
  presents?: Version | undefined;
  /** Whether this run counts as the user's sandbox run, even while another screen is shown. */
  isAdopted?: boolean;
  /**
   * Whether only part of the stored run has been replayed. Such a run must not be saved over the
   * stored one.
   */
  isPartial?: boolean;
  /** Why the run cannot be encoded for saving, if it cannot. */
  failure?: LinkError | undefined;
  /**
   * Reopens the run from memory after another run has replaced it, so that it need not be replayed.
   */
  reopen?: (() => void) | undefined;
}

/**
 * Keeps track of the open run's storage id and status, and of the earlier runs that Undo can return
 * to.
 */
export interface RunTracker {
  getOpen(): TrackedRun;
  create(known?: Partial<TrackedRun>): TrackedRun;
  /**
   * Creates a `TrackedRun` for each of these ids that is stored in this tab or in local storage.
   */
  findSaved(ids: readonly string[]): readonly TrackedRun[];
  /**
   * Calls `change`, which opens a run, and makes `run` the `TrackedRun` of the newly opened run.
   * `run` may be the `TrackedRun` that is already current.
   */
  enter<T>(run: TrackedRun, change: () => T): T;
  /**
   * Returns the tracked run with this id and revision if it is open or can be reopened from memory.
   */
  findKept(version: Version): TrackedRun | undefined;
  /**
   * Detaches a replaced run from its saved record by giving it a new id. Its copy stays in this
   * tab, so Undo still leads to it.
   */
  detach(run: TrackedRun): void;
  isDraft(): boolean;

  /**
   * Whether the open run is the user's sandbox run, which the header's *Sandbox* tab leads to. That
   * can be so even while another screen is shown.
   */
  isSandboxRun(): boolean;
  /** Whether the open run has no user action on any branch. */
  isBlank(): boolean;
  /**
   * Makes the open run count as the user's sandbox run. That normally happens when the user leaves
   * the sandbox while the run is open.
   */
  adopt(): void;
  /** Returns the earlier runs that Undo can return to, leaving out those that have been deleted. */
  listReplaced(): readonly TrackedRun[];
  setReplaced(runs: readonly TrackedRun[]): void;
  isDeleted(run: Version): boolean;
  /**
   * The ids of the runs that the user has deleted in this page, whether or not they had been
   * stored.
   */
  readonly deletedIds: Set<string>;
}

/**
 * Creates the tracker of the open run and of the runs that it replaced.
 * @param saveLeft called to store the open run just before another one replaces it. `isKept` is
 *   true if Undo will be able to return to it.
 */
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
    ownSteps: 'all',
    replaces: [],
    ...known,
  });
  /**
   * The placeholder run with which the page starts, until the run that its URL names has been
   * opened.
   */
  const standIn = create();
  const deletedIds = new Set<string>();
  let open = standIn;
  let entering: TrackedRun | null = null;

  const isDeleted = ({ id, revision }: Version): boolean =>
    deletedIds.has(id) || (revision !== null && !storage.has(id) && !storage.getOwn(id)?.conflict);
  const listReplaced = (): readonly TrackedRun[] => open.replaces.filter((run) => !isDeleted(run));
  const isDraft = (): boolean => open.kind === 'draft';
  const hasActions = (): boolean => record.getCurrentRun().path.deviations.length > 0;

  function isBlank(): boolean {
    const state = store.getState();
    return (
      state.undoable === 0 && state.branches.length === 1 && (!hasActions() || isNewRun(state))
    );
  }

  const hasOnlyTypedLog = (): boolean =>
    store.getState().scenario.playback?.typedLog !== undefined &&
    session.getHistory().steps.redo.every(({ kind }) => kind === 'return');

  /**
   * Whether the open run counts as the user's own. A puzzle does not, and neither does a lesson
   * that was only viewed in the sandbox.
   */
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
    Object.assign(run, { id: newId(), revision: null, ownSteps: 'all' });
    if (isOwnCopy) storage.putInTab(run.id, { ...copy, revision: null });
  }

  /**
   * Frees a run's id for the version that the user is opening. This tab's other versions of that
   * run get new ids, so that Undo can return to them and a held one stays.
   */
  function makeRoomFor({ id, revision }: Version, replaced: readonly TrackedRun[]): void {
    const others = replaced.filter((run) => run.id === id && run.revision !== revision);
    const own = storage.getOwn(id);
    if (!own?.conflict || own.revision === revision) {
      others.forEach(detach);
      return;
    }
    const heldId = newId();
    storage.putInTab(heldId, own);
    storage.removeCopy(id);
    for (const run of others) run.id = heldId;
  }

  /** Gives the open run a new id, so that its record stays as it is. */
  function continueSeparately(): void {
    // The record has no use for a refused version of which the user has undone every step.
    if (!open.isPartial) storage.removeCopy(open.id);
    Object.assign(open, { id: newId(), revision: null, ownSteps: 'all', isPartial: false });
  }

  /**
   * Counts the undo steps that were made in this tab. If Undo goes beyond them, the run continues
   * separately, because the tab that made the step may be asleep or closed.
   */
  function countOwnSteps(): void {
    if (open.ownSteps === 'all') return;
    open.ownSteps = (open.ownSteps ?? 0) + session.getHistory().getLastMove();
    if (open.ownSteps >= 0) return;
    continueSeparately();
    if (isDraft()) queueMicrotask(() => session.notices.showToast(SEPARATE_DRAFT));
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
    // A presented draft's run is restarted to show its solution or to undo a change, and still
    // presents that draft.
    const presents = scenario === store.getState().scenario ? left.presents : undefined;
    const isNew = entering === null;
    const next = entering ?? create({ presents });
    entering = null;
    const isStartedAgain =
      isBlank() && !isDraft() && isJsonEqual(scenario, store.getState().scenario);
    const isNothing = isStartedAgain || (left === standIn && isBlank()) || deletedIds.has(left.id);
    const isKept = left !== next && isSandboxRun() && !isNothing;
    saveLeft(isKept);
    if (left === next) return;
    // A typed log that is begun again before any action keeps its record, so it is listed once.
    // The record of a partly replayed run may have branches that are not loaded yet.
    if (isNew && isStartedAgain && !left.isPartial && !isDeleted(left) && hasOnlyTypedLog())
      Object.assign(next, { id: left.id, revision: left.revision, ownSteps: left.ownSteps });
    const [reopen, ui] = [session.keepRun(), exercise.ui.getState()];
    const isInStorage = left.revision !== null && (left.isPartial || session.isPartlyLoaded());
    left.reopen = isInStorage
      ? undefined
      : () => {
          enter(left, reopen);
          exercise.ui.setState(ui);
        };
    const replaced = [...left.replaces, ...(isKept ? [left] : [])];
    makeRoomFor(next.presents ?? next, replaced);
    left.replaces = [];
    open = next;
    setReplaced([...next.replaces, ...replaced]);
  });
  session.onChange(() => {
    // The user has acted in a partly replayed run, so it becomes a separate run with a new id.
    if (open.isPartial) continueSeparately();
    countOwnSteps();
    deletedIds.delete(open.id);
    open.change = 'acted';
    if (open.presents) return;
    if (session.getHistory().steps.undo.at(-1)?.kind === 'edit') open.kind = 'draft';
    const isMove =
      isExercise(store.getState().scenario) && session.branches.getBegunBy() === 'student';
    if (isMove && open.kind === 'run') open.kind = 'attempt';
  });
  store.subscribe(({ keepsSending, length }, before) => {
    if (keepsSending && length > before.length && open.change === 'none') open.change = 'pending';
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
        return saved ? [create({ id, revision: saved.revision, ownSteps: saved.ownSteps })] : [];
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
