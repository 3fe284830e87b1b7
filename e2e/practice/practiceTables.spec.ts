import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../support/axe.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const YES = 'Yes, I’ll show it';

const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true });
const cell = (page: Page, name: string): Locator => page.getByRole('cell', { name, exact: true });
const answer = (page: Page): Locator => page.getByRole('region', { name: 'Answer' });
const score = (page: Page): Locator => page.locator('.practice-score [data-announce]');

async function click(page: Page, ...names: string[]): Promise<void> {
  for (const name of names) await button(page, name).click();
}

async function open(page: Page, options: string): Promise<void> {
  await page.goto(`./#view=practice&${options}`);
}

test('a wrong yes may be tried first, and then its reason is drawn', async ({ page }) => {
  await open(page, 'problem=table-4821-7');
  await click(page, YES);
  await expect(answer(page)).toContainText('Ballot 4: who promises?');
  await expect(answer(page)).not.toContainText(/Right|Not quite/);
  await expect(score(page)).toBeEmpty();
  await click(page, 'Show me');
  await expect(answer(page)).toContainText('Not quite: ballot 6 could not propose Bob.');
  await expect(answer(page)).toContainText('latest possible hidden vote for Bob is in ballot 3');
  await expect(cell(page, 'Bob at best')).toBeVisible();
  await expect(cell(page, 'not Bob')).toHaveCount(2);
  await expect(score(page)).toHaveText('0 of 1 right');
});

test('no history can be finished with two values in one ballot', async ({ page }) => {
  await open(page, 'table=1:x,1:y,none');
  const voters = ['S1, ballot 1, x', 'S2, ballot 1, y'];
  await click(page, YES, ...voters, 'Send accepts', ...voters, 'Finish ballot 1');
  await expect(answer(page)).toContainText('The table shows y for S2, but this ballot proposes x.');
});

test('a half-built history outlasts a reload and a look at the lesson', async ({ page }) => {
  await open(page, 'table=1:x,2:x,2:x');
  await click(page, YES, 'S1, ballot 1, x', 'S2, ballot 1', 'Send accepts', 'S1, ballot 1, x');
  await page.reload();
  await click(page, 'Finish ballot 1');
  await page.getByRole('link', { name: /^Lesson 3/ }).click();
  await expect(button(page, 'Next')).toBeVisible();
  await page.goBack();
  await expect(answer(page)).toContainText('Ballot 2: who promises?');
  await click(page, 'Show me');
  await page.reload();
  await expect(button(page, YES)).toBeVisible();
});

test('a conflict draws each place for the hidden vote', async ({ page }) => {
  await open(page, 'table=1:x,2:y,4:y,5:z,6:x');
  await click(page, 'Show the answer');
  await expect(answer(page)).toContainText('both x and z need ballot 3');
  await expect(page.getByRole('row').nth(3)).toHaveText(/^3z\s*neededx\s*hidden$/);

  await open(page, 'table=1:x,3:y,4:z,4:z');
  await click(page, 'Show the answer');
  const cells = page.getByRole('row').nth(2).getByRole('cell');
  await expect(cells.nth(2)).toContainText('hidden');
  await page.getByRole('button', { name: 'If S4 hides z at 2' }).click();
  await expect(cells.nth(3)).toContainText('hidden');
  await expect(cells.nth(2)).toBeEmpty();
  await expectAccessible(page, ['dark']);
});

test('only an answer that was backed up scores', async ({ page }) => {
  await open(page, 'problem=table-4821-7');
  await click(page, 'No', 'Show me');
  await expect(score(page)).toHaveText('0 of 1 right');
  await click(page, 'Next problem', YES, 'Show me');
  await expect(answer(page)).toContainText('Yes: Paxos can get here.');
  await expect(score(page)).toHaveText('0 of 2 right');
  await click(page, 'Next problem', YES, 'Start over');
  await expect(page.getByText('Problem 1', { exact: true })).toBeVisible();
  await expect(score(page)).toBeEmpty();

  for (const [vote, expected] of [
    ['ballot 4, Ann', '0 of 1 right'],
    ['ballot 6, Bob', '1 of 1 right'],
    ['Next problem', '0 of 1 right'],
  ] as const) {
    await open(page, 'problem=table-4821-7');
    await click(page, 'No');
    await page.getByRole('button', { name: vote }).click();
    await expect(score(page)).toHaveText(expected);
    await click(page, 'Start over');
  }
});

test('a first answer outlasts a reload, and Start over can be undone', async ({ page }) => {
  const vote = page.getByRole('button', { name: 'ballot 6, Bob' });
  await open(page, 'problem=table-4821-7');
  await click(page, YES);
  await page.reload();
  await click(page, 'Show me');
  await expect(score(page)).toHaveText('0 of 1 right');
  await page.reload();
  await click(page, 'No');
  await vote.click();
  await expect(score(page)).toHaveText('Only a first answer counts. 0 of 1 right');
  await click(page, 'Start over');

  await open(page, 'problem=table-4821-7');
  await click(page, 'No');
  await page.reload();
  await click(page, 'No');
  await expect(score(page)).toBeEmpty();
  await vote.click();
  await expect(score(page)).toHaveText('1 of 1 right');
  await click(page, 'Start over');
  await page.reload();
  await click(page, 'Undo starting over');
  await expect(score(page)).toHaveText('1 of 1 right');
  await expect(page).toHaveURL(/table-4821-7$/);
});

test('the heading asks the open question', async ({ page }) => {
  const heading = page.getByRole('heading', { level: 1 });
  await open(page, 'problem=table-4821-7');
  await expect(heading).toContainText('Can Paxos get here?');
  await click(page, 'No');
  await expect(heading).toHaveText('No, Paxos cannot get here. Which vote is impossible?');
  await expect(page.locator('.verdict-box').getByRole('button')).toHaveText('Show me');
  await expectAccessible(page, ['dark']);
  await page.getByRole('button', { name: 'ballot 6, Bob' }).click();
  await expect(heading).toContainText('Which vote is impossible?');

  await click(page, 'Next problem', YES);
  await expect(heading).toHaveText('Can you build a history that ends in this table?');
  await click(page, 'Show me');
  await expect(heading).toContainText('Can Paxos get here?');
});

test('a majority is outlined in its value’s colour', async ({ page }) => {
  await open(page, 'table=2:x,2:x,6:y');
  await click(page, 'Show the answer');
  const vote = cell(page, 'x accepted').first();
  await expect(vote.locator('.value-chip')).toHaveCSS(
    'color',
    await vote.evaluate((it) => getComputedStyle(it, '::after').borderTopColor),
  );
});

test.describe('on a small phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  test('a mistake is not covered by the actions', async ({ page }) => {
    await open(page, 'problem=table-4821-7');
    for (const name of [YES, 'Send accepts']) await button(page, name).tap();
    await expect(async () => {
      const mistake = await page.getByText('Select at least 2 acceptors').boundingBox();
      const action = await button(page, 'Send accepts').boundingBox();
      expect(mistake && action && action.y - mistake.y - mistake.height).toBeGreaterThan(0);
    }).toPass();
    await expect(page.getByRole('table')).toBeInViewport({ ratio: 0.99 });
  });

  test('the step, its action and the table stay in view', async ({ page }) => {
    const table = page.getByRole('table');
    await open(page, 'problem=table-4821-14');
    await button(page, YES).tap();
    for (const part of [table, answer(page).getByRole('heading'), button(page, 'Send accepts')])
      await expect(part).toBeInViewport({ ratio: 0.99 });
    await button(page, 'Show me').tap();
    await button(page, 'Play').tap();
    await page.getByRole('link', { name: /^Lesson 3/ }).scrollIntoViewIfNeeded();
    await expect(table).toBeInViewport({ ratio: 0.99 });
  });
});
