import type { WatchedFileSource } from '../screens/trace-viewer/files/followFiles.ts';
import { yieldToBrowser } from '../services/browser.ts';

/**
 * Reads the log files that `paxoscope watch` is watching, from the local server that also serves
 * this page.
 */
export const watchServerFileSource: WatchedFileSource = {
  list: () =>
    fetch('watch')
      .then((response) => response.json())
      .catch(() => null),
  read: (index) => fetchBlob(`watch/${index}`),
  readPatterns: () => fetchBlob('watch/patterns'),
  readAcceptors: async () => (await fetchBlob('watch/acceptors')).text(),
  now: () => performance.now(),
  sleep: yieldToBrowser,
};

async function fetchBlob(path: string): Promise<Blob> {
  const response = await fetch(path);
  if (!response.ok) throw new Error(`the server answered ${response.status}`);
  return response.blob();
}
