import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { SECURITY_HEADERS } from './securityHeaders.mjs';

/** The most that the page reads of a trace, across all its files. */
const MAX_BYTES = 5 * 1024 * 1024;
const LOOK_EVERY_MS = 200;

/**
 * @typedef {object} WatchedFile
 * @property {string} name as given on the command line
 * @property {string | null} version changes whenever the file does; null while the file does not exist
 * @property {boolean} isLong whether only its beginning is read
 */

/**
 * The current status of each file.
 * @param {readonly string[]} paths
 * @returns {Promise<WatchedFile[]>}
 */
export function lookAt(paths) {
  return Promise.all(
    paths.map(async (name) => {
      const found = await stat(name).catch(() => null);
      if (!found?.isFile()) return { name, version: null, isLong: false };
      const version = [found.ino, found.size, found.mtimeMs].join(' ');
      return { name, version, isLong: found.size > shareOf(paths) };
    }),
  );
}

/**
 * Reads one file, up to the size limit.
 * @param {readonly string[]} paths
 * @param {number} index
 */
export function beginningOf(paths, index) {
  return buffer(createReadStream(paths[index] ?? '', { end: shareOf(paths) - 1 }));
}

const shareOf = (/** @type {readonly string[]} */ { length }) => Math.floor(MAX_BYTES / length);

/**
 * Routes for the watched files: `/watch` streams changes, and `/watch/N` returns file N.
 * @param {readonly string[]} paths
 * @returns {import('./fileServer.mjs').Answer}
 */
export function watchedFiles(paths) {
  return (request, response) => {
    const asked = /^\/watch(?:\/(\d+))?$/.exec(request.url ?? '');
    if (!asked || !isForThisMachine(request)) return false;
    const [, index] = asked;
    if (index === undefined) void tellChanges(paths, response);
    else
      beginningOf(paths, Number(index)).then(
        (content) => response.writeHead(200, headers('application/octet-stream')).end(content),
        () => response.writeHead(404, headers('text/plain')).end(),
      );
    return true;
  };
}

/** Checks the Host header, so that another site cannot read the files through DNS rebinding. */
function isForThisMachine({ headers: { host = '' } }) {
  return /^(127\.0\.0\.1|localhost)(:\d+)?$/.test(host);
}

const headers = (/** @type {string} */ type) => {
  return { ...SECURITY_HEADERS, 'Content-Type': type, 'Cache-Control': 'no-store' };
};

/**
 * @param {readonly string[]} paths
 * @param {import('node:http').ServerResponse} response
 */
async function tellChanges(paths, response) {
  response.writeHead(200, headers('text/event-stream'));
  for (let told = ''; !response.destroyed; await sleep(LOOK_EVERY_MS)) {
    const files = JSON.stringify(await lookAt(paths));
    if (files !== told) response.write(`data: ${files}\n\n`);
    told = files;
  }
}
