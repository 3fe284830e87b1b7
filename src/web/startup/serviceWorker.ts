// Serves the page offline. Each build has its own cache, which is kept while a tab still runs it.
import { PrecacheController, PrecacheRoute } from 'workbox-precaching';
import { registerRoute, setCatchHandler } from 'workbox-routing';
import { OFFLINE_MARKER } from '../../../bin/offlineMarker.mjs';
import { createTextResponse } from '../services/offline/textResponse.ts';
import { isLocalUrl } from '../services/url/pageUrl.ts';
import { createStoredManual } from './manual/storedManual.ts';

/** Describes the current build and its files. scripts/build/serviceWorker.ts injects it. */
declare const BUILD: {
  readonly id: string;
  readonly files: readonly string[];
  /**
   * The entries of `files` that are archives. Each is a JSON object that maps the URLs of many
   * small files to their contents.
   */
  readonly archives: readonly string[];
  /** The folders whose files are all packed into the archives. */
  readonly archivedFolders: readonly string[];
};

/**
 * The service worker's global scope. It is declared by hand, because the project is compiled with
 * the DOM's types, which exclude those of workers.
 */
declare const self: {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: { claim(): Promise<void> };
  skipWaiting(): Promise<void>;
  addEventListener(
    type: 'install' | 'activate' | 'message',
    listener: (event: MessageEvent & { waitUntil(work: Promise<unknown>): void }) => void,
  ): void;
};

const { scope } = self.registration;
/**
 * The prefix of this app's cache names. It includes the scope, because one origin may host several
 * copies of the app under different paths.
 */
const CACHE_PREFIX = `paxoscope ${scope} `;
const CACHE_NAME = CACHE_PREFIX + BUILD.id;

/**
 * Whether a file is a build asset. An asset's name contains a hash of its content, so any cached
 * copy with that name is valid.
 */
const isAsset = (file: string): boolean => file.startsWith('assets/');

const manual = createStoredManual(scope);
const precache = new PrecacheController({ cacheName: CACHE_NAME });
precache.addToCacheList(
  BUILD.files.map((url) => ({ url, revision: isAsset(url) ? null : BUILD.id })),
);

self.addEventListener('install', (event) =>
  event.waitUntil(
    reuseAssets()
      .then(() => precache.install(event))
      .then(finishInstall)
      .then(updateManual),
  ),
);
self.addEventListener('activate', (event) =>
  event.waitUntil(Promise.all([self.clients.claim(), deleteUnusedCaches()])),
);
self.addEventListener('message', (event) => {
  if (event.data?.type === 'SKIP_WAITING') void self.skipWaiting();
  if (event.data?.type === 'STORE_MANUAL') event.waitUntil(manual.store());
});

const serveCachedPage = precache.createHandlerBoundToURL('index.html');

registerRoute(
  ({ url }) => [scope, `${scope}index.html`].includes(url.origin + url.pathname),
  async (options) => (await yieldToLocalServer()) ?? serveCachedPage(options),
);
registerRoute(new PrecacheRoute(precache, { ignoreURLParametersMatching: [] }));
// A tab asks for the data of its own build, which may be older than this worker.
registerRoute(
  ({ url }) => url.href.startsWith(scope) && (url.searchParams.has('build') || isArchived(url)),
  async ({ request, url }) => {
    const cacheName = CACHE_PREFIX + (url.searchParams.get('build') ?? BUILD.id);
    const options = { cacheName, ignoreSearch: true, ignoreVary: true };
    const cached = await caches.match(request, options);
    if (cached) return cached;
    // A link to a reworded scenario has no released file, and must not wait for a poor network.
    const isAbsent = url.href.startsWith(`${scope}released/`) && (await caches.has(cacheName));
    return isAbsent ? new Response(null, { status: 404 }) : fetch(request);
  },
);
// The archived assets, and the code of an older build.
registerRoute(
  ({ url }) => url.href.startsWith(`${scope}assets/`),
  async ({ request }) => (await caches.match(request, { ignoreVary: true })) ?? fetch(request),
);
registerRoute(
  ({ url }) => url.href.startsWith(manual.folder),
  ({ request }) => manual.serve(request),
);
// The manual links to the schemas, which are not stored.
registerRoute(
  ({ url }) => url.href.startsWith(scope) && url.pathname.endsWith('.schema.json'),
  ({ request }) => fetch(request),
);
setCatchHandler(async ({ request }) =>
  request.mode === 'navigate' ? createTextResponse('offline.html', OFFLINE_PAGE) : Response.error(),
);

/** What a link shows, instead of the browser's error, if it leads to a file that is not stored. */
const OFFLINE_PAGE = `<!doctype html>
<html lang="en">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>No connection · Paxoscope</title>
<main>
<h1>This page needs a connection</h1>
<p>It is not stored in this browser. Reload it when you are online again.</p>
<p><a href="${scope}">Open Paxoscope</a>, which works offline.</p>
</main>`;

/**
 * Downloads the manual of this build if an earlier one is stored. A failure does not hold up the
 * app's update, because the manual asks again when it is next opened.
 */
async function updateManual(): Promise<void> {
  if (await caches.has(manual.folder)) await manual.store().catch(() => {});
}

async function readBuildId(page: Response | undefined): Promise<string | undefined> {
  return OFFLINE_MARKER.exec((await page?.text()) ?? '')?.[1];
}

const isArchived = ({ href }: URL): boolean =>
  BUILD.archivedFolders.some((folder) => href.startsWith(`${scope}${folder}/`));

/** Copies unchanged assets from the caches of earlier builds. Workbox downloads only the rest. */
async function reuseAssets(): Promise<void> {
  const cache = await caches.open(CACHE_NAME);
  for (const url of BUILD.files.filter(isAsset)) {
    const stored = await caches.match(url, { ignoreVary: true });
    // Some hosts answer with the page itself for a missing file.
    if (stored && !stored.headers.get('Content-Type')?.startsWith('text/html'))
      await cache.put(url, stored);
  }
}

/**
 * Checks that the cached index.html belongs to this build, and unpacks the archives. During a
 * deployment, a host may serve files from two builds. The install then fails and deletes its cache,
 * and the next visit tries again.
 */
async function finishInstall(): Promise<void> {
  try {
    if ((await readBuildId(await precache.matchPrecache('index.html'))) !== BUILD.id)
      throw new Error('index.html belongs to another build.');
    for (const url of BUILD.archives) await unpackArchive(url);
  } catch (error) {
    await caches.delete(CACHE_NAME);
    throw error;
  }
}

async function unpackArchive(archiveUrl: string): Promise<void> {
  const cache = await caches.open(CACHE_NAME);
  const archive = await precache.matchPrecache(archiveUrl);
  const texts: Record<string, string> = await archive?.json();
  await Promise.all(
    Object.entries(texts).map(([url, text]) => cache.put(url, createTextResponse(url, text))),
  );
}

/**
 * Deletes the caches of older builds that no open tab uses. Each tab holds a Web Lock named after
 * its build. Caches newer than this one are kept, because they may still be installing.
 */
async function deleteUnusedCaches(): Promise<void> {
  const { held = [] } = await navigator.locks.query();
  const inUse = held.map(({ name }) => CACHE_PREFIX + name);
  const names = await listCaches();
  for (const name of names.slice(0, names.indexOf(CACHE_NAME)))
    if (!inUse.includes(name)) await caches.delete(name);
}

const listCaches = async () =>
  (await caches.keys()).filter((name) => name.startsWith(CACHE_PREFIX));

/**
 * Checks whether another local server, such as `npm start`, now uses the port from which this
 * worker was installed. If so, it unregisters this worker and returns that server's page. Otherwise
 * it returns null.
 */
async function yieldToLocalServer(): Promise<Response | null> {
  if (!isLocalUrl(scope)) return null;
  const page = await fetch(scope, { cache: 'no-store' }).catch(() => null);
  if (!page?.ok || page.redirected || (await readBuildId(page.clone()))) return null;
  await self.registration.unregister();
  for (const name of [...(await listCaches()), manual.folder]) await caches.delete(name);
  return page;
}
