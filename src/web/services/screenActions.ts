import type { StoreApi } from 'zustand/vanilla';
import type { Scenario } from '#engine/scenario/format/index';
import { digestRun } from '#engine/scenario/sharing/digests';
import { decodeRunLink } from '#engine/scenario/sharing/link/codec';
import type { RunPath } from '#engine/scenario/sharing/replay';
import { isJsonEqual } from '#lib/json';
import type { WayBack } from './course/wayBack.ts';
import { type HomePart, isSandboxView, openEditor, type PageView } from './layout.ts';
import type { RunStorage } from './saving/runStorage.ts';
import type { RunSwitch } from './saving/switchRun.ts';
import { createSavedRunPlace, type PageStores, type Place } from './url/place.ts';
import type { PracticeLink } from './url/practiceLink.ts';
import type { ReferencePosition } from './url/referenceLink.ts';
import { selectionTargetSchema } from './url/sessionLink.ts';

/** The actions that navigate between the app's screens. None of them loses the user's run. */
export interface ScreenActions {
  /**
   * Opens a place (a screen together with its content), and adds an entry to the browser's history.
   */
  goTo(place: Place): Promise<void>;
  readonly wayBack: StoreApi<WayBack>;
  showHome(part: HomePart): void;
  showCheck(): void;
  /**
   * Shows the *Practice* screen with the problem that `link` names, or else with the problem that
   * was open last.
   */
  showPractice(link?: PracticeLink): void;
  /** Shows *The algorithm on one page*, and closes the open dialog. */
  showReference(position: ReferencePosition): void;
  /** Shows the sandbox with the user's own run, or with a new run if they have none. */
  showSandbox(): Promise<void>;
  /** Opens the lesson editor on the user's own run, or on a new run if they have none. */
  showEditor(): Promise<void>;
  /**
   * Shows the sandbox with the user's own run. If they have none, it opens the given run there
   * instead, such as the one that Home was playing.
   */
  continueInSandbox(scenario: Scenario, path: RunPath): Promise<void>;
  /** Opens the saved run or exercise attempt with this id. */
  showRun(id: string): Promise<void>;
  /**
   * Returns the id of a saved attempt that the student can continue in the open exercise. It
   * prefers the latest attempt that has moves, and then the latest without any. Returns undefined
   * once the student has made a move.
   */
  findAttempt(): string | undefined;
  /** Continues the saved exercise attempt with this id, within the lesson that is open. */
  continueAttempt(id: string): Promise<void>;
}

interface ScreenOptions extends Pick<ScreenActions, 'goTo' | 'wayBack'> {
  readonly page: PageStores;
  readonly runSwitch: RunSwitch;
  readonly storage: RunStorage;
  /** Opens a new run in the sandbox. */
  openSandbox(): Promise<void>;
}

export function createScreenActions({
  page,
  runSwitch,
  storage,
  goTo,
  wayBack,
  openSandbox,
}: ScreenOptions): ScreenActions {
  const { session, layout, imported, tracker } = page;
  /** The form of the sandbox that the user last saw, which is `bench` if *Details* was open. */
  let sandboxView: PageView = 'sandbox';
  layout.subscribe((_, { view }) => {
    if (view === 'sandbox' || view === 'bench') sandboxView = view;
  });

  async function showSandbox(): Promise<void> {
    const { view } = layout.getState();
    const before = session.record.getCurrentRun().run;
    const earlier = session.store.getState().problem;
    const isInSandbox = isSandboxView(view) && view !== 'write';
    if (isInSandbox && imported.getState()) imported.setState(null, true);
    else if (tracker.isSandboxRun()) {
      if (!isInSandbox) await goTo({ kind: 'screen', view: sandboxView });
    } else {
      // On a new visit to the site, continue the latest run from an earlier visit.
      if (tracker.listReplaced().length === 0)
        tracker.setReplaced(tracker.findSaved(listLatestRuns()));
      if (await runSwitch.restore(isInSandbox ? view : sandboxView)) return;
      const { problem } = session.store.getState();
      if (session.record.getCurrentRun().run !== before || layout.getState().view !== view) return;
      await openSandbox();
      // Opening a run clears the problem, but the user must still learn why theirs was not restored.
      if (problem && problem !== earlier) session.notices.report(problem);
    }
  }

  function listLatestRuns(): readonly string[] {
    const latest = storage.listRuns().find(({ exercise }) => !exercise);
    return latest ? [...(storage.get(latest.id)?.replaces ?? []), latest.id] : [];
  }

  function hasMoves(id: string): boolean {
    const decoded = decodeRunLink(storage.get(id)?.run ?? '', selectionTargetSchema);
    return decoded.ok && decoded.link.path.deviations.length > 0;
  }

  return {
    showHome: (part: HomePart): void => void goTo({ kind: 'screen', view: 'home', part }),
    wayBack,
    goTo,
    showCheck: (): void => void goTo({ kind: 'screen', view: 'check' }),
    showPractice: (practice = layout.getState().practice): void =>
      void goTo({ kind: 'screen', view: 'practice', practice }),
    showReference(reference: ReferencePosition): void {
      session.openForm(null);
      void goTo({ kind: 'screen', view: 'reference', reference });
    },
    showSandbox,
    async showEditor(): Promise<void> {
      if (layout.getState().view !== 'write') {
        await showSandbox();
        openEditor(layout);
      }
      layout.setState({ libraryMode: null });
    },
    async continueInSandbox(scenario: Scenario, path: RunPath): Promise<void> {
      await showSandbox();
      const own = session.store.getState();
      if (own.length > 0 || own.hasReplacedRun || !isJsonEqual(own.scenario, scenario)) return;
      const opened = session.openRunPath(scenario, null, path, path.length, null);
      tracker.setReplaced([]);
      await opened;
    },
    async showRun(id: string): Promise<void> {
      const { view } = layout.getState();
      const stored = storage.get(id);
      const inSandbox = isSandboxView(view) ? view : sandboxView;
      if (stored) await runSwitch.show(stored, stored.exercise ? 'stage' : inSandbox);
      else session.notices.showToast('That run is no longer in this browser.');
    },
    findAttempt() {
      const open = tracker.getOpen();
      const isAttempt = open.kind === 'attempt';
      if (isAttempt && session.exercise.getAttempt()?.hasBegun) return undefined;
      const digest = digestRun(session.store.getState().scenario);
      const ids = storage
        .listRuns()
        .flatMap(({ id, exercise }) => (exercise === digest && id !== open.id ? id : []));
      // Undo may bring back the moves of an attempt that was started over.
      return ids.find(hasMoves) ?? (isAttempt ? undefined : ids[0]);
    },
    async continueAttempt(id: string): Promise<void> {
      const stored = storage.get(id);
      if (stored) await goTo(createSavedRunPlace({ ...stored, keepsScenario: true }, 'stage'));
      else session.notices.showToast('That attempt is no longer in this browser.');
    },
  };
}
