import { test as base, expect, type Page } from '@playwright/test';

/** What the page did that it must never do. */
export interface Misdeeds {
  /** Security policy violations, as "directive: what was blocked". */
  violations: string[];
  /** Addresses outside the page's own origin that it asked for. */
  foreignRequests: string[];
  /** Uncaught errors. */
  errors: string[];
  /** Directives that a test runs into on purpose; it adds them here beforehand. */
  provoked: string[];
}

/**
 * The `test` that every specification here uses: it watches the page, and fails when the page broke
 * the security policy, spoke to another host, or threw an error, whatever the test was about.
 */
export const test = base.extend<{ misdeeds: Misdeeds }>({
  misdeeds: [
    async ({ page, baseURL }, use) => {
      const misdeeds = await watch(page, new URL(baseURL ?? '').origin);
      await use(misdeeds);
      expectNone(misdeeds);
    },
    { auto: true },
  ],
});

/**
 * Like `test`, but consecutive tests share one `page`, which saves loading the application for each. For sweeps that
 * open their scenario by the address and do not depend on storage.
 */
export const sharedPageTest = base.extend<object, { shared: { page: Page; misdeeds: Misdeeds } }>({
  shared: [
    async ({ browser }, use, { project }) => {
      const { baseURL = '', viewport = null } = project.use;
      const page = await browser.newPage({ baseURL, viewport, reducedMotion: 'reduce' });
      await use({ page, misdeeds: await watch(page, new URL(baseURL).origin) });
      await page.close();
    },
    { scope: 'worker' },
  ],
  // After a failure Playwright starts a new worker, and with it a new page.
  page: async ({ shared }, use) => {
    await use(shared.page);
    expectNone(shared.misdeeds);
  },
});

function expectNone({ violations, foreignRequests, errors, provoked }: Misdeeds): void {
  const unprovoked = violations.filter((text) => !provoked.some((it) => text.startsWith(it)));
  expect(unprovoked, 'security policy violations').toEqual([]);
  expect(foreignRequests, 'requests to other hosts').toEqual([]);
  expect(errors, 'uncaught errors').toEqual([]);
}

async function watch(page: Page, origin: string): Promise<Misdeeds> {
  const misdeeds: Misdeeds = { violations: [], foreignRequests: [], errors: [], provoked: [] };
  page.on('pageerror', (error) => misdeeds.errors.push(error.message));
  page.on('request', (request) => {
    const url = new URL(request.url());
    const stays = url.origin === origin || url.protocol === 'data:';
    if (!stays) misdeeds.foreignRequests.push(request.url());
  });
  await page.exposeFunction('reportViolation', (text: string) => {
    misdeeds.violations.push(text);
  });
  await page.addInitScript(() => {
    const { reportViolation } = globalThis as unknown as {
      reportViolation: (text: string) => void;
    };
    document.addEventListener('securitypolicyviolation', (event) => {
      reportViolation(`${event.effectiveDirective}: ${event.blockedURI}`);
    });
  });
  return misdeeds;
}

export { expect };
