import { isPageReachable } from './scenarios/bundledFiles.ts';
import { importWithStylesheets } from './stylesheets.ts';

/**
 * How long the page waits before it prefetches lazily loaded code, in milliseconds. By then the
 * current screen's own files have arrived, and the user has rarely opened anything else yet.
 */
export const PREFETCH_DELAY_MS = 5000;

/** The error for a lazily loaded part of the app's code that could not be downloaded. */
export class DownloadError extends Error {
  constructor(options?: ErrorOptions) {
    super('Part of Paxoscope could not be downloaded', options);
  }
}

/**
 * Runs a dynamic import, and rejects with a DownloadError if its script or its styles fail. Browsers
 * may remember a failed import until the page is reloaded, so it is not attempted without a connection.
 */
export async function loadCode<Module>(load: () => Promise<Module>): Promise<Module> {
  if (import.meta.env?.PROD && !(await isPageReachable())) throw new DownloadError();
  try {
    return await (import.meta.env?.PROD ? importWithStylesheets(load) : load());
  } catch (cause) {
    throw new DownloadError({ cause });
  }
}
