import { createStore, type StoreApi } from 'zustand/vanilla';
import { getSlides } from '#engine/history/slides';
import { encodeScenario } from '#engine/scenario/format/encode';
import type { Scenario } from '#engine/scenario/format/index';
import { formatParseError } from '#engine/scenario/format/parseError';
import type { Recording } from '#engine/scenario/sharing/record/recordAsScenario';
import { runGeneratorSteps, runGeneratorToEnd } from '#engine/scenario/sharing/replay';
import {
  getDraftSlides,
  hasDraftEdits,
  type LessonDraft,
} from '#engine/session/drafts/lessonDraft';
import type { ActivePlaylist } from '#engine/session/lesson/playlistPlayer';
import type { Session } from '#engine/session/session';
import { loadScenarioFromText } from '../scenarios/loadScenario';
import type { DraftContent, DraftStorage, StoredDraft } from './draftStorage';
import { startLessonRecording } from './recordDraft';

/** The browser services needed to save drafts. */
export interface DraftEnvironment {
  readonly storage: DraftStorage;
  newId(): string;
  now(): number;
  /** Calls back after the delay; another call replaces the one that is waiting. */
  debounce(callback: () => void, ms: number): void;
  /** Calls back when another tab has changed the storage. */
  onStorageChange(callback: () => void): void;
  /** Calls back when the page is hidden or about to close. Returning true asks the user to confirm closing it. */
  onLeave(callback: () => boolean): void;
}

export interface DraftsState {
  readonly all: readonly StoredDraft[];
  /** The draft that is on the screen. */
  readonly openId: string | null;
}

/** The lessons and playlists that the user wrote. Every edit is saved, and only `remove` deletes one. */
export interface Drafts {
  readonly store: StoreApi<DraftsState>;
  find(id: string): StoredDraft | undefined;
  /** Opens a lesson at an event index, by default at its first slide. Reports a missing or damaged one. */
  open(id: string, eventIndex?: number, openRunPath?: Session['openRunPath']): Promise<void>;
  /**
   * @param before the playlist before the edit
   * @returns the id of its draft
   */
  savePlaylist(edited: ActivePlaylist, before: ActivePlaylist | null): string;
  remove(id: string): void;
}

/** A stored draft that edits of the open run go to. Slides on different branches of a run are different drafts. */
interface Target {
  id: string;
  /** The text that this tab last read or wrote. Any other text in the storage is another tab's edit. */
  text: string | null;
  /** Whether the shown branch reaches all of its slides, so that saving the branch loses none. */
  isOnBranch(): boolean;
}

type PendingSave = Generator<unknown, Recording, void>;

const SAVE_DELAY_MS = 300;
/** A long run is recorded in slices, so that typing stays responsive. */
const EVENTS_PER_SLICE = 50;

export const createDraftContent = (
  scenario: Scenario,
  events: number,
  now: number,
): DraftContent => ({
  title: scenario.title,
  slides: getSlides(scenario).length,
  events,
  editedAt: now,
  text: encodeScenario(scenario),
});

export function createDrafts(
  session: Session,
  edits: StoreApi<LessonDraft | null>,
  environment: DraftEnvironment,
): Drafts {
  const { storage } = environment;
  const { record, notices } = session;
  const { playlist } = session.lessonPlayer;
  const store = createStore<DraftsState>(() => ({ all: storage.list(), openId: null }));
  const pending = new Map<Target, PendingSave>();
  /** The stored draft that the open run was loaded from. */
  let source: Target | null = null;
  let targets: Target[] = [];
  /** The targets of the run that `edits` belongs to, which Undo or the Sandbox tab can bring back. */
  let targetsOfEdits: Target[] = [];
  let requestedId: string | null = null;
  let lastFailure: string | null = null;

  const isEdited = () => hasDraftEdits(edits.getState(), record.getCaptionedBranch());
  const shownTarget = () => targets.find((target) => target.isOnBranch());

  function publish(all = store.getState().all): void {
    const deck = playlist.getState();
    const open = deck
      ? all.find(({ id }) => id === deck.draftId)
      : isEdited()
        ? shownTarget()
        : source;
    const openId = open?.id ?? null;
    const before = store.getState();
    if (all !== before.all || openId !== before.openId) store.setState({ all, openId });
  }

  /** A draft is recognized by its text, whether it comes from the list, the saved session, a link or a file. */
  function findSource(): Target | null {
    const { scenario, scenarioId } = session.store.getState();
    const namesakes = store.getState().all.filter(({ title }) => title === scenario.title);
    if (scenarioId !== null || namesakes.length === 0) return null;
    const text = encodeScenario(scenario);
    const same = namesakes.filter((draft) => draft.text === text);
    const found = same.find(({ id }) => id === requestedId) ?? same[0];
    return found ? { id: found.id, text, isOnBranch: reachesAllScriptedSlides } : null;
  }

  function reachesAllScriptedSlides(): boolean {
    const { slides, run } = record.getCaptionedBranch();
    const firstDeviation =
      record.getCurrentRun().path.deviations[0]?.eventIndex ?? Number.POSITIVE_INFINITY;
    const isComplete = slides.length === getSlides(run.scenario).length;
    return isComplete && firstDeviation >= (slides.at(-1)?.eventIndex ?? 0);
  }

  /** Captures the shown branch now, so that it can still be saved after something else is opened. */
  function queueSave(target: Target): void {
    const captioned = record.getCaptionedBranch();
    const eventIndex = getDraftSlides(edits.getState(), captioned).at(-1)?.eventIndex ?? 0;
    const lastSlide = captioned.idAt(eventIndex);
    target.isOnBranch = () => record.getCaptionedBranch().idAt(eventIndex) === lastSlide;
    pending.set(target, startLessonRecording(session, edits.getState()));
    environment.debounce(saveSlice, SAVE_DELAY_MS);
  }

  function saveSlice(): void {
    for (const [target, work] of pending) {
      const recording = runGeneratorSteps(work, EVENTS_PER_SLICE);
      if (recording) save(target, recording);
    }
    if (pending.size > 0) environment.debounce(saveSlice, 0);
  }

  function flush(): void {
    for (const [target, work] of pending) save(target, runGeneratorToEnd(work));
  }

  function save(target: Target, { scenario, ending, refused }: Recording): void {
    pending.delete(target);
    const failure = refused ? formatParseError(refused) : ending.stopped;
    if (failure && failure !== lastFailure) {
      const what = refused ? 'The latest changes' : `Changes after event ${ending.eventIndex}`;
      notices.report({ title: `${what} to “${scenario.title}” are not saved`, reason: failure });
    }
    lastFailure = failure;
    if (refused) return;
    put(target, createDraftContent(scenario, ending.eventIndex, environment.now()));
  }

  function put(target: Pick<Target, 'id' | 'text'>, content: DraftContent): void {
    const stored = storage.get(target.id);
    if (stored && stored.text !== target.text && stored.text !== content.text) {
      target.id = environment.newId();
      notices.showToast(
        'This draft was changed in another tab. Your version is now a separate draft.',
      );
    }
    target.text = content.text;
    // If the storage is full, the last saved version stays and the new one becomes a separate, unsaved draft.
    if (!storage.put(target.id, content) && storage.get(target.id)?.isSaved) {
      target.id = environment.newId();
      storage.put(target.id, content);
    }
    publish(storage.list());
  }

  edits.subscribe(() => {
    let target = shownTarget();
    if (!target) {
      target = { id: environment.newId(), text: null, isOnBranch: () => true };
      targets.push(target);
    }
    targetsOfEdits = targets;
    queueSave(target);
    // The edited run is a lesson of its own.
    if (isEdited()) playlist.setState(null, true);
    publish();
  });
  playlist.subscribe(() => publish());

  let run = record.getCurrentRun().run;
  session.store.subscribe((now, before) => {
    if (record.getCurrentRun().run !== run) {
      run = record.getCurrentRun().run;
      [source, targets] = [null, []];
      flush();
      source = findSource();
      targets = edits.getState()?.run === run ? targetsOfEdits : source ? [source] : [];
      return publish();
    }
    const changed = (['length', 'branches', 'speed', 'playing'] as const).some(
      (key) => now[key] !== before[key],
    );
    if (targets.length === 0 || !changed || now.playing || !isEdited()) return;
    // Events that follow an edit are also part of the lesson.
    const target = shownTarget();
    if (target) queueSave(target);
    publish();
  });

  environment.onStorageChange(() => publish(storage.list()));
  environment.onLeave(() => {
    flush();
    return store.getState().all.some(({ isSaved }) => !isSaved);
  });

  return {
    store,
    find: storage.get,
    savePlaylist({ title, slides, file }, before) {
      const target = { id: before?.draftId ?? environment.newId(), text: before?.file ?? null };
      const editedAt = environment.now();
      put(target, { title, slides: slides.length, events: 0, editedAt, text: file });
      return target.id;
    },
    async open(id, eventIndex, openRunPath = session.openRunPath) {
      flush();
      publish(storage.list());
      const draft = storage.get(id);
      if (!draft) return notices.report(MISSING);
      const loaded = loadScenarioFromText(draft.text);
      if ('problem' in loaded) return notices.report(loaded.problem);
      const { scenario } = loaded;
      requestedId = id;
      // The whole run is replayed: the next save records only what is on the branch.
      const runPath = { deviations: [], length: draft.events };
      await openRunPath(scenario, null, runPath, eventIndex ?? 0, null);
      const isStillOpen = session.store.getState().scenario === scenario;
      if (isStillOpen && eventIndex === undefined && draft.slides > 0) session.lesson.goToSlide(0);
    },
    remove(id) {
      flush();
      storage.remove(id);
      targets = targets.filter((target) => target.id !== id);
      targetsOfEdits = targetsOfEdits.filter((target) => target.id !== id);
      if (source?.id === id) source = null;
      // Storage may now have space for the unsaved drafts.
      for (const draft of storage.list()) if (!draft.isSaved) storage.put(draft.id, draft);
      publish(storage.list());
    },
  };
}

const MISSING = {
  title: 'This draft is not in this browser',
  reason: 'It was deleted, or written in another browser. To share a draft, use Copy link.',
};
