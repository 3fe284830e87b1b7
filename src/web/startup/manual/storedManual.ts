// The service worker's part for the manual. The manual has a cache of its own, because it is stored
// only once somebody has opened it.
import { createTextResponse } from '../../services/offline/textResponse.ts';
import type { ManualArchive } from './types.ts';

/** How long a stored page waits for a newer one, so that a poor network does not block reading. */
const NETWORK_PATIENCE_MS = 3000;

export interface StoredManual {
  /** The URL of the manual's folder, which is also the name of its cache. */
  readonly folder: string;
  /** Downloads the whole manual, and replaces the stored copy. A failure keeps the old copy. */
  store(): Promise<void>;
  /** Answers a request for one of the manual's files. */
  serve(request: Request): Promise<Response>;
}

export function createStoredManual(scope: string): StoredManual {
  const folder = `${scope}manual/`;
  let storing: Promise<void> | undefined;

  async function replaceCopy(): Promise<void> {
    const toRequest = (url: string): Request => new Request(folder + url, { cache: 'no-cache' });
    const { texts, pictures }: ManualArchive = await (
      await fetch(toRequest('archive.json'))
    ).json();
    const cache = await caches.open(folder);
    await cache.addAll(pictures.map(toRequest));
    for (const [url, text] of Object.entries(texts))
      await cache.put(folder + url, createTextResponse(url, text));
    const current = [...pictures, ...Object.keys(texts)].map((url) => folder + url);
    for (const { url } of await cache.keys()) if (!current.includes(url)) await cache.delete(url);
  }

  async function serve(request: Request): Promise<Response> {
    const url = new URL(request.url);
    // Some hosts redirect to the address of a page without its extension.
    url.pathname = url.pathname.replace(/\/$/, '/index').replace(/\/[\w-]+$/, '$&.html');
    const options = { cacheName: folder, ignoreVary: true };
    // A URL with a revision always has the same content.
    const exact = url.searchParams.has('v') && (await caches.match(url, options));
    if (exact) return exact;
    const stored = await caches.match(url, { ...options, ignoreSearch: true });
    if (!stored) return fetch(request);
    return Promise.race([
      fetch(request).then(
        (fresh) => (fresh.status >= 500 ? stored : fresh),
        () => stored,
      ),
      new Promise<Response>((resolve) => setTimeout(resolve, NETWORK_PATIENCE_MS, stored)),
    ]);
  }

  return {
    folder,
    serve,
    store() {
      // Every page that the reader opens during the download asks again.
      storing ??= replaceCopy().finally(() => {
        storing = undefined;
      });
      return storing;
    },
  };
}
