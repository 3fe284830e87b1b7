import type { Run } from '#engine/scenario/run';
import { isOwnRun, isPuzzle } from '#engine/scenario/runKinds';
import type { PageView } from '../layout';
import type { Enter } from '../url/openPlace';
import { createStoredRunPlace, type PageStores, type Place } from '../url/place';
import { getRunTarget, setRunTarget } from './runIds';
import type { RunStorage } from './runStorage';

/** How many replaced runs Undo can bring back. */
const MAX_REPLACED_RUNS = 10;

export const isSandboxView = (view: PageView): boolean =>
  view === 'sandbox' || view === 'bench' || view === 'write';

/** A run that can be opened again. */
export interface KeptRun {
  readonly id: string;
  /** Of the version in memory. */
  readonly revision?: string | null;
  /** Spares the replay of its record, while the run is still in memory. */
  reopen?(): void;
}

/** The user's runs in the sandbox: the open one, and those that it has replaced. */
export interface SandboxRuns {
  /** The open run is the user's, even if another screen is shown. */
  isOpen(): boolean;
  /** Counts the open run as the user's, although they have not left the sandbox with it. */
  adopt(): void;
  /** Oldest first. */
  getReplaced(): readonly string[];
  setReplaced(ids: readonly string[]): void;
  keepOpenRun(): KeptRun;
  /** Opens a run in place of the open one, which Undo can then bring back. False if it is gone. */
  show(run: KeptRun, view: PageView, visit?: Enter): Promise<boolean>;
  /** Likewise, but in its stored version if another tab has gone on with it. */
  showStored(id: string, view: PageView, visit: Enter): Promise<boolean>;
  /** Goes back to the run that was replaced last. False if there is none. */
  restore(view: PageView, visit: Enter): Promise<boolean>;
}

interface SandboxRunsOptions {
  readonly page: PageStores;
  readonly storage: RunStorage;
  open(place: Place, visit?: Enter): Promise<boolean>;
  /** Stores the open run, which is about to be replaced. */
  saveReplaced(): void;
}

export function keepSandboxRuns({
  page,
  storage,
  open,
  saveReplaced,
}: SandboxRunsOptions): SandboxRuns {
  const { session, layout, order } = page;
  const { store, record } = session;
  let replaced: readonly KeptRun[] = [];
  /** The user's run that was open when they last left the sandbox. */
  let left: Run | null = null;
  /** True while a kept run is being opened, which arranges the replaced ones by itself. */
  let isSwitching = false;

  const getRun = (): Run => record.getCurrentRun().run;

  /** A puzzle is not the user's work, nor is a lesson that was only looked at in the sandbox. */
  function isOwnWork(): boolean {
    const { scenario, undoable } = store.getState();
    if (isPuzzle(scenario)) return false;
    const hasActed = undoable > 0 || record.getCurrentRun().path.deviations.length > 0;
    return hasActed || scenario.playback?.step !== 'beats';
  }

  function isOpen(): boolean {
    const { view } = layout.getState();
    if (isSandboxView(view)) return isOwnWork();
    const { scenario, undoable } = store.getState();
    // A lecturer can begin a run, or an experiment, without leaving the presentation.
    const isMadeInPresent = isOwnRun(scenario) && undoable > 0 && !order.getState();
    return getRun() === left || (isMadeInPresent && isOwnWork());
  }

  function adopt(): void {
    if (isOwnWork()) left = getRun();
  }

  function setReplaced(runs: typeof replaced, before = replaced): void {
    replaced = runs.slice(-MAX_REPLACED_RUNS);
    // A run without an action is stored only as long as Undo can reach it.
    for (const { id } of before)
      if (!replaced.some((run) => run.id === id) && storage.get(id)?.revision === null)
        storage.remove(id);
    store.setState({ hasReplacedRun: replaced.length > 0 });
  }

  const findStored = (ids: readonly string[]): readonly KeptRun[] =>
    ids.filter((id) => storage.get(id)).map((id) => ({ id }));

  function keepOpenRun(): KeptRun {
    const [target, reopen] = [getRunTarget(getRun()), session.keepRun()];
    return {
      ...target,
      reopen() {
        reopen();
        // A run that was replaced during its replay begins anew.
        setRunTarget(getRun(), target);
      },
    };
  }

  /** Stores the open run if it is the user's, and returns it as a list of one. */
  function leaveOpenRun(): readonly KeptRun[] {
    if (!isOpen()) return [];
    saveReplaced();
    return [keepOpenRun()];
  }

  async function switchTo(
    run: KeptRun,
    view: PageView,
    visit: Enter,
    isUndo: boolean,
  ): Promise<boolean> {
    const stored = storage.get(run.id);
    const enter: Enter = (change) =>
      visit(() => {
        const isOther = ({ id }: KeptRun): boolean => id !== run.id;
        const known = [...replaced, ...leaveOpenRun()].filter(isOther);
        const ofRecord = findStored(stored?.replaces ?? []).filter(
          (one) => !known.some(({ id }) => id === one.id),
        );
        isSwitching = true;
        try {
          return change();
        } finally {
          isSwitching = false;
          const withRecords = run.reopen ? known : [...ofRecord, ...known];
          setReplaced(isUndo ? replaced.filter(isOther) : withRecords, [run, ...known]);
          adopt();
        }
      });
    if (!run.reopen)
      return stored ? open(createStoredRunPlace(stored.run, stored, view), enter) : false;
    return enter(() => {
      run.reopen?.();
      return open({ kind: 'screen', view });
    });
  }

  layout.subscribe(({ view }, before) => {
    if (isSandboxView(before.view) && !isSandboxView(view)) adopt();
  });
  session.onReplace(() => isSwitching || setReplaced([...replaced, ...leaveOpenRun()]));

  return {
    isOpen,
    adopt,
    keepOpenRun,
    getReplaced: () => replaced.map(({ id }) => id),
    setReplaced: (ids) => setReplaced(findStored(ids)),
    show: (run, view, visit = (change) => change()) =>
      switchTo(
        run.reopen ? run : (replaced.find(({ id }) => id === run.id) ?? run),
        view,
        visit,
        false,
      ),
    async showStored(id, view, visit) {
      const stored = storage.get(id);
      const isSame = (run: KeptRun): boolean => run.id === id && run.revision === stored?.revision;
      if (isSame(getRunTarget(getRun()))) return true;
      return switchTo(replaced.find(isSame) ?? { id }, view, visit, false);
    },
    async restore(view, visit) {
      const last = replaced.at(-1);
      if (!last) return false;
      const isBack = await switchTo(last, view, visit, true);
      // Otherwise a record that is gone or damaged would block the way to the earlier runs.
      setReplaced(replaced.filter((run) => run !== last));
      return isBack;
    },
  };
}
