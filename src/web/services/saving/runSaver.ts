import { createStore, type StoreApi } from 'zustand/vanilla';
import { isExercise, isOwnRun } from '#engine/scenario/runKinds';
import { digestRun } from '#engine/scenario/sharing/digests';
import type { EncodedLink } from '#engine/scenario/sharing/link/codec';
import { getDrawing } from '#engine/session/state/lookBack';
import type { SessionState } from '#engine/session/state/state';
import { createDraftRecorder } from '../drafts/draftRecorder';
import type { TabStateStorage } from '../pageSession';
import { getRunPosition, type PageStores } from '../url/place';
import { getDrawingUrlOptions } from '../url/urlOptions';
import type { Lifetime } from './runStorage';
import { createRunTitle, nameScenario } from './runTitle';
import type { TrackedRun } from './runTracker';
import type { SavedContent, SavedRun } from './savedRun';
import type { SavingEnvironment } from './savingEnvironment';
import { encodeBranches } from './storedBranches';
import { encodeEdits } from './storedEdits';
import type { TabState } from './tabState';

/** How many of the latest actions, and of the latest edits, Undo takes back after a reload. */
const MAX_STORED_STEPS = 20;

export const FORKED_DRAFT =
  'This draft was changed in another tab. Your version is now a separate draft.';

export interface SavingState {
  /** What the device has refused. */
  readonly unsaved: readonly SavedRun[];
  /** The open run, or one that it has replaced, is too large to be stored. */
  readonly isTooLarge: boolean;
  /** The latest version of the open lesson cannot be written as a file. */
  readonly isRefused: boolean;
  /** How long the open run will last, going by the latest save. Null before the first. */
  readonly lifetime: Lifetime | null;
}

/** Whether closing the tab would lose work, progress or a score. */
export const hasUnsavedWork = ({ unsaved, isTooLarge }: SavingState, texts: object): boolean =>
  unsaved.length > 0 || isTooLarge || Object.keys(texts).length > 0;

/** Writes the open run: under its id if it is the user's work, and as the session, which a reload shows. */
export interface RunSaver {
  readonly store: StoreApi<SavingState>;
  /** False during long-running work, which is saved once it has finished. */
  save(): boolean;
  /** Calls back when `save` will be quick: at once, or when a draft has been recorded in slices. */
  prepare(onReady: () => void): void;
  /** Makes a restored session this tab's own. Nothing that the device already has is written. */
  saveInTab(): void;
  /** Stores only the work. One that is kept for Undo stays in the tab even without an action. */
  saveRun(isKept?: boolean): void;
  /** Must be called when other work has been stored or deleted. */
  publish(): void;
  /** Nothing is written from now on, and nothing counts as unsaved. */
  stop(): void;
}

interface RunSaverOptions {
  readonly page: Omit<PageStores, 'drafts'>;
  readonly environment: SavingEnvironment;
  readonly tabState: TabStateStorage;
  /** @param isWhole the link contains the scenario, even if that is a bundled one */
  encodeLink(isWhole: boolean): EncodedLink;
}

export function createRunSaver(options: RunSaverOptions): RunSaver {
  const { page, environment, tabState } = options;
  const { session, tracker, order } = page;
  const { store, record, notices } = session;
  const { storage } = environment;
  const saving = createStore<SavingState>(() => ({
    unsaved: storage.listUnsaved(),
    isTooLarge: false,
    isRefused: false,
    lifetime: null,
  }));
  const recorder = createDraftRecorder(page, environment);
  /** A run that was too large stays too large as it grows. */
  let tooLarge: Pick<SessionState, 'scenario' | 'length'> | null = null;
  let isStopped = false;

  function encodeLink(): string | undefined {
    const { scenario, length } = store.getState();
    if (tooLarge?.scenario === scenario && length >= tooLarge.length) return undefined;
    const link = options.encodeLink(tracker.isDraft());
    tooLarge = link.ok ? null : { scenario, length };
    return link.ok ? link.text : undefined;
  }

  function getView() {
    const state = store.getState();
    const { speed, requestOptions } = state;
    const drawing = getDrawingUrlOptions(getDrawing(state)).join('&');
    return { position: getRunPosition(state), drawing, speed, requestOptions };
  }

  /** Undefined if the run is too large. */
  function getContent(work: TrackedRun): SavedContent | undefined {
    const run = encodeLink();
    if (run === undefined) return undefined;
    const { scenario, preferences } = store.getState();
    const { path } = record.getCurrentRun();
    const edits = encodeEdits(session, MAX_STORED_STEPS);
    const editCount = session.getHistory().steps.undo.filter(({ kind }) => kind === 'edit').length;
    // A slide returns without the what-ifs that were taken back.
    const keepsBranches =
      isWork(work) || tracker.isSandboxRun() || isOwnRun(scenario) || isExercise(scenario);
    const isAttempt = tracker.isAttempt() && !tracker.isDraft();
    return {
      ...getView(),
      ...(keepsBranches &&
        encodeBranches(session.branches.copy(MAX_STORED_STEPS), path, preferences.words)),
      run,
      edits,
      title: isAttempt ? scenario.title : createRunTitle(nameScenario(scenario), path.deviations),
      events: path.length,
      editedAt: environment.now(),
      revision: null,
      replaces: work.replaces.map(({ id }) => id),
      begunBy: session.exercise.ui.getState().begunBy ?? undefined,
      ...(isAttempt && { exercise: digestRun(scenario) }),
      ...(!work.isDraft && editCount > 0 && { wasRun: edits?.steps.length === editCount }),
    };
  }

  /** Whether the user has made something that is to be kept, and listed. */
  function isWork(work: TrackedRun): boolean {
    if (tracker.isDraft()) return true;
    if (tracker.isBlank()) return false;
    const hasActed = store.getState().undoable > 0 || work.change === 'acted';
    return work.revision !== null || tracker.isAttempt() || (hasActed && tracker.isSandboxRun());
  }

  /**
   * Only the user's change makes a new version. Looking about rewrites the version that was looked at,
   * and so nothing that another tab has gone on with, or that has been deleted.
   */
  function writeWork(work: TrackedRun, content: SavedContent, savesView: boolean): Lifetime | null {
    const { id, revision, change } = work;
    const stored = storage.get(id);
    if (revision !== null && change !== 'acted' && !(change === 'sent' && stored)) {
      const isSame = stored?.isSaved && stored.revision === revision;
      if (isSame && savesView) storage.put(id, { ...content, revision, editedAt: stored.editedAt });
      return stored ? 'device' : null;
    }
    const lifetime = storage.save(work, content);
    if (lifetime === 'device') work.change = 'none';
    if (work.id !== id && tracker.isDraft()) notices.showToast(FORKED_DRAFT);
    return lifetime;
  }

  /** Undo has taken back all that the user did. */
  function forgetSavedRun(work: TrackedRun): void {
    if (storage.get(work.id)?.revision === work.revision) storage.remove(work.id);
    Object.assign(work, {
      id: storage.has(work.id) ? environment.newId() : work.id,
      revision: null,
    });
  }

  function getSession(work: TrackedRun, content: SavedContent): TabState {
    const { id, revision } = work;
    const { branches, eventIndex, length } = store.getState();
    const moment = { branch: branches.find((one) => one.isCurrent)?.id ?? 0, eventIndex, length };
    if (revision !== null) return { id, view: { ...getView(), revision, moment } };
    const playlistId = order.getState()?.draftId;
    const presents = work.presents ?? (playlistId ? { id: playlistId, revision: null } : undefined);
    return { id, content, presents };
  }

  /** Whether the open run may be written. What is deleted stays so until the user acts in it. */
  function mayWrite(work: TrackedRun): boolean {
    if (isStopped || session.isPartlyLoaded() || work.isPartial) return false;
    if (tracker.deletedIds.has(work.id)) return false;
    if (work.change === 'acted' && !work.presents) return true;
    const playlistId = order.getState()?.draftId;
    return !tracker.isDeleted(work.presents ?? work) && (!playlistId || storage.has(playlistId));
  }

  /** Returns null if the run is no work, or if its stored version has gone. */
  function saveRun(work: TrackedRun, getRun: () => SavedContent | undefined, savesView: boolean) {
    if (!isWork(work)) {
      if (work.revision !== null && work.change === 'acted') forgetSavedRun(work);
      work.isTooLarge = false;
      return null;
    }
    const [content, file] = [getRun(), recorder.finish()];
    work.isTooLarge = !content;
    const whole = file ? { editedAt: environment.now(), ...content, ...file } : content;
    return whole ? writeWork(work, whole, savesView) : 'page';
  }

  /** @param isUsersMove false for a session that has only been restored */
  function saveWithSession(isUsersMove: boolean): void {
    const work = tracker.getOpen();
    if (!mayWrite(work)) return;
    const [content, { revision }] = [getContent(work), work];
    const ofWork = saveRun(work, () => content, isUsersMove);
    // A session must not point at a moment of a version that its reader cannot find.
    const isForDevice = (isUsersMove || work.revision !== revision) && ofWork !== 'tab';
    if (!content || ofWork === 'page') publish('page');
    else {
      const ofSession = tabState.save(JSON.stringify(getSession(work, content)), isForDevice);
      publish(ofWork ?? ofSession);
    }
  }

  function publish(lifetime = saving.getState().lifetime): void {
    saving.setState({
      unsaved: storage.listUnsaved(),
      isTooLarge: [tracker.getOpen(), ...tracker.getOpen().replaces].some((one) => one.isTooLarge),
      isRefused: recorder.isRefused(),
      lifetime,
    });
  }

  return {
    store: saving,
    save() {
      const isBusy = store.getState().work !== null;
      if (!isBusy) saveWithSession(true);
      return !isBusy;
    },
    prepare: (onReady) => (tracker.isDraft() ? recorder.start(onReady) : onReady()),
    saveInTab: () => saveWithSession(false),
    saveRun(isKept) {
      const work = tracker.getOpen();
      if (!mayWrite(work)) return;
      saveRun(work, () => getContent(work), true);
      const content = isKept && work.revision === null && getContent(work);
      if (content) storage.putInTab(work.id, content);
      publish();
    },
    publish,
    stop() {
      isStopped = true;
      saving.setState({ unsaved: [], isTooLarge: false });
    },
  };
}
