import { once } from 'node:events';
import { fileServer } from './fileServer.mjs';
import { escapeControls, giveUp } from './giveUp.mjs';
import { openInBrowser } from './openInBrowser.mjs';

const HOST = '127.0.0.1';
const USUAL_PORT = 4173;
const HIGHEST_PORT = 65_535;

/** The port in the PORT environment variable, if set. */
export function askedPort() {
  const text = process.env.PORT?.trim();
  if (!text) return undefined;
  const port = /^\d+$/.test(text) ? Number(text) : Number.NaN;
  if (port <= HIGHEST_PORT) return port;
  return giveUp(
    `PORT is "${escapeControls(text)}". Expected a whole number up to ${HIGHEST_PORT}.`,
    2,
  );
}

/**
 * Serves the built page and opens it in the browser. Runs until the process is stopped.
 * @param {string} folder
 * @param {number} [port]
 * @param {{ hash?: string, answer?: import('./fileServer.mjs').Answer }} [more] the URL hash to open,
 *   and a handler for additional routes
 */
export async function servePage(folder, port, { hash = '', answer } = {}) {
  const address = (await serve(folder, port, answer)) + hash;
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit());
  console.log(`\n  Paxoscope is at  ${address}\n  Ctrl+C stops it.\n`);
  openInBrowser(address);
}

/**
 * Serves a folder on the loopback interface and returns its URL.
 * @param {string} folder
 * @param {number} [port] an exact port; if omitted, the default port or the next free one
 * @param {import('./fileServer.mjs').Answer} [answer]
 * @returns {Promise<string>}
 */
export async function serve(folder, port, answer) {
  const server = fileServer(folder, answer);
  for (let next = port ?? USUAL_PORT; ; next++) {
    try {
      server.listen(next, HOST);
      await once(server, 'listening');
      const { port: opened } = /** @type {import('node:net').AddressInfo} */ (server.address());
      return `http://${HOST}:${opened}/`;
    } catch (error) {
      const { code, message } = /** @type {NodeJS.ErrnoException} */ (error);
      const isTaken = code === 'EADDRINUSE';
      // Windows reserves ranges of ports, for example for Hyper-V, and answers EACCES there.
      if ((isTaken || code === 'EACCES') && port === undefined && next < HIGHEST_PORT) continue;
      giveUp(isTaken ? `Port ${next} is taken. Set PORT to another one.` : message, 1);
    }
  }
}
