// Finds or installs a Chromium for the end-to-end tests, and records which one.
// Every candidate must launch and render text.
// E2E_CHROMIUM=/path/to/chromium selects one explicitly.
import { CHROMIUM_PACKAGES, installWithApt } from './browser/apt.ts';
import { downloadWithPlaywright } from './browser/download.ts';
import { probe } from './browser/probe.ts';
import type { Browser } from './browser/record.ts';
import { recordBrowser, recordedBrowser } from './browser/record.ts';
import { systemBrowsers } from './browser/system.ts';

const PLAYWRIGHT_CHROMIUM = { name: "Playwright's own Chromium" };

/**
 * Installed browsers first, then Playwright's download, then the system's package.
 * Each is tried only if the previous ones failed.
 */
const WAYS: { way: string; candidates: () => Promise<Browser[]> | Browser[] }[] = [
  { way: 'the browser found last time', candidates: () => listOf(recordedBrowser()) },
  { way: "Playwright's own", candidates: () => [PLAYWRIGHT_CHROMIUM] },
  { way: 'a browser of this system', candidates: systemBrowsers },
  {
    way: 'Playwright download',
    candidates: () => (downloadWithPlaywright() ? [PLAYWRIGHT_CHROMIUM] : []),
  },
  {
    way: 'apt',
    candidates: async () => ((await installWithApt(CHROMIUM_PACKAGES)) ? systemBrowsers() : []),
  },
];

const override = process.env.E2E_CHROMIUM;
const ways = override
  ? [{ way: 'E2E_CHROMIUM', candidates: () => [{ name: override, executablePath: override }] }]
  : WAYS;

if (!(await findBrowser())) {
  console.error(
    '\nNo browser for the end-to-end tests. Install Chrome, Chromium or Edge, or set\n' +
      'E2E_CHROMIUM to the path of one, and run this again. All other tests work without.',
  );
  process.exitCode = 1;
}

async function findBrowser(): Promise<boolean> {
  for (const { way, candidates } of ways) {
    for (const candidate of await candidates()) {
      const result = await probe(candidate);
      if (result.ok) {
        recordBrowser(candidate);
        console.log(`Browser for tests: ${candidate.name} (${result.version})`);
        return true;
      }
      console.log(`  ${way}: ${candidate.name}: ${result.reason}`);
    }
  }
  return false;
}

function listOf<T>(item: T | undefined): T[] {
  return item === undefined ? [] : [item];
}
