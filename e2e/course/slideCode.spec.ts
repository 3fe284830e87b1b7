import type { Locator, Page } from '@playwright/test';
import { axe } from '../support/axe.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1280, height: 720 } });

/** The longest code of each protocol, with and without a wrong idea. */
const SCENARIOS = [
  'course/07-at-most-once-stale-read',
  'course/08-garbage-collection-min',
  'course/09-stable-leader-clients',
  'course/10-takeover',
  'course/13-waiting-leader',
  'bugs/clear-at-majority',
  'bugs/no-window',
];

async function openCode(page: Page, scenario: string, slide = 1): Promise<Locator> {
  await page.goto(`./#view=stage&scenario=${scenario}`);
  await expect(page.getByRole('button', { name: 'Next' })).toBeVisible();
  for (let nth = 1; nth < slide; nth++) await page.keyboard.press('PageDown');
  await page.keyboard.press('p');
  const dialog = page.getByRole('dialog', { name: 'Pseudo-code' });
  await expect(dialog).toBeVisible();
  return dialog;
}

async function expectHeadInView(dialog: Locator): Promise<void> {
  await expect(dialog.getByRole('heading', { name: 'Pseudo-code' })).toBeInViewport({ ratio: 1 });
  await expect(dialog.getByRole('button', { name: 'Close' })).toBeInViewport({ ratio: 1 });
}

const measure = (dialog: Locator) =>
  dialog.evaluate((element) => {
    const all = [element, ...element.querySelectorAll('div, ol')];
    const texts = [...element.querySelectorAll('li, p, h2, h3, [role="tab"]')];
    return {
      overflowX: Math.max(...all.map((one) => one.scrollWidth - one.clientWidth)),
      overflowY: Math.max(...all.map((one) => one.scrollHeight - one.clientHeight)),
      fontSize: Math.min(...texts.map((one) => Number.parseFloat(getComputedStyle(one).fontSize))),
      lines: element.querySelectorAll('li').length,
    };
  });

for (const scenario of SCENARIOS) {
  test(`all code of ${scenario} fits a projector at 20 px`, async ({ page }) => {
    const dialog = await openCode(page, scenario);
    const tabs = await dialog.getByRole('tab').all();
    for (const tab of [null, ...tabs]) {
      await tab?.click();
      await expectHeadInView(dialog);
      const { fontSize, lines, ...overflow } = await measure(dialog);
      expect(overflow).toEqual({ overflowX: 0, overflowY: 0 });
      expect(fontSize).toBeGreaterThanOrEqual(20);
      expect(lines).toBeGreaterThan(0);
    }
  });
}

test('the marked lines follow the clicker', async ({ page }) => {
  const dialog = await openCode(page, 'introduction');
  const marked = dialog.locator('[aria-current="step"]');
  await expect(dialog).toContainText('No step yet');
  await page.keyboard.press('PageDown');
  await expect(marked.filter({ hasText: 'send prepare' })).toBeVisible();
  const { violations } = await axe(page).include('dialog').analyze();
  expect(violations.map(({ id }) => id)).toEqual([]);
  await dialog.getByRole('button', { name: 'S2' }).click();
  await expect(marked).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('list', { name: 'Slide 2 of' })).toBeVisible();
});

test('Terms defines the words of the open tab', async ({ page }) => {
  const dialog = await openCode(page, 'course/09-stable-leader-clients');
  await dialog.getByRole('tab', { name: 'Heartbeats' }).click();
  await dialog.getByText('Terms', { exact: true }).press('Enter');
  await expect(dialog.getByText('overdue if it is pending')).toBeInViewport();
});

test('no step is marked under a bug that the code does not show', async ({ page }) => {
  const dialog = await openCode(page, 'bugs/count-replies', 2);
  await expect(dialog).toContainText('This run does not follow it');
  await expect(dialog.locator('[aria-current="step"]')).toHaveCount(0);
});

test('on a phone, the code scrolls to the marked lines below its title', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 660 });
  const dialog = await openCode(page, 'course/11-replies-name-requests');
  await expect(dialog.locator('[aria-current="step"]').last()).toBeInViewport({ ratio: 1 });
  await expectHeadInView(dialog);
  const { overflowX, fontSize } = await measure(dialog);
  expect(overflowX).toBe(0);
  expect(fontSize).toBeGreaterThanOrEqual(14);
});
