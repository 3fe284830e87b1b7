import type { PageView } from '../layout';
import type { Enter } from '../url/openPlace';
import { createWorkPlace, type PageStores, type Place } from '../url/place';
import type { WorkStorage } from './workStorage';
import type { Work } from './works';

/** Goes from the open work to another. Each resolves to false if that is gone. */
export interface WorkSwitch {
  /** Undo then brings back the run that was open. Without `visit`, the browser's history gets an entry. */
  show(work: Work | string, view: PageView, visit?: Enter): Promise<boolean>;
  /** Goes back to the run that was replaced last. */
  restore(view: PageView): Promise<boolean>;
}

export function createWorkSwitch(
  { works }: PageStores,
  storage: WorkStorage,
  open: (place: Place, visit?: Enter) => Promise<boolean>,
  addEntry: Enter,
): WorkSwitch {
  /** Work that is in memory is shown before this returns. */
  async function show(wanted: Work | string, view: PageView, visit = addEntry): Promise<boolean> {
    const id = typeof wanted === 'string' ? wanted : wanted.id;
    const [kept, stored] = [works.findKept(wanted), storage.get(id)];
    const enter: Enter = (change) =>
      visit(() => {
        const result = change();
        works.adopt();
        return result;
      });
    if (!kept) return stored ? open(createWorkPlace(stored, view), enter) : false;
    return enter(() => {
      if (kept !== works.getOpen()) kept.reopen?.();
      return open({ kind: 'screen', view });
    });
  }

  return {
    show,
    async restore(view) {
      const replaced = works.listReplaced();
      const [last, earlier] = [replaced.at(-1), replaced.slice(0, -1)];
      if (!last) return false;
      const before = works.getOpen();
      const visit: Enter = (change) => {
        const result = addEntry(change);
        works.setReplaced(earlier);
        return result;
      };
      const isBack = await show(last, view, visit);
      // Otherwise a damaged run would block the way to those before it.
      if (works.getOpen() === before) works.setReplaced(earlier);
      return isBack;
    },
  };
}
