import { max } from 'd3-array';
import type { ReactNode } from 'react';
import type { LogPicture } from '../layout/layoutLog.ts';
import { getListHeight } from '../storeField.ts';

/**
 * The button above a list of the store's keys that leaves some of them out. `LogMenus` handles its
 * click, as it does a click on a store.
 */
export function AllKeysButton({ model, layout, panels }: LogPicture): ReactNode {
  const store = layout.fields.find(({ form, hasMoreKeys }) => form === 'list' && hasMoreKeys);
  if (!store || !panels) return null;
  const stores = model.rows.flatMap(({ values }) => values.flatMap((value) => value ?? []));
  const keyCount = max(stores, (value) => value.keyCount) ?? 0;
  const listHeight = getListHeight(store.subcolumns?.length ?? 0);
  const firstRowY = panels.gridTop + layout.headHeight + layout.rowHeight / 2;
  const top = firstRowY - Math.max(listHeight, layout.cellHeight) / 2;
  return (
    <button
      type="button"
      className="button button-link log-all-keys"
      style={{ top: `${top}em` }}
      aria-haspopup="dialog"
    >
      {keyCount > (store.subcolumns?.length ?? 0) ? `Show all ${keyCount} keys` : 'Show all keys'}
    </button>
  );
}
