// What other browsers and stricter settings do differently, reproduced in Chromium.
import type { Locator, Page } from '@playwright/test';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const LESSON = './#view=stage&scenario=course/06-holes';
const EDITOR = './#view=write&scenario=introduction';

const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true });

async function openArrange(page: Page): Promise<void> {
  await page.goto(LESSON);
  await new Paxoscope(page).choose('Present', 'Overview');
  await button(page, 'Arrange').click();
}

const openEditor = (page: Page): Promise<unknown> => page.goto(EDITOR);

/** Each picture's width as a percentage of its box, without repetitions. */
const measurePictures = (page: Page): Promise<number[]> =>
  page.locator('.slide-thumbnail').evaluateAll((boxes) => {
    const width = (element: Element | null): number => element?.getBoundingClientRect().width ?? 0;
    return [
      ...new Set(boxes.map((box) => Math.round((100 * width(box.firstElementChild)) / width(box)))),
    ];
  });

test('slide pictures fit their boxes, also after resizing and on paper', async ({ page }) => {
  await page.goto(LESSON);
  await new Paxoscope(page).choose('Present', 'Overview');
  for (const width of [1440, 1024]) {
    await page.setViewportSize({ width, height: 720 });
    await expect.poll(() => measurePictures(page)).toEqual([100]);
  }
  await page.keyboard.press('Escape');

  // A browser prints without waiting for a new measurement.
  const listWidths = (): Promise<number[]> =>
    page
      .locator('.handout .slide-thumbnail')
      .evaluateAll((boxes) => boxes.map((box) => box.clientWidth));
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await expect.poll(() => measurePictures(page)).toEqual([100]);
  const measured = await listWidths();
  await page.emulateMedia({ media: 'print' });
  expect(await listWidths()).toEqual(measured);
});

/** Like WebKit, allows copying only while a click is being handled. */
function requireClick(): void {
  const { clipboard } = navigator;
  const write = clipboard.writeText.bind(clipboard);
  clipboard.writeText = (text) =>
    window.event?.type === 'click'
      ? write(text)
      : Promise.reject(new DOMException('', 'NotAllowedError'));
}

/** Pages without HTTPS have no Clipboard API. */
function removeWriting(): void {
  Object.assign(navigator.clipboard, { writeText: undefined });
}

for (const [name, open] of [
  ['lesson', openEditor],
  ['playlist', openArrange],
] as const) {
  test(`the link to a ${name} is selected where the page cannot copy`, async ({ page }) => {
    await page.addInitScript(removeWriting);
    await open(page);
    await button(page, 'Copy link').click();
    const field = page.getByRole('textbox', { name: `Link to the ${name}` });
    await expect(field).toBeFocused();
    await expect(field).toBeInViewport();
    await expect(field).toHaveValue(/#view=stage&(order|run)=/);
  });

  test(`the link to a ${name} is copied when only a click may copy`, async ({ page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.addInitScript(requireClick);
    await open(page);
    await button(page, 'Copy link').click();
    // The announcer is inert behind a modal dialog, which has a status of its own.
    const spoken = page.locator('[data-announce], dialog [role="status"]');
    await expect(spoken.filter({ hasText: 'Copied.' })).toBeAttached();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    expect(link).toMatch(/#view=stage&(order|run)=/);
    await expect(page.getByRole('textbox', { name: `Link to the ${name}` })).toHaveValue(link);
  });
}

test('the editor asks the browser to keep drafts, and warns that it may not', async ({ page }) => {
  await page.addInitScript(() => {
    navigator.storage.persist = () => {
      document.documentElement.dataset.asked = 'true';
      return Promise.reject(new TypeError('Storage is disabled.'));
    };
  });
  await openEditor(page);
  await page.getByRole('textbox', { name: 'Title of the lesson' }).fill('My lesson');
  await expect(page.getByText('Browsers can delete drafts')).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('data-asked');
  await expect(page.getByRole('alert')).toHaveCount(0);
});

async function openSandboxControls(page: Page): Promise<void> {
  await page.goto('./#view=sandbox');
  await page.getByRole('button', { name: 'Controls', exact: true }).click();
}

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 844 } });

  for (const [name, open] of [
    ['the sandbox', openSandboxControls],
    ['the lesson editor', openEditor],
  ] as const)
    test(`no field has text under 16 px, which makes iOS zoom in: ${name}`, async ({ page }) => {
      await open(page);
      await expect(page.getByRole('textbox').first()).toBeVisible();
      const small = await page
        .locator('input, select, textarea')
        .evaluateAll((fields) =>
          fields
            .filter((field) => Number.parseFloat(getComputedStyle(field).fontSize) < 16)
            .map((field) => field.outerHTML),
        );
      expect(small).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    });
});
