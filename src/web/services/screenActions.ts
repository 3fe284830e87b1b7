import type { StoreApi } from 'zustand/vanilla';
import type { Scenario } from '#engine/scenario/format/index';
import type { RunPath } from '#engine/scenario/sharing/replay';
import { isJsonEqual } from '#lib/json';
import type { WayBack } from './course/wayBack';
import { type HomePart, openEditor, type PageView } from './layout';
import { canUndoReplace, isSandboxView, type SandboxRuns } from './saving/sandboxRuns';
import type { Navigation } from './url/navigation';
import type { PageStores, Place } from './url/place';
import type { PracticeLink } from './url/practiceLink';
import type { ReferencePosition } from './url/referenceLink';

/** Moving between the screens. None of these loses the user's run. */
export interface ScreenActions {
  /** Opens a place, and adds a history entry. */
  goTo(place: Place): Promise<void>;
  readonly wayBack: StoreApi<WayBack>;
  showHome(part: HomePart): void;
  showCheck(): void;
  /** Without a link, shows the problem that was open last. */
  showPractice(link?: PracticeLink): void;
  /** Shows *The algorithm on one page*, and closes the open dialog. */
  showReference(position: ReferencePosition): void;
  /** Returns to the user's run, or starts one. */
  showSandbox(): Promise<void>;
  /** Opens the editor on the user's run, or on a new one. */
  showEditor(): Promise<void>;
  /** Returns to the user's run. If they have none, continues this one, such as Home's. */
  continueInSandbox(scenario: Scenario, path: RunPath): Promise<void>;
  /** Brings back the run that the open one replaced. */
  undoReplace(): void;
}

interface ScreenOptions extends Pick<ScreenActions, 'goTo' | 'wayBack'> {
  readonly page: PageStores;
  readonly runs: SandboxRuns;
  readonly visit: Navigation['visit'];
  /** Opens a place in the current history entry. */
  open(place: Place): Promise<unknown>;
  /** Opens the sandbox run of an earlier visit, or else a new one. */
  openSandbox(): Promise<void>;
}

export function createScreenActions({
  page,
  runs,
  visit,
  goTo,
  open,
  wayBack,
  openSandbox,
}: ScreenOptions): ScreenActions {
  const { session, layout, imported } = page;
  /** Whether Details was open when the user last left the sandbox. */
  let sandboxView: PageView = 'sandbox';
  layout.subscribe((_, { view }) => {
    if (view === 'sandbox' || view === 'bench') sandboxView = view;
  });

  async function showSandbox(): Promise<void> {
    const { view } = layout.getState();
    const isInSandbox = isSandboxView(view) && view !== 'write';
    if (isInSandbox && imported.getState()) imported.setState(null, true);
    else if (runs.isOpen()) {
      if (!isInSandbox) await goTo({ kind: 'screen', view: sandboxView });
    } else if (session.store.getState().hasReplacedRun)
      await visit(() => {
        runs.restore();
        return open({ kind: 'screen', view: isInSandbox ? view : sandboxView });
      });
    else await openSandbox();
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
      runs.forget();
      await opened;
    },
    undoReplace(): void {
      if (!canUndoReplace(session.store.getState())) return;
      visit(runs.restore);
      session.notices.showToast('Your previous run is back.');
    },
  };
}
