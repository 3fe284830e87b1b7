import { test as base, expect, type Page } from '@playwright/test';

/** Things the page must never do. */
export interface PageProblems {
  /** Security policy violations, as "directive: what was blocked". */
  violations: string[];
  /** Requests to other origins. */
  externalRequests: string[];
  /** Uncaught errors. */
  errors: string[];
  /** Directives that a test violates on purpose. It must add them here first. */
  provoked: string[];
}

/**
 * The `test` used by all specs. It also fails if the page violates the security policy, contacts
 * another host or throws an error.
 */
export const test = base.extend<{ misdeeds: PageProblems }>({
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
export const sharedPageTest = base.extend<
  object,
  { shared: { page: Page; misdeeds: PageProblems } }
>({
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

function expectNone({ violations, externalRequests, errors, provoked }: PageProblems): void {
  const unprovoked = violations.filter((text) => !provoked.some((it) => text.startsWith(it)));
  expect(unprovoked, 'security policy violations').toEqual([]);
  expect(externalRequests, 'requests to other hosts').toEqual([]);
  expect(errors, 'uncaught errors').toEqual([]);
}

async function watch(page: Page, origin: string): Promise<PageProblems> {
  const misdeeds: PageProblems = { violations: [], externalRequests: [], errors: [], provoked: [] };
  page.on('pageerror', (error) => misdeeds.errors.push(error.message));
  page.on('request', (request) => {
    const url = new URL(request.url());
    const stays = url.origin === origin || url.protocol === 'data:';
    if (!stays) misdeeds.externalRequests.push(request.url());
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
