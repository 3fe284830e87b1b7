import type { Locator } from '@playwright/test';
import { findDrawnTexts } from '../support/drawnTexts.ts';
import { expect, test } from '../support/test.ts';
import { Visitor } from '../support/visitor.ts';

test.use({ viewport: { width: 1280, height: 650 } });

const LINE = '[aria-label="Latest request"]';

/** What a click on the middle of the element's box would land on. */
const findTopmost = (element: Locator): Promise<string> =>
  element.evaluate((one) => {
    const { x, y, width, height } = one.getBoundingClientRect();
    return document.elementFromPoint(x + width / 2, y + height / 2).closest('.menu, .toast')
      ?.classList[0];
  });

test('queued requests are counted and drawn, and an answer names its request', async ({ page }) => {
  const user = new Visitor(page, 'mouse');
  const read = async (selector: string) =>
    (await findDrawnTexts(page, selector)).map(({ text, problem }) => problem ?? text);
  await user.enterSandbox();
  for (const operation of ['Put', 'Put', 'Get']) await user.button(operation).click();
  await user.playUntil(page.getByRole('img', { name: 'C1 has 2 queued' }).getByText('get a'));
  await expect(user.request('a=x waiting')).toHaveAccessibleDescription('2 more queued');
  expect(await read(LINE)).toEqual(['a=x']);
  await expect(page.locator(`${LINE} [data-queued="2"]`)).toBeVisible();

  await user.button('Go to end').click();
  await user.playUntil(user.request('get a → y'));
  expect(await read(LINE)).toEqual(['get a', '→ y']);
  await expect(page.locator('.queued-requests')).toHaveCount(0);
});

test('a notice lies under a menu, and above the row of Details when the picture scrolls', async ({
  page,
}) => {
  const user = new Visitor(page, 'mouse');
  const notice = page.locator('.toast', { hasText: 'Crashed' });
  await user.enterSandbox();
  await user.send('Put', 'a=x ok');
  await user.lane('S2').click();
  await user.lane('S1').click({ button: 'right' });
  await user.playUntil(page.getByRole('menu'));
  expect(await findTopmost(notice.getByText('Crashed'))).toBe('menu');
  await page.keyboard.press('Escape');

  await user.select('Servers', '9');
  await user.button('Details').click();
  const tab = page.getByRole('tab', { name: 'Events' });
  await user.playUntil(tab);
  await tab.click();
  await user.lane('S2').click();
  await user.playUntil(notice);
  const { y, height } = await notice.boundingBox();
  expect(y + height).toBeLessThanOrEqual((await page.locator('.run-tools').boundingBox()).y);
});
