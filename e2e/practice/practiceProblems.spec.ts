import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../support/axe.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const button = (within: Page | Locator, name: string): Locator =>
  within.getByRole('button', { name, exact: true });
const answer = (page: Page): Locator => page.getByRole('region', { name: 'Answer' });
const open = (page: Page, problem: string): Promise<unknown> =>
  page.goto(`./#view=practice&problem=${problem}`);

/** Works out each slot's answer from the table on the screen, as a student would. */
async function solveSlots(page: Page): Promise<string[]> {
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(
    'What does the new leader propose in each slot?',
  );
  const rows = await page.locator('tbody').getByRole('row').all();
  const cells = await Promise.all(rows.map((row) => row.getByRole('cell').allTextContents()));
  const highest = cells[0].map(
    (_, slot) =>
      cells
        .map((row) => row[slot].split(' at '))
        .filter(({ length }) => length === 2)
        .sort((a, b) => Number(b[1]) - Number(a[1]))[0]?.[0],
  );
  return highest.map(
    (value, slot) => value ?? (highest.slice(slot).some(Boolean) ? 'no-op' : 'Nothing yet'),
  );
}

async function answerSlots(
  page: Page,
  values: string[],
  press: (target: Locator) => Promise<void>,
): Promise<void> {
  for (const [i, value] of values.entries()) {
    await expect(button(page, 'Check')).toBeDisabled();
    await press(button(page.getByRole('group', { name: `Slot ${i + 1}` }), value));
  }
  await press(button(page, 'Check'));
}

test('a new series reaches a new leader, whose slots are marked', async ({ page }) => {
  await open(page, 'next');
  for (const position of [1, 2, 3, 4]) {
    await expect(page).toHaveURL(new RegExp(`problem=next2-\\d+-${position}$`));
    await button(page, 'Next problem').click();
  }
  const values = await solveSlots(page);
  const proposals = page.getByRole('row', { name: /^Leader/ }).getByRole('cell');
  await expect(proposals).toHaveText(['?', '?', '?', '?']);
  await answerSlots(page, values, (target) => target.click());
  await expect(answer(page).getByRole('heading')).toHaveText('Right.');
  await expect(proposals).toContainText(values.map((it) => (it === 'Nothing yet' ? 'free' : it)));
  await expect(page.getByText('1 of 1 right')).toBeVisible();
});

test('a hole left open is marked wrong, with the reason', async ({ page }) => {
  await open(page, 'next2-10-5');
  const values = await solveSlots(page);
  const hole = values.indexOf('no-op');
  await answerSlots(page, values.with(hole, 'Nothing yet'), (target) => target.press('Enter'));
  await expect(answer(page).getByRole('heading')).toHaveText('Not quite.');
  await expect(page.getByRole('group', { name: `Slot ${hole + 1}` })).toHaveText(
    /✓ no-op.*✗ Nothing yet/,
  );
  await expect(answer(page)).toContainText('A no-op fills the hole.');
  await expect(page.getByText('0 of 1 right')).toBeVisible();
  await expectAccessible(page);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('five slots fit, and are answered by touch', async ({ page }) => {
    await open(page, 'next2-10-25');
    await answerSlots(page, await solveSlots(page), (target) => target.tap());
    await expect(answer(page).getByRole('heading')).toHaveText('Right.');
    for (const part of [page.getByRole('main'), ...(await page.getByRole('cell').all())])
      expect(await part.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
  });
});

test('a reused ballot gets two values, and the list ends by naming the misses', async ({
  page,
}) => {
  await open(page, 'change-report-promise');
  await button(page, 'Unsafe').click();
  await button(page, 'Next problem').click();
  await expect(page.getByText('Problem 16 of 16')).toBeVisible();
  await button(page, 'Safe').click();
  await expect(answer(page)).toContainText('Not quite: Ann and Bob are both decided.');
  await expect(answer(page)).toContainText(/Ballot 1 again.*late copy of the old promise from S2/);
  await expect(page.getByRole('rowheader', { name: '1 again' })).toBeVisible();

  await button(page, 'Next problem').click();
  await page.reload();
  const links = (name: string): Locator =>
    page.getByRole('region', { name, exact: true }).getByRole('link');
  await expect(links('Missed')).toHaveText(['A restarted proposer reuses its ballot']);
  await expect(links('Right')).toHaveCount(1);
  await expect(links('Not answered')).toHaveCount(14);
  await expectAccessible(page);

  await links('Missed').click();
  await button(page, 'Unsafe').click();
  await button(page, 'Your results').click();
  await expect(links('Missed')).toHaveCount(1);
  await button(page, 'Start over').click();
  await expect(page.getByText('Problem 1 of 16')).toBeVisible();
  await button(page, 'Safe').click();
  await button(page, 'Start over').click();
  await expect(answer(page)).not.toContainText('Not quite');
  await button(page, 'Your results').click();
  await expect(links('Not answered')).toHaveCount(16);
  await button(page, 'Next problem').click();
  await expect(page).toHaveURL(/problem=table-/);
});
