import type { Page } from '@playwright/test';
import { axe } from '../support/axe.ts';
import { expect, test } from '../support/test.ts';
import { Visitor } from '../support/visitor.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true });

async function pressNextUntil(page: Page, caption: string): Promise<void> {
  await expect(async () => {
    await page.keyboard.press('PageDown');
    expect(await page.locator('.presentation-caption').textContent()).toContain(caption);
  }).toPass({ intervals: [0] });
}

async function openRun(page: Page): Promise<void> {
  await page.goto('./#view=stage&scenario=course/03-table-of-votes');
  await expect(region(page, 'Votes')).toBeVisible();
}

for (const input of ['keyboard', 'touch'] as const)
  test.describe(`by ${input}`, () => {
    if (input === 'touch') test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

    test('a student finds a majority for Bob only when nothing is chosen', async ({ page }) => {
      const user = new Visitor(page, input);
      const promises = region(page, 'Promises');
      async function ask(...names: string[]): Promise<void> {
        for (const name of names) await user.activate(user.button(`Ask ${name}`));
      }
      await openRun(page);

      await pressNextUntil(page, 'You lead ballot 3');
      await ask('S4', 'S5');
      await expect(region(page, 'Votes')).toContainText('ask 1 more');
      await ask('S2');
      await expect(promises).toContainText('You must propose Ann');
      await expect(region(page, 'Votes')).toContainText('S2 is in both majorities');
      await ask('S1');
      await expect(user.button('S1, S2, S5: Ann')).toHaveAttribute('aria-pressed', 'true');
      await expect(region(page, 'Majorities')).toContainText('2 of 10');

      await pressNextUntil(page, 'you lead ballot 4');
      await user.activate(user.button('S1, S4, S5: not tried'));
      await expect(promises).toContainText('S4 reports Ann in 3 highest');
      await expect(promises).toContainText('You must propose Ann');

      await pressNextUntil(page, 'nothing is chosen');
      await ask('S3', 'S4', 'S5');
      await expect(promises).toContainText('you propose Bob');
    });
  });

test('a lecturer shows the votes and the proof with Next and Back alone', async ({ page }) => {
  const votes = region(page, 'Votes');
  await openRun(page);
  await pressNextUntil(page, 'Which value does S1 propose?');
  await expect(votes.getByRole('row', { name: /^2\.S1/ })).toHaveText(/^2\.S1promisedpromised$/);
  await expect(votes).not.toContainText('reported');
  await page.keyboard.press('PageDown');
  await expect(votes.getByRole('row', { name: /^1\.S2/ })).toContainText('bananareported');

  await pressNextUntil(page, 'You lead ballot 3');
  for (const name of ['Ann', 'Bob']) {
    const chip = (selector: string) => page.locator(`${selector} .value-chip`, { hasText: name });
    const look = await chip('.fixed-figure').first().getAttribute('data-look');
    await expect(chip('.presentation-caption')).toHaveAttribute('data-look', String(look));
  }
  for (const summary of ['1 of 10', '2 of 10', 'None of the 10 lets Bob through']) {
    await page.keyboard.press('PageDown');
    await expect(region(page, 'Majorities')).toContainText(summary);
  }
  expect((await axe(page).include('main').analyze()).violations).toEqual([]);
  await page.keyboard.press('PageUp');
  await expect(region(page, 'Majorities')).toContainText('2 of 10');

  await pressNextUntil(page, 'Why a chosen value stays chosen');
  await page.keyboard.press('PageDown');
  await expect(votes.locator('[data-lit]')).toHaveText(['vfirst', 'later']);
  await page.getByRole('button', { name: /So the highest vote/ }).click();
  await expect(votes.locator('[data-lit]')).toHaveText(['vhighest', 'vaccepted', 'vaccepted']);
  await page.getByRole('button', { name: /Repeat for d/ }).click();
  await expect(votes.locator('[data-lit]')).toHaveText([
    'wreported',
    'vreported',
    'vhighest',
    'vaccepted',
    'vaccepted',
  ]);
});
