import { offlineStore } from './offlineStore.ts';

/**
 * Sets up offline use for a page that is served by a static host. Browsers refuse this without
 * HTTPS, in some private windows and where storage is blocked, and the page then works online only.
 * @param makesCopy whether to register the service worker that stores the app's files
 */
export async function startOfflineUse(buildId: string, makesCopy: boolean): Promise<void> {
  await Promise.allSettled([holdBuild(buildId), makesCopy && registerServiceWorker(buildId)]);
}

/**
 * Takes a Web Lock named after this build, and holds it for as long as the page is open. While it
 * is held, the service worker keeps this build's files, whichever page registered that worker.
 */
async function holdBuild(buildId: string): Promise<void> {
  await navigator.locks.request(buildId, { mode: 'shared' }, () => new Promise(() => {}));
}

/**
 * Registers the service worker that stores the app for offline use, and watches for updates. A tab
 * reloads only if the user accepts the update in that tab.
 */
async function registerServiceWorker(buildId: string): Promise<void> {
  const { serviceWorker } = navigator;
  serviceWorker.ready.then(
    () => offlineStore.setState({ isAvailableOffline: true }),
    () => {},
  );
  let { controller } = serviceWorker;
  serviceWorker.addEventListener('controllerchange', () => {
    // Another tab has accepted the update.
    void offerUpdate();
    controller = serviceWorker.controller;
  });
  const registration = await serviceWorker.register('service-worker.js');

  /**
   * Watches the service worker that is being installed, and offers the update once it is ready.
   * Each new worker is watched, because any download may fail.
   */
  function watchDownload(): void {
    const worker = registration.installing;
    worker?.addEventListener('statechange', () => {
      if (worker.state === 'installed') void offerUpdate();
    });
  }

  registration.addEventListener('updatefound', watchDownload);
  watchDownload();
  if (registration.waiting) void offerUpdate();
  document.addEventListener('visibilitychange', () => {
    // Checking fails without a connection.
    if (!document.hidden) registration.update().catch(() => {});
  });

  /**
   * Offers the user the new build. A tab has no controlling service worker on a first visit or
   * after a hard reload, and may then be up to date already, so that is checked first.
   */
  async function offerUpdate(): Promise<void> {
    if (controller || !(await isLatestBuild(buildId))) offlineStore.setState({ applyUpdate });
  }

  function applyUpdate(): void {
    if (!registration.waiting) location.reload();
    else {
      serviceWorker.addEventListener('controllerchange', () => location.reload());
      registration.waiting.postMessage({ type: 'SKIP_WAITING' });
    }
  }
}

/**
 * Whether this build is the newest one that the service worker has cached. It relies on each cache
 * being named after the worker's scope and build, and on caches being listed oldest first.
 */
async function isLatestBuild(buildId: string): Promise<boolean> {
  const [{ scope }, names] = await Promise.all([navigator.serviceWorker.ready, caches.keys()]);
  return names.findLast((name) => name.includes(` ${scope} `))?.endsWith(` ${buildId}`) ?? true;
}
