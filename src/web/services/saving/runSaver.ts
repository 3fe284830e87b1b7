import { createStore, type StoreApi } from 'zustand/vanilla';
import { isSolved } from '#engine/scenario/exercise/attempt';
import { isExercise, isOwnRun } from '#engine/scenario/runKinds';
import { digestRun } from '#engine/scenario/sharing/digests';
import type { EncodedLink, LinkError } from '#engine/scenario/sharing/link/codec';
import { getDrawing } from '#engine/session/state/lookBack';
import type { SessionState } from '#engine/session/state/state';
import { createDraftRecorder } from '../drafts/draftRecorder.ts';
import type { TabStateStorage } from '../pageSession.ts';
import { retryUnsavedTexts } from '../storage.ts';
import { getRunPosition, type PageStores } from '../url/place.ts';
import { getDrawingUrlOptions } from '../url/urlOptions.ts';
import type { Conflict, Lifetime } from './runStorage.ts';
import { createRunTitle, createUndoneTitle, nameScenario } from './runTitle.ts';
import type { TrackedRun } from './runTracker.ts';
import type { SavedContent, SavedRun } from './savedRun.ts';
import type { SavingEnvironment } from './savingEnvironment.ts';
import { encodeBranches } from './storedBranches.ts';
import { encodeEdits } from './storedEdits.ts';
import type { TabState } from './tabState.ts';

/** How many of the latest actions, and of the latest edits, Undo takes back after a reload. */
const MAX_STORED_STEPS = 20;

export const FORKED_DRAFT =
  'This draft was changed or deleted in another tab. Your version is now a separate draft.';

export interface SavingState {
  /** What the device has refused. */
  readonly unsaved: readonly SavedRun[];
  /** Why the open run, or one that it has replaced, cannot be written as a record. */
  readonly failure: LinkError | null;
  /** The latest version of the open lesson cannot be written as a file. */
  readonly isRefused: boolean;
  /** How long the open run will last, going by the latest save. Null before the first. */
  readonly lifetime: Lifetime | null;
  /** Set while the device no longer has the version that this tab shows. */
  readonly conflict: Conflict | null;
}

/** Whether closing the tab would lose a run, progress or a score. */
export const hasUnsavedWork = ({ unsaved, failure }: SavingState, texts: object): boolean =>
  unsaved.length > 0 || failure !== null || Object.keys(texts).length > 0;

/** Writes the open run under its id if it is the user's work, and writes the tab's state, which a reload shows. */
export interface RunSaver {
  readonly store: StoreApi<SavingState>;
  /** False during long-running work, which is saved once it has finished. */
  save(): boolean;
  /** Calls back when `save` will be quick: at once, or when a draft has been recorded in slices. */
  prepare(onReady: () => void): void;
  /** Makes the run that the page has opened this tab's own. Nothing that the device already has is written. */
  saveInTab(): void;
  /** Stores only the run. One that is kept for Undo stays in the tab even without an action. */
  saveRun(isKept?: boolean): void;
  /** Writes again what the device has refused, since it may have room now. */
  retryUnsaved(): void;
  /** Must be called when another run has been stored or deleted. */
  publish(): void;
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
    failure: null,
    isRefused: false,
    lifetime: null,
    conflict: null,
  }));
  const recorder = createDraftRecorder(page, environment);
  /** A run that could not be encoded is not tried again until it gets shorter. */
  let failed: (Pick<SessionState, 'scenario' | 'length'> & { readonly link: LinkError }) | null =
    null;

  function encodeLink(): EncodedLink {
    const { scenario, length } = store.getState();
    if (failed?.scenario === scenario && length >= failed.length) return failed.link;
    const link = options.encodeLink(tracker.isDraft());
    failed = link.ok ? null : { scenario, length, link };
    return link;
  }

  function getView() {
    const state = store.getState();
    const { speed, requestOptions } = state;
    const drawing = getDrawingUrlOptions(getDrawing(state)).join('&');
    return { position: getRunPosition(state), drawing, speed, requestOptions };
  }

  /** Undefined if the run cannot be encoded. */
  function getContent(run: TrackedRun): SavedContent | undefined {
    const link = encodeLink();
    run.failure = !link.ok && isWork(run) ? link : undefined;
    if (!link.ok) return undefined;
    const { scenario, preferences } = store.getState();
    const { path } = record.getCurrentRun();
    const branches = session.branches.copy(MAX_STORED_STEPS);
    // A slide returns without the what-ifs that were taken back.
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

  /** An attempt is judged at the cursor, so its stored verdict stands while the user looks back. */
  function isAttemptSolved({ id }: TrackedRun): boolean | undefined {
    const attempt = session.exercise.getAttempt();
    const { eventIndex, length } = store.getState();
    return attempt && eventIndex === length ? isSolved(attempt) : storage.getOwn(id)?.isSolved;
  }

  /** Whether the run gets a record. One that has a record keeps it, whatever Undo takes back. */
  function isWork({ kind, revision, change }: TrackedRun): boolean {
    if (kind === 'draft' || revision !== null) return true;
    const hasActed = store.getState().undoable > 0 || change === 'acted';
    return hasActed && !tracker.isBlank() && (kind === 'attempt' || tracker.isSandboxRun());
  }

  /** Stores the user's change as the next version. After a conflict, that is a separate run. */
  function writeVersion(run: TrackedRun, content: SavedContent): Lifetime {
    const { id } = run;
    const lifetime = storage.save(run, content);
    if (lifetime === 'device') run.change = 'none';
    if (run.id !== id && run.kind === 'draft') notices.showToast(FORKED_DRAFT);
    return lifetime;
  }

  /** Stores where the user is looking. The device gets that only while it has this tab's version. */
  function writeView(run: TrackedRun, content: SavedContent, isUsersMove: boolean): void {
    const { id, revision } = run;
    const copy = {
      ...content,
      revision,
      editedAt: storage.getOwn(id)?.editedAt ?? content.editedAt,
    };
    if (isUsersMove && !storage.findConflict(run)) storage.put(id, copy);
    storage.putInTab(id, copy);
  }

  /** Writes the record of a run that is the user's work. A draft's record also has its file. */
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
    // Keep sending goes on by itself, so it does not bring back a run that has been deleted.
    const isChanged = run.change === 'acted' || (run.change === 'sent' && storage.has(run.id));
    if (isChanged || run.revision === null) return writeVersion(run, whole);
    writeView(run, whole, isUsersMove);
    return 'device';
  }

  /** What another tab has done to the open run, or to the lesson or playlist that is presented. */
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

  /** A part of a run must not replace the whole, and what the user has deleted here stays deleted. */
  const mayWrite = (run: TrackedRun): boolean =>
    !session.isPartlyLoaded() && !run.isPartial && !tracker.deletedIds.has(run.id);

  /** @param isUsersMove false for a run that has only been opened */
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
    const open = tracker.getOpen();
    for (const unsaved of storage.listUnsaved()) {
      const run = open.replaces.find(({ id }) => id === unsaved.id);
      if (unsaved.id === open.id) saveRun();
      else if (run) writeVersion(run, unsaved);
      else storage.save({ ...unsaved }, unsaved);
    }
  }

  function publish(lifetime = saving.getState().lifetime): void {
    const open = tracker.getOpen();
    saving.setState({
      unsaved: storage.listUnsaved(),
      failure: [open, ...open.replaces].find((run) => run.failure)?.failure ?? null,
      isRefused: recorder.isRefused(),
      lifetime,
      conflict: findConflict(),
    });
  }

  environment.onStorageChange(() => {
    // Undo skips the runs that another tab has deleted, and this tab's copies of them go.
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
    publish,
  };
}
