import type { Page } from '@playwright/test';
import { says } from '../../src/testing/captions.testkit.ts';
import { expectAccessible } from '../support/axe.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1366, height: 768 } });

async function openSandbox(page: Page, protocol: string): Promise<Paxoscope> {
  const scope = new Paxoscope(page);
  await page.goto(`./#view=sandbox&protocol=${protocol}`);
  await expect(scope.narration).toContainText('Press Put');
  return scope;
}

test('slow heartbeats are set in the form, drawn to scale and undone', async ({ page }) => {
  const scope = await openSandbox(page, 'multi');
  await scope.button('Timeouts…').click();
  const form = page.getByRole('dialog', { name: 'Timeouts' });
  await form.getByRole('textbox', { name: 'Heartbeat interval' }).fill('often');
  await form.getByRole('button', { name: 'Change' }).click();
  await expect(form).toContainText('Heartbeat interval must be a whole number from 1 to 10000 ms.');
  await form.getByRole('button', { name: 'Heartbeats too slow' }).click();
  await expect(form.getByRole('alert')).toHaveCount(0);
  await expectAccessible(page);
  await form.getByRole('button', { name: 'Change' }).click();

  await scope.toEnd();
  await expect(scope.narration).toContainText(says.electionsRepeat());
  await expect(page.getByRole('img', { name: /^S\d: timed out after/ }).first()).toBeAttached();
  await expectAccessible(page);
  await scope.button('Undo').click();
  await expect(page.locator('.timeline-timers')).toHaveCount(0);
});

test('the choice of axis survives a reload, and zooming keeps the bars', async ({ page }) => {
  const scope = await openSandbox(page, 'multi');
  const bars = page.locator('.timeline-timers');
  await scope.button('Crash server S2').click();
  await scope.toEnd();
  await expect(scope.narration).toContainText(says.tookOver());
  await expect(bars).toHaveCount(0);
  await scope.button('Show timers to scale').click();
  await expect(bars).toContainText('timed out after');
  const unzoomed = (await bars.textContent()) ?? '';
  await scope.panel('Timeline').hover();
  await page.keyboard.down('Control');
  await page.mouse.wheel(0, 100);
  await page.keyboard.up('Control');
  await expect(bars).not.toHaveText(unzoomed);
  await expect(bars).toContainText('timed out after');

  await scope.sessionKept();
  await page.reload();
  await expect(bars).toContainText('timed out after');
  await scope.button('Show in event order').click();
  await expect(scope.button('Show timers to scale')).toBeVisible();
  await expect(bars).toHaveCount(0);
});

test('in Present, the menu draws the timers to scale', async ({ page }) => {
  const scope = await openSandbox(page, 'multi');
  await scope.button('Crash server S2').click();
  await scope.toEnd();
  await scope.button('Present').click();
  await expect(scope.button('Exit')).toBeVisible();
  await scope.choose('Present', 'Show timers to scale');
  await expect(page.locator('.timeline-timers')).toContainText('timed out after');
});

test('at rest, Play goes on through the heartbeats', async ({ page }) => {
  const scope = await openSandbox(page, 'multi');
  await scope.button('Play').click();
  await expect(scope.narration).toContainText('Each one restarts the followers’ timers');
  await expect(page.locator('.timeline-timers')).toContainText('election timeout');
});

test('an error comes into view, and stays until its field is mended', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 650 });
  const scope = await openSandbox(page, 'pmmc');
  await scope.button('More').click();
  await page.getByRole('menuitem', { name: 'New run…' }).click();
  const form = page.getByRole('dialog', { name: 'New run' });
  await form.getByText('Timeouts', { exact: true }).click();
  const election = form.getByRole('textbox', { name: 'Election timeout' });
  for (const typed of ['soon', '10,00']) {
    await election.fill(typed);
    await election.evaluate((field) => field.scrollIntoView({ block: 'end' }));
    await page.keyboard.press('Enter');
    await expect(form.getByRole('alert')).toBeInViewport({ ratio: 1 });
  }
  await form.getByRole('textbox', { name: 'Retry timeout' }).fill('60');
  await expect(form.getByRole('alert')).toContainText('Election timeout');
  await election.fill('10,000');
  await expect(form.getByRole('alert')).toHaveCount(0);
  await form.getByRole('button', { name: 'Begin' }).click();
  await scope.button('Timeouts…').click();
  await expect(page.getByRole('textbox', { name: 'Election timeout' })).toHaveValue('10000');
});

test('a request’s error covers no control, and goes with typing or Start over', async ({
  page,
}) => {
  const scope = await openSandbox(page, 'basic');
  const form = page.getByRole('form', { name: 'Send a request' });
  const key = form.getByRole('textbox', { name: 'Key' });
  await key.fill('k'.repeat(201));
  await scope.button('Put').click();
  const error = await form.getByRole('alert').boundingBox();
  const put = await scope.button('Put').boundingBox();
  const below = await page.getByText('Crash or restart').boundingBox();
  expect(error.y).toBeGreaterThanOrEqual(put.y + put.height);
  expect(error.y + error.height).toBeLessThanOrEqual(below.y);
  await key.fill('k');
  await expect(form.getByRole('alert')).toHaveCount(0);

  await scope.button('Put').click();
  await key.fill('');
  await expect(form.getByRole('alert')).toHaveCount(0);
  await scope.button('Put').click();
  await expect(form.getByRole('alert')).toHaveText('A key is missing.');
  await scope.button('Start over').click();
  await expect(form.getByRole('alert')).toHaveCount(0);
});
