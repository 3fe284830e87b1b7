import { offlineStore } from './offlineStore';

/**
 * Lets the page of a static host work offline. Browsers refuse each part of this without HTTPS, in
 * some private windows and where storage is blocked. The page then works online only.
 */
export async function startOfflineUse(buildId: string, makesCopy: boolean): Promise<void> {
  await Promise.allSettled([holdBuild(buildId), makesCopy && registerServiceWorker()]);
}

/** While the lock is held, a service worker keeps this build's files, whichever page registered it. */
async function holdBuild(buildId: string): Promise<void> {
  await navigator.locks.request(buildId, { mode: 'shared' }, () => new Promise(() => {}));
}

/** Stores the page and watches for updates. Only a tab that accepts one reloads. */
async function registerServiceWorker(): Promise<void> {
  const { serviceWorker } = navigator;
  const offerUpdate = (): void => offlineStore.setState({ applyUpdate });
  serviceWorker.ready.then(
    () => offlineStore.setState({ isAvailableOffline: true }),
    () => {},
  );
  let { controller } = serviceWorker;
  serviceWorker.addEventListener('controllerchange', () => {
    // Another tab has accepted the update.
    if (controller) offerUpdate();
    controller = serviceWorker.controller;
  });
  const registration = await serviceWorker.register('service-worker.js');

  /** Any download may fail, so each one is watched. */
  function watchDownload(): void {
    const worker = registration.installing;
    worker?.addEventListener('statechange', () => {
      if (worker.state === 'installed' && controller) offerUpdate();
    });
  }

  registration.addEventListener('updatefound', watchDownload);
  watchDownload();
  if (registration.waiting && controller) offerUpdate();
  document.addEventListener('visibilitychange', () => {
    // Checking fails without a connection.
    if (!document.hidden) registration.update().catch(() => {});
  });

  function applyUpdate(): void {
    if (!registration.waiting) location.reload();
    else {
      serviceWorker.addEventListener('controllerchange', () => location.reload());
      registration.waiting.postMessage({ type: 'SKIP_WAITING' });
    }
  }
}
