import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { CONTENT_TYPES, fileServer } from '../../bin/fileServer.mjs';
import { OFFLINE_MARKER } from '../../bin/offlineMarker.mjs';
import { listFiles } from '../../scripts/build/pageFiles.ts';
import { CHECKOUT_DIR } from './installedPackage.ts';

const DIST = join(CHECKOUT_DIR, 'dist');

/** Serves the test run's build unchanged, as a static host does. */
export class StaticHost {
  isOnline = true;
  /** The files that have been asked for, in order. */
  readonly requests: string[] = [];
  readonly #path: string;
  #files = new Map(listFiles(DIST).map((file) => [file, readFileSync(join(DIST, file))] as const));
  #fallback: string | null = null;
  #server = createServer((request, response) => {
    if (!this.isOnline) return request.destroy();
    const { pathname } = new URL(request.url ?? '', 'http://localhost');
    const asked = pathname.slice(this.#path.length).replace(/(?<=^|\/)$/, 'index.html');
    this.requests.push(asked);
    const file = this.#files.has(asked) ? asked : (this.#fallback ?? asked);
    const content = pathname.startsWith(this.#path) && this.#files.get(file);
    if (!content) return response.writeHead(404).end();
    const type = CONTENT_TYPES.get(extname(file)) ?? 'application/octet-stream';
    return response.writeHead(200, { 'Content-Type': type }).end(content);
  });

  constructor(path: string) {
    this.#path = path;
  }

  /** Returns the page's address. */
  async start(port = 0): Promise<string> {
    await once(this.#server.listen(port, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${this.#port}${this.#path}`;
  }

  get #port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  async stop(): Promise<void> {
    this.#server.close().closeAllConnections();
    await once(this.#server, 'close');
  }

  /** Hands the port to the server of `npm start` and `paxoscope`. */
  async replaceWithLocalServer(): Promise<void> {
    const port = this.#port;
    await this.stop();
    this.#server = fileServer(DIST);
    await this.start(port);
  }

  /** Answers for these files with the page, as some hosts do for missing ones. Returns the undo. */
  misplace(pattern: RegExp): () => void {
    const before = this.#files;
    this.#files = new Map([...before].filter(([file]) => !pattern.test(file)));
    this.#fallback = 'index.html';
    return () => {
      this.#files = before;
    };
  }

  /** Replaces the build with one in which a text is changed, and whose scripts and manual have new names. */
  redeploy(text: string, newText: string): void {
    const [, id] = OFFLINE_MARKER.exec(String(this.#files.get('index.html')));
    const [, revision] = /data-revision="(\w+)"/.exec(String(this.#files.get('manual/index.html')));
    const renamed = [...this.#files.keys()].flatMap(
      (file) => /^assets\/(.*\.js|scenarios-.*)$/.exec(file)?.[1] ?? [],
    );
    const changes = [
      [text, newText],
      [id, `${id}0`],
      [revision, `${revision}0`],
      ...renamed.map((name) => [name, `new-${name}`]),
    ];
    const change = (old: string) =>
      changes.reduce((all, [from, to]) => all.replaceAll(from, to), old);
    this.#files = new Map(
      [...this.#files].map(([file, content]) => [
        change(file),
        /\.(woff2|png|gif)$/.test(file) ? content : Buffer.from(change(String(content))),
      ]),
    );
  }
}
