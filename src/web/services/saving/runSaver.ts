import { createStore, type StoreApi } from 'zustand/vanilla';
import { isSolved } from '#engine/scenario/exercise/attempt';
import type { Run } from '#engine/scenario/run';
import { isExercise, isOwnRun } from '#engine/scenario/runKinds';
import { digestRun } from '#engine/scenario/sharing/digests';
import type { EncodedLink, LinkError } from '#engine/scenario/sharing/link/codec';
import { getDrawing } from '#engine/session/state/lookBack';
import { getOwnPicture } from '#engine/session/state/ownPicture';
import type { SnapshotId } from '#simulator/history';
import { createDraftRecorder } from '../drafts/draftRecorder.ts';
import type { TabStateStorage } from '../pageSession.ts';
import { retryUnsavedTexts } from '../storage.ts';
import { getRunPosition, type PageStores } from '../url/place.ts';
import { getDrawingUrlOptions } from '../url/urlOptions.ts';
import type { Lifetime, Version } from './runStorage.ts';
import { createRunTitle, createUndoneTitle, nameScenario } from './runTitle.ts';
import type { TrackedRun } from './runTracker.ts';
import type { Conflict, SavedContent, SavedRun } from './savedRun.ts';
import type { SavingEnvironment } from './savingEnvironment.ts';
import { encodeBranches } from './storedBranches.ts';
import { encodeEdits } from './storedEdits.ts';
import type { TabState } from './tabState.ts';

/**
 * How many of the latest actions, and how many of the latest edits, are saved so that they can be
 * undone after a reload.
 */
const MAX_STORED_STEPS = 20;

export const FORKED_DRAFT =
  'This draft was changed or deleted in another tab. Your version is now a separate draft.';

/** A version that only this tab has, because its record was changed or deleted. */
export type HeldVersion = Pick<SavedRun, 'id' | 'title' | 'conflict'>;

export interface SavingState {
  /** The held versions, of which the one on screen comes first. */
  readonly held: readonly HeldVersion[];
  /**
   * The runs that local storage has refused, for example because it is full. They last only as long
   * as this tab.
   */
  readonly unsaved: readonly SavedRun[];
  /**
   * Why the open run, or a run that it replaced, cannot be encoded for saving. It is null if there
   * is no such failure.
   */
  readonly failure: LinkError | null;
  /** Whether the latest version of the open lesson draft cannot be written as a scenario file. */
  readonly isRefused: boolean;
  /**
   * How long the open run will be kept, according to the result of the latest save. It is null
   * before the first save.
   */
  readonly lifetime: Lifetime | null;
  /**
   * Set while the version of the run that this tab shows is no longer in local storage, because
   * another tab has changed or deleted it.
   */
  readonly conflict: Conflict | null;
}

/**
 * Whether closing the tab would lose a run, course progress or a score.
 * @param texts the other values that local storage has refused, by key
 */
export const hasUnsavedWork = ({ held, unsaved, failure }: SavingState, texts: object): boolean =>
  held.length + unsaved.length > 0 || failure !== null || Object.keys(texts).length > 0;

/**
 * Saves the open run. It writes a record under the run's id if the user has acted in it or edited
 * it. It also writes the tab's state, which says what a reload shows.
 */
export interface RunSaver {
  readonly store: StoreApi<SavingState>;
  /**
   * Saves the open run and the tab's state. While a long-running task such as a replay is in
   * progress, it saves nothing and returns false, so that the caller can try again later.
   */
  save(): boolean;
  /**
   * Calls `onReady` when `save` will be quick. That is immediately, unless a lesson draft is open,
   * whose file is first regenerated in the background.
   */
  prepare(onReady: () => void): void;
  /**
   * Stores the run that the page has just opened as this tab's own copy. Nothing that is already in
   * local storage is written again.
   */
  saveInTab(): void;
  /**
   * Saves only the open run, and not the tab's state.
   * @param isKept whether Undo will lead back to this run. It is then kept in the tab's storage
   *   even if the user has not acted in it.
   */
  saveRun(isKept?: boolean): void;
  /**
   * Tries again to write everything that local storage has refused, because there may be space now.
   */
  retryUnsaved(): void;
  /** Stores the held version of a run or lesson as a separate record. */
  keepVersion(id: string): void;
  /**
   * Updates `store` with the current saving status. It must be called after any other run has been
   * stored or deleted.
   */
  publish(): void;
}

/** A failure to encode a branch, with the branch's length and its last snapshot at that time. */
interface FailedLink {
  readonly run: Run;
  readonly length: number;
  readonly lastId: SnapshotId | undefined;
  readonly link: LinkError;
}

interface RunSaverOptions {
  readonly page: Omit<PageStores, 'drafts'>;
  readonly environment: SavingEnvironment;
  readonly tabState: TabStateStorage;
  /**
   * Encodes the open run as a link.
   * @param isWhole whether the link must contain the whole scenario, even if it is a bundled one
   *   that an id could name
   */
  encodeLink(isWhole: boolean): EncodedLink;
}

export function createRunSaver(options: RunSaverOptions): RunSaver {
  const { page, environment, tabState } = options;
  const { session, tracker, order } = page;
  const { store, record, notices } = session;
  const { storage } = environment;
  const saving = createStore<SavingState>(() => ({
    held: [],
    unsaved: storage.listUnsaved(),
    failure: null,
    isRefused: false,
    lifetime: null,
    conflict: null,
  }));
  const recorder = createDraftRecorder(page, environment);
  /**
   * The latest failure to encode the run as a link. Encoding is not tried again while the current
   * branch still contains all the events that it had then.
   */
  let failed: FailedLink | null = null;

  function encodeLink(): EncodedLink {
    const { length } = store.getState();
    const { run, idAt } = record.getCaptionedBranch();
    if (failed?.run === run && idAt(failed.length) === failed.lastId) return failed.link;
    const link = options.encodeLink(tracker.isDraft());
    failed = link.ok ? null : { run, length, lastId: idAt(length), link };
    return link;
  }

  function getView() {
    const state = store.getState();
    const { speed, requestOptions } = state;
    const drawing = getDrawingUrlOptions(getDrawing(state)).join('&');
    const hints = session.exercise.ui.getState().hintsShown || undefined;
    const ownPicture = getOwnPicture(state) ?? undefined;
    return { position: getRunPosition(state), drawing, ownPicture, speed, hints, requestOptions };
  }

  /** Returns the content to store for the open run, or undefined if the run cannot be encoded. */
  function getContent(run: TrackedRun): SavedContent | undefined {
    const link = encodeLink();
    run.failure = !link.ok && isWork(run) ? link : undefined;
    if (!link.ok) return undefined;
    const { scenario, preferences } = store.getState();
    const { path } = record.getCurrentRun();
    const branches = session.branches.copy(MAX_STORED_STEPS);
    // A lesson's slide is restored without the branches of changes that the user has undone.
    const keepsBranches =
      isWork(run) || tracker.isSandboxRun() || isOwnRun(scenario) || isExercise(scenario);
    const name = nameScenario(scenario);

    return {
      ...getView(),
      ...(keepsBranches && encodeBranches(branches, path, preferences.words)),
      kind: run.kind,
      run: link.text,
      edits: encodeEdits(session, MAX_STORED_STEPS),
      title:
        (tracker.isBlank() && createUndoneTitle(name, branches)) ||
        createRunTitle(name, path.deviations),
      events: path.length,
      editedAt: environment.now(),
      revision: null,
      replaces: run.replaces.map(({ id }) => id),
      ...(run.kind === 'attempt' && {
        title: scenario.title,
        exercise: digestRun(scenario),
        isSolved: isAttemptSolved(run),
      }),
    };
  }

  /**
   * Whether the student's attempt at an exercise is solved. An attempt is judged at the cursor, so
   * while the user is viewing an earlier event, this returns the stored verdict instead.
   */
  function isAttemptSolved({ id }: TrackedRun): boolean | undefined {
    const attempt = session.exercise.getAttempt();
    const { eventIndex, length } = store.getState();
    return attempt && eventIndex === length ? isSolved(attempt) : storage.getOwn(id)?.isSolved;
  }

  /**
   * Whether a run is saved as a record of its own, which is so for a draft, and for an exercise
   * attempt or sandbox run in which the user has acted. Typing a log counts as acting. A run that
   * already has a record keeps it, whatever Undo takes back.
   */
  function isWork({ kind, revision, change }: TrackedRun): boolean {
    if (kind === 'draft' || revision !== null) return true;
    const { undoable, scenario } = store.getState();
    if (change === 'acted' && isOwnRun(scenario) && scenario.playback?.typedLog) return true;
    const hasActed = undoable > 0 || change === 'acted';
    return hasActed && !tracker.isBlank() && (kind === 'attempt' || tracker.isSandboxRun());
  }

  /**
   * Stores the user's change as the run's next version. If another tab has changed or deleted the
   * run, it is stored as a separate run with a new id.
   */
  function writeVersion(run: TrackedRun, content: SavedContent): Lifetime {
    const { id } = run;
    const lifetime = storage.save(run, content);
    run.change = lifetime === 'device' ? 'none' : 'pending';
    if (run.id !== id && run.kind === 'draft') notices.showToast(FORKED_DRAFT);
    return lifetime;
  }

  /**
   * Stores a change that affects only how the run is viewed, such as the cursor, without creating a
   * new version. It always updates this tab's copy, but updates local storage only if that still
   * has this tab's version.
   */
  function writeView(run: TrackedRun, content: SavedContent, isUsersMove: boolean): void {
    const { id, revision, ownSteps } = run;
    const { editedAt = content.editedAt, isSaved, hadRecord, conflict } = storage.getOwn(id) ?? {};
    const copy = { ...content, revision, ownSteps, editedAt, hadRecord, conflict };
    if (isUsersMove && !storage.findConflict(run)) storage.put(id, copy);
    storage.putInTab(id, copy, isSaved === false);
  }

  /**
   * Writes the record of a run that the user has acted in or edited, and returns how long it will
   * be kept. A draft's record also includes its lesson file.
   */
  function writeRecord(
    run: TrackedRun,
    content: SavedContent | undefined,
    isUsersMove: boolean,
  ): Lifetime {
    const file = recorder.finish();
    const whole = file
      ? { kind: run.kind, editedAt: environment.now(), ...content, ...file }
      : content;
    if (!whole) return 'page';
    // Only the user's own action may bring back a run that has been deleted.
    const isChanged =
      run.change === 'acted' ||
      (run.change === 'pending' && storage.findConflict(run) !== 'deleted');
    if (isChanged || run.revision === null) return writeVersion(run, whole);
    writeView(run, whole, isUsersMove);
    return 'device';
  }

  /**
   * Returns whether another tab has changed or deleted the open run, or the lesson or playlist
   * draft that is being presented. Returns null if it has not.
   */
  function findConflict(): Conflict | null {
    const [run, playlist] = [tracker.getOpen(), order.getState()];
    if (playlist?.draftId) {
      const text = storage.get(playlist.draftId)?.text;
      return text === playlist.file ? null : text === undefined ? 'deleted' : 'changed';
    }
    const version = run.presents ?? run;
    return version.revision === null ? null : storage.findConflict(version);
  }

  function getTabState(run: TrackedRun, content: SavedContent): TabState {
    if (run.revision !== null) return { id: run.id };
    const playlistId = order.getState()?.draftId;
    const presents = run.presents ?? (playlistId ? { id: playlistId, revision: null } : undefined);
    return { id: run.id, content, presents };
  }

  /**
   * Whether the run may be written to storage. A run that is only partly replayed must not
   * overwrite its complete record, and a run that the user has deleted in this tab must stay
   * deleted.
   */
  const mayWrite = (run: TrackedRun): boolean =>
    !session.isPartlyLoaded() && !run.isPartial && !tracker.deletedIds.has(run.id);

  /**
   * Saves the open run and the tab's state.
   * @param isUsersMove false if the run has only just been opened, and the user has changed nothing
   */
  function saveWithTabState(isUsersMove: boolean): void {
    const run = tracker.getOpen();
    if (!mayWrite(run)) return;
    const [content, { revision }] = [getContent(run), run];
    const ofRecord = isWork(run) ? writeRecord(run, content, isUsersMove) : null;
    if (!content || ofRecord === 'page') {
      publish('page');
      return;
    }
    // The editor returns to this copy, whatever another tab does during the presentation.
    if (run.presents) storage.copyToTab(run.presents);
    // A new tab must not begin with a version that it cannot find on the device.
    const isForDevice =
      (isUsersMove || run.revision !== revision) && ofRecord !== 'tab' && !findConflict();
    const ofState = tabState.save(JSON.stringify(getTabState(run, content)), isForDevice);
    if (isForDevice && ofState === 'device') retryUnsaved();
    publish(ofRecord ?? ofState);
  }

  function saveRun(isKept = false): void {
    const run = tracker.getOpen();
    if (!mayWrite(run)) return;
    const content = isKept || isWork(run) ? getContent(run) : undefined;
    const lifetime = isWork(run) ? writeRecord(run, content, true) : undefined;
    if (!lifetime && content) storage.putInTab(run.id, content);
    publish(lifetime);
  }

  function retryUnsaved(): void {
    retryUnsavedTexts();
    for (const unsaved of storage.listUnsaved()) {
      if (storage.findConflict(unsaved) === 'deleted') continue;
      if (unsaved.id === tracker.getOpen().id) saveRun();
      else writeCopy(unsaved);
    }
  }

  /** Stores this tab's copy of a run that is not the open one. */
  function writeCopy(copy: SavedRun): void {
    const { replaces, presents } = tracker.getOpen();
    const run = replaces.find(({ id }) => id === copy.id);
    const version: Version = run ?? { ...copy };
    if (run) writeVersion(run, copy);
    else storage.save(version, copy);
    if (presents?.id === copy.id)
      Object.assign(presents, { id: version.id, revision: version.revision });
  }

  function keepVersion(id: string): void {
    const [open, copy] = [tracker.getOpen(), storage.getOwn(id)];
    if (id === open.id && mayWrite(open)) open.change = 'acted';
    else if (copy) writeCopy(copy);
    saveWithTabState(true);
    publish();
  }

  function listHeld(conflict: Conflict | null): readonly HeldVersion[] {
    const [open, playlist] = [tracker.getOpen(), order.getState()];
    const shownId = (open.presents ?? open).id;
    const held = storage.findHeld(shownId);
    const runs = held.toSorted((a, b) => Number(b.id === shownId) - Number(a.id === shownId));
    // A playlist's version is in its own store, and not in a copy.
    if (!playlist?.draftId || !conflict) return runs;
    const isStored = storage.listDrafts().some(({ text }) => text === playlist.file);
    return isStored ? runs : [{ id: playlist.draftId, title: playlist.title, conflict }, ...runs];
  }

  function publish(lifetime = saving.getState().lifetime): void {
    const [open, conflict] = [tracker.getOpen(), findConflict()];
    saving.setState({
      held: listHeld(conflict),
      unsaved: storage.listUnsaved(),
      failure: [open, ...open.replaces].find((run) => run.failure)?.failure ?? null,
      isRefused: recorder.isRefused(),
      lifetime,
      conflict,
    });
  }

  environment.onStorageChange(() => {
    // Undo skips the runs that another tab has deleted, and this tab's copies of them are removed.
    tracker.setReplaced(tracker.getOpen().replaces);
    publish();
  });

  return {
    store: saving,
    save() {
      const isBusy = store.getState().work !== null;
      if (!isBusy) saveWithTabState(true);
      return !isBusy;
    },
    prepare: (onReady) => (tracker.isDraft() ? recorder.start(onReady) : onReady()),
    saveInTab: () => saveWithTabState(false),
    saveRun,
    retryUnsaved,
    keepVersion,
    publish,
  };
}
