import { useCallback, useContext, useMemo, useSyncExternalStore } from 'react';
import { BREAKPOINTS } from './breakpoints.ts';
import { SheetContext } from './sheetContext.ts';

/**
 * Fixed results for the media queries that diagrams use. They apply inside a static slide (a
 * thumbnail, handout or export), whose layout must not depend on the window.
 */
const ON_A_SHEET: Readonly<Record<string, boolean>> = {
  [BREAKPOINTS.phone]: false,
  [BREAKPOINTS.portrait]: false,
};

export function useMediaQuery(query: string): boolean {
  const list = useMemo(() => matchMedia(query), [query]);
  const subscribe = useCallback(
    (changed: () => void) => {
      list.addEventListener('change', changed);
      return () => list.removeEventListener('change', changed);
    },
    [list],
  );
  const fixed = useContext(SheetContext) ? ON_A_SHEET[query] : undefined;
  return useSyncExternalStore(subscribe, () => fixed ?? list.matches);
}
