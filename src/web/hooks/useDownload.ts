import { useEffect, useReducer, useRef } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { loadCode, PREFETCH_DELAY_MS } from '../services/loadCode.ts';
import { useEmbeddedIn } from './useEmbeddedIn.ts';
import { useDiagramSession } from './useSession.ts';

type Loader<Module = unknown> = () => Promise<Module>;

const downloaded = new WeakMap<Loader, unknown>();
const downloadCount = createStore<number>(() => 0);

/** How long a module may take to download before the user is told that it is loading. */
const LATE_AFTER_MS = 1000;

/**
 * The number of modules that are needed now and have been downloading for longer than
 * `LATE_AFTER_MS`.
 */
export const lateDownloads = createStore<number>(() => 0);

/**
 * Starts timing a download, and counts it in `lateDownloads` once it is slow.
 * @returns a function to call when the download has ended or is no longer needed
 */
function startWaiting(): () => void {
  let isLate = false;
  const timer = setTimeout(() => {
    isLate = true;
    lateDownloads.setState((count) => count + 1);
  }, LATE_AFTER_MS);
  return () => {
    clearTimeout(timer);
    if (isLate) lateDownloads.setState((count) => count - 1);
    isLate = false;
  };
}

/**
 * Downloads a module ahead of time, so that `useDownload` returns it in its first render. Use this
 * at start-up, when the server is known to be reachable.
 */
export async function preloadPart(load: Loader): Promise<void> {
  downloaded.set(load, await load());
}

async function download(load: Loader): Promise<void> {
  if (downloaded.has(load)) return;
  downloaded.set(load, await loadCode(load));
  downloadCount.setState(downloadCount.getState() + 1);
}

/**
 * Returns a lazily loaded module once other code has downloaded it, and undefined until then. It
 * never starts a download itself.
 */
export const useDownloaded = <Module>(load: Loader<Module>): Module | undefined =>
  useStore(downloadCount, () => downloaded.get(load) as Module | undefined);

/**
 * Downloads a module with a dynamic import and returns it, or undefined until it has arrived.
 * @param load a constant function that imports the module, or null while the module is not needed
 * @param onFailure undoes the action that needed the module. It is called before the error is
 *   reported.
 */
export function useDownload<Module>(
  load: Loader<Module> | null,
  onFailure: () => unknown,
): Module | undefined {
  const { reportError } = useDiagramSession();
  const [, renderAgain] = useReducer((count: number) => count + 1, 0);
  const code = (load ? downloaded.get(load) : undefined) as Module | undefined;
  const latestOnFailure = useRef(onFailure);
  latestOnFailure.current = onFailure;
  useEffect(() => {
    if (code || !load) return;
    let isWanted = true;
    const stopWaiting = startWaiting();
    download(load).then(renderAgain, async (error) => {
      stopWaiting();
      if (!isWanted) return;
      await latestOnFailure.current();
      reportError(error);
    });
    return () => {
      isWanted = false;
      stopWaiting();
    };
  }, [code, load, reportError]);
  return code;
}

/**
 * Downloads the module of a closed panel or dialog in the background, so that it later opens at
 * once, even offline. A failure is reported only if the user opens it and the download fails again.
 */
export function usePrefetch(load: Loader): void {
  // An embedded app downloads only what it shows.
  const isEmbedded = useEmbeddedIn() !== null;
  useEffect(() => {
    if (isEmbedded) return;
    const timer = setTimeout(() => download(load).catch(() => {}), PREFETCH_DELAY_MS);
    return () => clearTimeout(timer);
  }, [load, isEmbedded]);
}
