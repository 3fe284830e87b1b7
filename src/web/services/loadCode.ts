import { isPageReachable } from './scenarios/bundledFiles.ts';
import { importWithStylesheets } from './stylesheets.ts';

/** By then the screen's own files have arrived, and the user has seldom opened anything yet. */
export const PREFETCH_DELAY_MS = 5000;

/** Some of the page's own code could not be fetched. */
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
