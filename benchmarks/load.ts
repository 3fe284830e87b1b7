import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { gzipSync } from 'node:zlib';
import { median } from 'd3-array';
import { type Browser, chromium } from 'playwright-core';
import { CONTENT_TYPES } from '../bin/fileServer.mjs';
import { launchOptions, recordedBrowser } from '../scripts/browser/record.ts';
import { listFiles } from '../scripts/build/pageFiles.ts';
import { printTable, show } from './report.ts';

const USAGE = `Usage: npm run bench -- load DIST OTHER_DIST [--samples N]

Compares first visits to two builds on an emulated phone: 1.6 Mbit/s, 150 ms, a CPU four times
slower, and gzip. Reports medians of N visits (default 5).`;

/** `content` selects what the visitor came for: the course map, a diagram, or the lesson's title. */
const SCREENS = [
  { name: 'Home', hash: '', content: '.lesson-card' },
  { name: 'Home’s picture', hash: '', content: '.live .timeline-label' },
  { name: 'lesson', hash: '#view=stage&scenario=course/02-two-phases', content: '.text-slide h2' },
  { name: 'Practice', hash: '#view=practice', content: '.app main' },
  { name: 'sandbox', hash: '#view=sandbox', content: '.app main' },
] as const;

const SLOW_4G = { offline: false, latency: 150, downloadThroughput: 200e3, uploadThroughput: 94e3 };
const PHONE = { viewport: { width: 412, height: 823 }, isMobile: true, hasTouch: true };

const METRICS = { shown: 'shown, ms', usable: 'usable, ms', kilobytes: 'kB' } as const;
type Visit = Record<keyof typeof METRICS, number>;

interface Host {
  readonly address: string;
  bytesSent: number;
}

/** Serves a build like a typical static host: compressed, and cacheable for ten minutes. */
async function host(folder: string): Promise<Host> {
  const files = new Map(
    listFiles(folder).map((file) => [file, gzipSync(readFileSync(join(folder, file)))]),
  );
  const server = createServer((request, response) => {
    const file = new URL(request.url ?? '', 'http://localhost').pathname.slice(1) || 'index.html';
    const content = files.get(file);
    if (!content) return void response.writeHead(404).end();
    served.bytesSent += content.length;
    const type = CONTENT_TYPES.get(extname(file)) ?? 'application/octet-stream';
    const headers = { 'Content-Encoding': 'gzip', 'Cache-Control': 'max-age=600' };
    response.writeHead(200, { ...headers, 'Content-Type': type }).end(content);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const served: Host = { address: `http://127.0.0.1:${port}/`, bytesSent: 0 };
  return served;
}

/** Notes the end of the first frame with the content, in a first picture or in the running page. */
const watchFor = (content: string): string => `{
  const roots = [document];
  const { attachShadow } = Element.prototype;
  Element.prototype.attachShadow = function (options) {
    roots.push(attachShadow.call(this, options));
    return roots.at(-1);
  };
  const whenIn = (places) => new Promise(function check(resolve) {
    const found = places.flatMap((root) => [...root.querySelectorAll('${content}')]);
    if (found.some((element) => element.checkVisibility({ visibilityProperty: true })))
      setTimeout(() => resolve(performance.now()));
    else requestAnimationFrame(() => check(resolve));
  });
  window.times = Promise.all([whenIn(roots), whenIn([document])]);
}`;

async function visit(browser: Browser, to: Host, screen: (typeof SCREENS)[number]): Promise<Visit> {
  // The service worker would go on to download the whole site.
  const page = await browser.newPage({ ...PHONE, serviceWorkers: 'block' });
  page.setDefaultTimeout(120_000);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Network.enable');
  await devtools.send('Network.emulateNetworkConditions', SLOW_4G);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  await page.addInitScript(watchFor(screen.content));
  to.bytesSent = 0;
  await page.goto(to.address + screen.hash);
  const [shown, usable] = await page.evaluate<[number, number]>('window.times');
  await page.evaluate('document.fonts.ready.then(() => {})');
  const kilobytes = to.bytesSent / 1000;
  await page.close();
  return { shown, usable, kilobytes };
}

function readArguments(): { folders: string[]; samples: number } {
  try {
    const { values, positionals: folders } = parseArgs({
      allowPositionals: true,
      options: { samples: { type: 'string', default: '5' } },
    });
    const samples = Number(values.samples);
    if (folders.length !== 2) throw new Error('Expected two folders.');
    if (!Number.isInteger(samples) || samples < 1)
      throw new Error('--samples must be a positive integer.');
    for (const folder of folders)
      if (!existsSync(join(folder, 'index.html')))
        throw new Error(`${folder} contains no index.html.`);
    return { folders, samples };
  } catch (error) {
    console.error(`${(error as Error).message}\n\n${USAGE}`);
    return process.exit(2);
  }
}

const { folders, samples } = readArguments();
const hosts = await Promise.all(folders.map(host));
const browser = await chromium.launch(launchOptions(recordedBrowser()));
const rows: string[][] = [];
for (const screen of SCREENS) {
  const visits: Visit[][] = hosts.map(() => []);
  // The builds take turns, so that other load on the machine slows both.
  for (let sample = 0; sample < samples; sample++)
    for (const [i, to] of hosts.entries()) visits[i]?.push(await visit(browser, to, screen));
  for (const [metric, label] of Object.entries(METRICS)) {
    const [own = 0, other = 0] = visits.map((all) =>
      median(all, (one) => one[metric as keyof Visit]),
    );
    rows.push([`${screen.name}: ${label}`, show(own), show(other), (own / other).toFixed(2)]);
  }
}
printTable(['', 'first build', 'second build', 'ratio'], rows);
await browser.close();
process.exit();
