// Serves the page offline. Each build has its own cache, which is kept while a tab still runs it.
import { PrecacheController, PrecacheRoute } from 'workbox-precaching';
import { registerRoute } from 'workbox-routing';
import { OFFLINE_MARKER } from '../../bin/offlineMarker.mjs';
import { isLocalUrl } from '../page/pageUrl';

/** Defined by scripts/build/serviceWorker.mjs. */
declare const BUILD: { readonly id: string; readonly files: readonly string[] };

/** The project is compiled with the DOM's types, which exclude those of workers. */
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
/** One origin may host several copies under different paths. */
const CACHE_PREFIX = `paxoscope ${scope} `;
const CACHE_NAME = CACHE_PREFIX + BUILD.id;

const precache = new PrecacheController({ cacheName: CACHE_NAME });
precache.addToCacheList(
  // The names of assets contain a hash, so the browser's HTTP cache may supply them.
  BUILD.files.map((url) => ({ url, revision: url.startsWith('assets/') ? null : BUILD.id })),
);

self.addEventListener('install', (event) =>
  event.waitUntil(precache.install(event).then(rejectOtherBuild)),
);
self.addEventListener('activate', (event) =>
  event.waitUntil(Promise.all([self.clients.claim(), deleteUnusedCaches()])),
);
self.addEventListener('message', ({ data }) => {
  if (data?.type === 'SKIP_WAITING') void self.skipWaiting();
});

const serveCachedPage = precache.createHandlerBoundToURL('index.html');

registerRoute(
  ({ url }) => [scope, `${scope}index.html`].includes(url.origin + url.pathname),
  async (options) => (await yieldToLocalServer()) ?? serveCachedPage(options),
);
registerRoute(new PrecacheRoute(precache, { ignoreURLParametersMatching: [] }));
// A tab asks for the data of its own build, which may be older than this worker.
registerRoute(
  ({ url }) => url.href.startsWith(scope) && url.searchParams.has('build'),
  async ({ request, url }) => {
    const cacheName = CACHE_PREFIX + url.searchParams.get('build');
    const options = { cacheName, ignoreSearch: true, ignoreVary: true };
    return (await caches.match(request, options)) ?? fetch(request);
  },
);
// The code of an older build.
registerRoute(
  ({ url }) => url.href.startsWith(`${scope}assets/`),
  async ({ request }) => (await caches.match(request, { ignoreVary: true })) ?? fetch(request),
);

async function readBuildId(page: Response | undefined): Promise<string | undefined> {
  return OFFLINE_MARKER.exec((await page?.text()) ?? '')?.[1];
}

/** During a deployment, a host may serve files of two builds. The next visit installs again. */
async function rejectOtherBuild(): Promise<void> {
  if ((await readBuildId(await precache.matchPrecache('index.html'))) === BUILD.id) return;
  await caches.delete(CACHE_NAME);
  throw new Error('index.html belongs to another build.');
}

/** Each tab holds a lock named after its build. Caches created after this one may be installing. */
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
 * A local port may since have been taken by another server, such as `npm start`. If so, removes
 * this worker and returns that server's page.
 */
async function yieldToLocalServer(): Promise<Response | null> {
  if (!isLocalUrl(scope)) return null;
  const page = await fetch(scope, { cache: 'no-store' }).catch(() => null);
  if (!page?.ok || page.redirected || (await readBuildId(page.clone()))) return null;
  await self.registration.unregister();
  for (const name of await listCaches()) await caches.delete(name);
  return page;
}
