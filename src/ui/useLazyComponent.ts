import { type ComponentType, useCallback, useState } from 'react';

/**
 * Returns a component (null until loaded) and a function that loads it. If loading fails, the
 * caller's fallback stays in place, the page reports the error, and the next call retries.
 */
export function useLazyComponent<P extends object>(
  load: () => Promise<ComponentType<P>>,
): readonly [View: ComponentType<P> | null, ask: () => Promise<void>] {
  const [View, setView] = useState<ComponentType<P> | null>(null);
  const startLoading = useCallback(async () => {
    const loaded = await load();
    setView(() => loaded);
  }, [load]);
  return [View, startLoading];
}
