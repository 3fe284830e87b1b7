import type { PageView } from '../layout.ts';
import type { Enter } from '../url/openPlace.ts';
import { createSavedRunPlace, type PageStores, type Place } from '../url/place.ts';
import type { RunStorage, Version } from './runStorage.ts';
import type { TrackedRun } from './runTracker.ts';

/**
 * Switches from the open run to another saved or replaced run. Each method resolves to false if
 * that run no longer exists.
 */
export interface RunSwitch {
  /**
   * Opens this version of a run on the screen `view`. Undo then returns to the run that was open.
   * @param visit wraps the change of run. By default, it adds an entry to the browser's history.
   */
  show(run: Version | TrackedRun, view: PageView, visit?: Enter): Promise<boolean>;
  /** Reopens the run that was most recently replaced by another. */
  restore(view: PageView): Promise<boolean>;
}

export function createRunSwitch(
  { tracker }: PageStores,
  storage: RunStorage,
  open: (place: Place, visit?: Enter) => Promise<boolean>,
  addEntry: Enter,
): RunSwitch {
  /**
   * Opens a version of a run. If the run is still in memory, it is shown synchronously, before the
   * promise is returned.
   */
  async function show(
    wanted: Version | TrackedRun,
    view: PageView,
    visit = addEntry,
  ): Promise<boolean> {
    const isInMemory = 'reopen' in wanted && wanted.reopen && !tracker.isDeleted(wanted);
    const kept = isInMemory ? wanted : tracker.findKept(wanted);
    const own = storage.getOwn(wanted.id);
    const stored = own?.revision === wanted.revision ? own : storage.get(wanted.id);
    const enter: Enter = (change) =>
      visit(() => {
        const result = change();
        tracker.adopt();
        return result;
      });
    if (!kept) return stored ? open(createSavedRunPlace(stored, view), enter) : false;
    return enter(() => {
      if (kept !== tracker.getOpen()) kept.reopen?.();
      return open({ kind: 'screen', view });
    });
  }

  return {
    show,
    async restore(view) {
      const replaced = tracker.listReplaced();
      const [last, earlier] = [replaced.at(-1), replaced.slice(0, -1)];
      if (!last) return false;
      const before = tracker.getOpen();
      const visit: Enter = (change) => {
        const result = addEntry(change);
        tracker.setReplaced(earlier);
        return result;
      };
      const isBack = await show(last, view, visit);
      // Otherwise a damaged run would block the way to those before it.
      if (tracker.getOpen() === before) tracker.setReplaced(earlier);
      return isBack;
    },
  };
}
