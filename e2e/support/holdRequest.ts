import type { Page, Route } from '@playwright/test';

/**
 * Holds back the next request for a file. The route stays in place, because a request that starts
 * while Playwright removes its last route may never finish.
 */
export function holdRequest(page: Page, url: string): Promise<Route> {
  let isFirst = true;
  return new Promise((resolve) => {
    void page.route(url, (route) => {
      if (!isFirst) return route.continue();
      isFirst = false;
      resolve(route);
    });
  });
}
