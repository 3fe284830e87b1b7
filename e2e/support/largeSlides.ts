import type { Page } from '@playwright/test';

/** From its next load on, the page shows the course in the lecture layout, as after a click on Large slides. */
export async function chooseLargeSlides(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const hasStorage = location.protocol.startsWith('http');
    if (hasStorage) localStorage.setItem('paxoscope.regions', '{"hasLargeSlides":true}');
  });
}
