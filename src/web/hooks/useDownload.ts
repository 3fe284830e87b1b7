import { useEffect, useReducer, useRef } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { loadCode, PREFETCH_DELAY_MS } from '../services/loadCode.ts';
import { useEmbeddedIn } from './useEmbeddedIn.ts';
import { useDiagramSession } from './useSession.ts';

type Loader<Module = unknown> = () => Promise<Module>;

const downloaded = new WeakMap<Loader, unknown>();
const downloadCount = createStore<number>(() => 0);

/** A part that arrives sooner needs no notice. */
const LATE_AFTER_MS = 1000;

/** How many of the parts that are wanted now are late. */
export const lateDownloads = createStore<number>(() => 0);

/** @returns a function that ends the wait */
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

/** Lets `useDownload` return the module in its first render. For start-up, when the page is known to be reachable. */
export async function preloadPart(load: Loader): Promise<void> {
  downloaded.set(load, await load());
}

async function download(load: Loader): Promise<void> {
  if (downloaded.has(load)) return;
  downloaded.set(load, await loadCode(load));
  downloadCount.setState(downloadCount.getState() + 1);
}

/** The module, once something else has downloaded it. This never asks the network itself. */
export const useDownloaded = <Module>(load: Loader<Module>): Module | undefined =>
  useStore(downloadCount, () => downloaded.get(load) as Module | undefined);

/**
 * The module of a dynamic import, or undefined until it has arrived. `load` must be a constant, or
 * null while the module is not wanted.
 * @param onFailure undoes what asked for the module, before the error is reported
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
 * Downloads a closed part's module in the background, so that it opens at once and without a
 * connection. A failure is reported only if the part is opened and fails again.
 */
export function usePrefetch(load: Loader): void {
  // An embed downloads only what it shows.
  const isEmbedded = useEmbeddedIn() !== null;
  useEffect(() => {
    if (isEmbedded) return;
    const timer = setTimeout(() => download(load).catch(() => {}), PREFETCH_DELAY_MS);
    return () => clearTimeout(timer);
  }, [load, isEmbedded]);
}
