import type { BrowserContext, Page } from '@playwright/test';
import { axe } from '../support/axe';
import { Paxoscope } from '../support/paxoscope';
import { expect, test } from '../support/test';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const EXERCISE = '#view=stage&scenario=course/04-backoff&slide=16';
const button = (page: Page, name: string) => new Paxoscope(page).button(name);
const readStorage = (page: Page) => page.evaluate(() => ({ ...localStorage }));

async function openTab(context: BrowserContext, hash: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto(`./${hash}`);
  await page.locator('main').first().waitFor();
  return page;
}

async function openRecentRuns(page: Page) {
  await button(page, 'More').click();
  await page.getByRole('menuitem', { name: 'Recent runs…' }).click();
  return page.getByRole('dialog', { name: 'Recent runs' });
}

for (const isIdleTabLast of [true, false])
  test(`an idle tab writes nothing, also if it is closed last: ${isIdleTabLast}`, async ({
    context,
  }) => {
    await context.clock.install();
    const working = await openTab(context, '#view=sandbox');
    await button(working, 'Crash server S2').click();
    const idle = await openTab(context, '');
    await expect(button(idle, 'Restart server S2')).toBeVisible();
    await button(working, 'Crash server S3').click();
    await button(working, 'Share').click();
    await context.clock.runFor(6000);
    const witness = await openTab(context, '#view=reference');
    const before = await readStorage(witness);
    await context.clock.runFor(6000);
    for (const page of isIdleTabLast ? [working, idle] : [idle, working])
      await page.goto('about:blank');
    expect(await readStorage(witness)).toEqual(before);
    await expect(button(await openTab(context, ''), 'Restart server S3')).toBeVisible();
  });

test('a deleted run comes back by Undo, and no other tab writes it back', async ({ context }) => {
  const page = await openTab(context, '#view=sandbox');
  await button(page, 'Crash server S2').click();
  const other = await openTab(context, '');
  const dialog = await openRecentRuns(page);
  await dialog.getByRole('button', { name: /^Delete “/ }).click();
  expect((await axe(page).include('dialog').analyze()).violations).toEqual([]);
  await dialog.getByRole('button', { name: 'Undo' }).click();
  await expect(dialog.getByRole('listitem')).toHaveText([/crash S2/]);
  await dialog.getByRole('button', { name: 'Delete all…' }).click();
  await dialog.getByRole('button', { name: 'Delete all runs' }).click();
  await button(other, 'Go to start').click();
  await other.reload();
  await expect(other.locator('.app[data-screen=home]')).toBeVisible();
  await other.goto('./#view=sandbox');
  await expect(await openRecentRuns(other)).not.toContainText('crash S2');
});

test('Erase everything removes the keys of Paxoscope, and no others', async ({ context }) => {
  const page = await openTab(context, '#view=sandbox');
  await button(page, 'Crash server S2').click();
  await page.evaluate(() =>
    Object.assign(localStorage, { other: '1', 'paxoscope.practice': '{}' }),
  );
  const dialog = await openRecentRuns(page);
  await dialog.getByRole('button', { name: 'Erase everything…' }).click();
  await expect(dialog.getByRole('alert')).toContainText('drafts, playlists, progress, scores');
  await dialog.getByRole('button', { name: 'Erase everything', exact: true }).click();
  await expect(page.locator('.app[data-screen=home]')).toBeVisible();
  expect(await readStorage(page)).toEqual({ other: '1' });
});

test('Search leads from a lesson to Erase everything', async ({ page }) => {
  await page.goto('./#view=stage&scenario=course/06-holes');
  await button(page, 'Search').click();
  await page.getByRole('dialog').getByRole('combobox').fill('erase');
  await page.getByRole('dialog').getByText('Recent runs…').click();
  await expect(button(page, 'Erase everything…')).toBeVisible();
});

test('an attempt outlasts Start over and its tab', async ({ context }) => {
  const page = await openTab(context, EXERCISE);
  await page
    .getByRole('button', { name: /^Deliver/ })
    .first()
    .click();
  await button(page, 'Start over').click();
  await button(page, 'Undo').click();
  await expect(page.getByText('Actions: 1')).toBeVisible();
  await page.close();
  const later = await openTab(context, EXERCISE);
  await expect(later.getByText('Actions: 0')).toBeVisible();
  await button(later, 'Continue your attempt').click();
  await expect(later.getByText('Actions: 1')).toBeVisible();
  await expect(button(later, 'Continue your attempt')).toHaveCount(0);
});

test('progress that is refused marks each screen, and leads to Recent runs', async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await page.goto('./#view=stage&scenario=course/06-holes');
  await button(page, 'Next').click();
  await page.evaluate(() => Object.assign(location, { hash: 'view=practice' }) && null);
  await expect(page.getByText('Your progress and scores are not saved')).toBeVisible();
  await button(page, 'Recent runs…').click();
  await expect(page.getByRole('dialog', { name: 'Recent runs' })).toBeVisible();
});
