import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { basename, extname, join, sep } from 'node:path';
import { OFFLINE_MARKER } from './offlineMarker.mjs';
import { SECURITY_HEADERS } from './securityHeaders.mjs';

/** Content types of the built page's files. The security headers disable MIME sniffing. */
export const CONTENT_TYPES = new Map([
  ['.css', 'text/css; charset=utf-8'],
  ['.gif', 'image/gif'],
  ['.html', 'text/html; charset=utf-8'],
  ['.js', 'text/javascript; charset=utf-8'],
  ['.json', 'application/json'],
  ['.png', 'image/png'],
  ['.svg', 'image/svg+xml'],
  ['.txt', 'text/plain; charset=utf-8'],
  ['.woff2', 'font/woff2'],
]);

/** @typedef {(request: import('node:http').IncomingMessage, response: import('node:http').ServerResponse) => boolean} Answer */

/**
 * Serves a folder, reading each file from disk on every request.
 * @param {string} folder an absolute path
 * @param {Answer} [answer] handles additional routes; returns false if it does not handle the request
 */
export function fileServer(folder, answer) {
  return createServer((request, response) => {
    if (answer?.(request, response)) return;
    sendFile(fileAt(folder, request.url ?? '/'), response);
  });
}

/**
 * @param {string} file
 * @param {import('node:http').ServerResponse} response
 */
export function sendFile(file, response) {
  readFile(file).then(
    (bytes) => {
      const name = basename(file);
      // A local server's files change without notice, so it must not have a service worker.
      const content =
        name === 'index.html' ? Buffer.from(bytes.toString().replace(OFFLINE_MARKER, '')) : bytes;
      const headers = {
        'Content-Type': CONTENT_TYPES.get(extname(file)) ?? 'application/octet-stream',
        'Content-Length': content.length,
        'Cache-Control': 'no-cache',
        // The single file cannot run under this server's Content-Security-Policy.
        ...(name === 'paxoscope.html' && { 'Content-Disposition': 'attachment' }),
      };
      response.writeHead(200, { ...SECURITY_HEADERS, ...headers }).end(content);
    },
    () => {
      const headers = { 'Content-Type': 'text/plain; charset=utf-8' };
      response.writeHead(404, { ...SECURITY_HEADERS, ...headers }).end('There is no such file.\n');
    },
  );
}

/**
 * The path of the requested file, or '' if it lies outside the folder. An address that ends in a
 * slash names the `index.html` there.
 * @param {string} folder
 * @param {string} address
 */
function fileAt(folder, address) {
  try {
    // After two slashes, a URL would have a host.
    const { pathname } = new URL(address.replace(/^\/+/, '/'), 'http://localhost');
    const file = join(folder, decodeURIComponent(pathname).replace(/\/$/, '/index.html'));
    return file.startsWith(folder + sep) ? file : '';
  } catch {
    return '';
  }
}
