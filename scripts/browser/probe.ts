import { chromium, type Browser as LaunchedBrowser } from 'playwright-core';
import type { Browser } from './record.ts';
import { launchOptions } from './record.ts';

/**
 * Checks that the browser launches and lays out text. Libraries may be missing, and without usable
 * fonts all text is zero pixels wide, which makes layout tests meaningless.
 */
export async function probe(
  candidate: Browser,
): Promise<{ ok: true; version: string } | { ok: false; reason: string }> {
  let browser: LaunchedBrowser | undefined;
  try {
    browser = await chromium.launch({ ...launchOptions(candidate), timeout: 30_000 });
    const page = await browser.newPage();
    await page.setContent('<span>A majority is enough</span>');
    const width = await page.locator('span').evaluate((span) => span.getBoundingClientRect().width);
    if (!(width > 0)) return { ok: false, reason: 'it renders text without any width (no fonts?)' };
    return { ok: true, version: browser.version() };
  } catch (error) {
    return { ok: false, reason: firstTellingLine(error) };
  } finally {
    await browser?.close().catch(() => {});
  }
}

function firstTellingLine(error: unknown): string {
  const text = error instanceof Error ? error.message : String(error);
  const lines = text.split('\n').map((line) => line.trim());
  const missingLibrary = lines.find((line) => line.includes('error while loading shared'));
  return missingLibrary ?? lines.find((line) => line !== '') ?? 'unknown reason';
}
