import { execFileSync } from 'node:child_process';
import type { Locator, Page } from '@playwright/test';
import { COURSE_LESSONS } from '../../src/engine/scenario/course/course.ts';
import { axe } from '../support/axe.ts';
import { CHECKOUT_DIR } from '../support/installedPackage.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { tapOnce } from '../support/tap.ts';
import { expect, test } from '../support/test.ts';

const ID = 'course/01-why-consensus-exercise';
const SOLUTION = ['prepare S1 to S2', 'promise S2 to S1', 'accept S1 to S2', 'accepted S2 to S1'];

const panel = (page: Page) => page.getByRole('region', { name: 'Exercise' });
const verdict = (page: Page) => page.getByRole('region', { name: 'Verdict' });
const button = (page: Page, name: string) =>
  page.getByRole('button', { name: new RegExp(`^${name}`) });

async function open(page: Page, id = ID): Promise<void> {
  await page.goto(`./#view=stage&scenario=${id}`);
  await expect(panel(page)).toBeVisible();
}

async function tabTo(page: Page, target: Locator): Promise<void> {
  for (let i = 0; i < 80; i++) {
    if (await target.evaluate((element) => element === document.activeElement)) return;
    await page.keyboard.press('Tab');
  }
  throw new Error('Tab does not reach it');
}

async function expectAccessible(page: Page): Promise<void> {
  const { violations } = await axe(page).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
}

test('an exercise is solved by keyboard, survives a reload, and its link is graded', async ({
  page,
}) => {
  test.slow();
  await open(page);
  for (const message of SOLUTION) {
    await tabTo(page, button(page, `Deliver ${message}`));
    await page.keyboard.press('Enter');
  }
  await expect(verdict(page)).toContainText('Solved4 actions, as few as the best known solution.');
  await new Paxoscope(page).sessionKept();
  await page.reload();
  await expect(verdict(page)).toContainText('Solved');

  expect(await page.evaluate(() => JSON.stringify(localStorage))).toContain(`solved:${ID}`);

  await expect(button(page, 'Hand in')).toBeHidden();
  await button(page, 'Homework').click();
  const attempt = await page.getByLabel('Link to the attempt').inputValue();
  const homework = await page.getByLabel('Link to the homework').inputValue();
  const grade = ['src/cli/grade.ts', `public/scenarios/${ID}.json`, attempt];
  const output = execFileSync(process.execPath, grade, { cwd: CHECKOUT_DIR }).toString();
  expect(output).toMatch(/^solved .* 4 actions, par 4/);

  await page.goto('about:blank');
  await page.goto(homework);
  await expect(panel(page)).toContainText('Actions: 0');
  await page.keyboard.press('PageDown');
  await expect(button(page, 'Keep trying')).toBeVisible();
  await expect(button(page, 'Play the solution')).toBeHidden();
});

test('a solved homework is handed in, and graded against its link', async ({ page }) => {
  await open(page);
  await button(page, 'Homework').click();
  const homework = await page.getByLabel('Link to the homework').inputValue();
  await page.goto('about:blank');
  await page.goto(homework);
  for (const message of SOLUTION) {
    await expect(button(page, 'Hand in')).toBeHidden();
    await button(page, `Deliver ${message}`).click();
  }
  await expect(button(page, 'Hand in')).toBeInViewport({ ratio: 1 });
  await expectAccessible(page);
  await new Paxoscope(page).sessionKept();
  await page.reload();
  await button(page, 'Hand in').click();
  const attempt = await page.getByLabel('Link to the attempt').inputValue();
  await expect(page.getByLabel('Link to the homework')).toBeHidden();
  const grade = ['src/cli/grade.ts', homework, attempt];
  const output = execFileSync(process.execPath, grade, { cwd: CHECKOUT_DIR }).toString();
  expect(output).toMatch(/^solved .* 4 actions, par 4/);
});

test('a clicker plays the solution, or skips it', { tag: '@ci' }, async ({ page }) => {
  await open(page);
  for (const key of ['PageDown', 'PageUp', ...SOLUTION.map(() => 'PageDown')])
    await page.keyboard.press(key);
  await expect(verdict(page)).toContainText('Goal reached');
  await page.keyboard.press('PageDown');
  const slideAfter = page.getByRole('heading', { name: 'Paxos in use' });
  await expect(slideAfter).toBeVisible();
  await page.keyboard.press('PageUp');
  await page.keyboard.press('PageDown');
  await expect(panel(page)).toContainText('Skip this exercise?');
  await page.keyboard.press('PageDown');
  await expect(slideAfter).toBeVisible();
});

test('clicks in the diagram act, and a dead end is not solved', async ({ page }) => {
  await open(page);
  await button(page, 'prepare 1.S1, S1 to S2: deliver it').click();
  await expect(page.locator('.exercise-narration')).toContainText('S2 promises');
  await expect(page.getByRole('button', { name: /crash it|kill it/ })).toHaveCount(0);
  await button(page, 'Drop promise').click();
  await expect(verdict(page)).toContainText(/promise.*S1 cannot decide Ann/);
  await expect(verdict(page)).toContainText('retry; only the exercise forbids that.');
  await button(page, 'Undo to before').click();
  await expect(panel(page)).toContainText('Actions: 1');
});

test('a lost exercise says why, and undoes to before the loss', async ({ page }) => {
  await open(page);
  await button(page, 'Hint 1').click();
  for (const message of [
    'prepare S3 to S2',
    'promise S2 to S3',
    'accept S3 to S2',
    'accepted S2 to S3',
  ])
    await button(page, `Deliver ${message}`).click();
  await expect(verdict(page)).toContainText('Bob is chosen, so Ann can never be.');
  await expect(page.getByRole('region', { name: 'Hints' })).toBeHidden();
  await expect(button(page, 'Hint 2')).toBeDisabled();
  await button(page, 'Undo to before').click();
  await expect(panel(page)).toContainText('Actions: 0');
  await expect(verdict(page)).toBeEmpty();
});

test('Explore answers whether Paxos can disagree, after an attempt', async ({ page }) => {
  test.slow();
  await open(page, 'course/03-highest-ballot-exercise-2');
  await expect(button(page, 'Is it possible')).toBeHidden();
  await button(page, 'Deliver').first().click();
  await button(page, 'Is it possible').click();
  await expect(panel(page)).toContainText('No, within these bounds', { timeout: 70_000 });
  await expect(panel(page)).toContainText('Each run has no timeouts');
  await expectAccessible(page);
});

test('in a low window, every move stays whole while the longest lists are played', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  const attempts = {
    'course/05-replicated-log-exercise': [
      'S1 retries',
      'Deliver prepare S1 to S3',
      'Deliver promise S3 to S1',
    ],
    'course/06-holes-exercise': [
      'S3 times out',
      'Deliver prepare S3 to S2',
      'Deliver promise S2 to S3',
    ],
  };
  for (const [id, moves] of Object.entries(attempts)) {
    await page.goto('about:blank');
    await open(page, id);
    for (const move of moves) await button(page, move).click();
    await expect(button(page, 'Deliver accept S. to S.').nth(2)).toBeVisible();
    for (const row of await panel(page).getByRole('listitem').all())
      await expect(row, id).toBeInViewport({ ratio: 0.99 });
  }
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('the first controls of every exercise are in view, and its text is readable', async ({
    page,
  }) => {
    test.slow();
    const ids = COURSE_LESSONS.flatMap(({ scenarios }) => scenarios);
    for (const id of ids.filter((one) => one.includes('-exercise'))) {
      await page.goto('about:blank');
      await open(page, id);
      const controls = await panel(page).getByRole('listitem').all();
      expect(controls.length, id).toBeGreaterThan(0);
      for (const control of controls) await expect(control, id).toBeInViewport({ ratio: 0.95 });
      const size = await panel(page).evaluate((element) => getComputedStyle(element).fontSize);
      expect(Number.parseFloat(size), id).toBeGreaterThanOrEqual(14);
    }
  });

  test('an exercise is solved by touch, and axe finds nothing', async ({ page }) => {
    test.slow();
    await open(page);
    await button(page, 'Hint 1').tap();
    await expectAccessible(page);
    const cluster = await page.getByRole('region', { name: 'Cluster' }).boundingBox();
    expect(cluster?.height).toBeGreaterThan(200);
    for (const message of SOLUTION) await tapOnce(button(page, `Deliver ${message}`));
    await expect(verdict(page)).toContainText('Solved');
    await expectAccessible(page);
    await button(page, 'Homework').tap();
    await expect(button(page, 'Copy homework link')).toBeVisible();
    await expectAccessible(page);
  });
});

for (const viewport of [
  { width: 390, height: 664 },
  { width: 750, height: 340 },
])
  test(`at ${viewport.width}×${viewport.height} the moves come before the narration`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await open(page, 'course/06-holes-exercise');
    await page.getByRole('button', { name: /^S3 times out/ }).click();
    await expect(page.locator('.exercise-narration')).toContainText('S3');
    const move = page.getByRole('button', { name: /^Deliver prepare S3 to S2/ });
    await expect(move).toBeInViewport({ ratio: 1 });
  });

test('an attempt that can still succeed is not told to start over', async ({ page }) => {
  const press = (name: RegExp) => page.getByRole('button', { name }).first().click();
  await page.goto('./#view=stage&scenario=course/05-replicated-log');
  await page.getByRole('link', { name: /^Exercise/ }).click();
  for (const move of [
    /Drop accept/,
    /S1 retries/,
    /Deliver prepare S1 to S3/,
    /Deliver promise S3/,
    /Deliver accept S1 to S3/,
    /Deliver accepted S3/,
    /Deliver decided S1 to S2/,
  ])
    await press(move);
  const verdict = page.getByRole('region', { name: 'Verdict' });
  await expect(verdict).toHaveText(
    'Not solved yet. It can be done in 7 actions, but you may use more.',
  );
  await press(/S2 applies/);
  await expect(verdict).toContainText('Solved');
});
