// Caches which browser was found, so that the next run need not search again.
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** A way to launch a Chromium. Without a path Playwright uses its own download. */
export type Browser = { name: string; executablePath?: string };

const root = join(import.meta.dirname, '../..');
const cacheFolder = join(root, 'node_modules', '.cache', 'paxoscope-browser');
const recordFile = join(cacheFolder, 'browser.json');

/**
 * The recorded browser; undefined when there is none or the record is damaged. Never throws: the
 * Playwright configuration calls this, and tools read that file on machines without a browser.
 */
export function recordedBrowser(): Browser | undefined {
  try {
    const browser = JSON.parse(readFileSync(recordFile, 'utf8'));
    if (browser.executablePath !== undefined && !existsSync(browser.executablePath)) return;
    return browser;
  } catch {
    return undefined;
  }
}

export function recordBrowser(browser: Browser): void {
  mkdirSync(cacheFolder, { recursive: true });
  // Write to a temporary file and rename it, so that readers never see a partial record.
  const draft = `${recordFile}.${process.pid}`;
  writeFileSync(draft, `${JSON.stringify(browser, null, 2)}\n`);
  renameSync(draft, recordFile);
}

/**
 * Playwright launch options for a browser. Its sandbox and /dev/shm flags are left to Playwright,
 * which already chooses what works as root and in containers.
 */
export function launchOptions(browser: Browser | undefined): { executablePath?: string } {
  const executablePath = browser?.executablePath;
  return executablePath === undefined ? {} : { executablePath };
}
