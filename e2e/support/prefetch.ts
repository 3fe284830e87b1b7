import type { Page } from '@playwright/test';
import { PREFETCH_DELAY_MS } from '../../src/web/services/loadCode.ts';

/** Keeps the background downloads from starting, so that a test which counts requests does not race with them. */
export async function withoutPrefetch(page: Page): Promise<void> {
  await page.addInitScript((delay) => {
    const start = window.setTimeout;
    window.setTimeout = (handler, ms, ...rest) => (ms === delay ? 0 : start(handler, ms, ...rest));
  }, PREFETCH_DELAY_MS);
}
