/**
 * The tag that makes the built page register its service worker. `fileServer` removes it, so that
 * only static hosts serve it.
 */
export const OFFLINE_MARKER = /<meta name="paxoscope-build" content="(\w+)">/;

/** @param {string} buildId */
export const createOfflineMarker = (buildId) =>
  `<meta name="paxoscope-build" content="${buildId}">`;
