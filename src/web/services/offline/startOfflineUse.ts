import { offlineStore } from './offlineStore.ts';

/**
 * Lets the page of a static host work offline. Browsers refuse each part of this without HTTPS, in
 * some private windows and where storage is blocked. The page then works online only.
 */
export async function startOfflineUse(buildId: string, makesCopy: boolean): Promise<void> {
  await Promise.allSettled([holdBuild(buildId), makesCopy && registerServiceWorker(buildId)]);
}

/** While the lock is held, a service worker keeps this build's files, whichever page registered it. */
async function holdBuild(buildId: string): Promise<void> {
  await navigator.locks.request(buildId, { mode: 'shared' }, () => new Promise(() => {}));
}

/** Stores the page and watches for updates. Only a tab that accepts one reloads. */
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

  /** Any download may fail, so each one is watched. */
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

  /** A tab has no controller on a first visit or after a hard reload, and may then be up to date. */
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

/** The worker names each cache after its scope and build, and they are listed from the oldest. */
async function isLatestBuild(buildId: string): Promise<boolean> {
  const [{ scope }, names] = await Promise.all([navigator.serviceWorker.ready, caches.keys()]);
  return names.findLast((name) => name.includes(` ${scope} `))?.endsWith(` ${buildId}`) ?? true;
}
