import type { Page } from '@playwright/test';
import { chooseLargeSlides } from '../support/largeSlides.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { listen } from '../support/speech.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name, exact: true });

const measureHome = (page: Page) =>
  page
    .locator('.hero-actions .button:not([aria-describedby]), .live, .lesson-card')
    .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));

test('Continue appears without moving anything, and a linked run leads back', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./');
  await expect(link(page, /^\d+\. .* \d+ min · \d+ slides$/)).toHaveCount(14);
  await expect(link(page, /Short path/)).toHaveText(
    [1, 2, 3, 4, 5, 6, 7, 9, 10, 14].map((number) => new RegExp(`^${number}\\. `)),
  );
  await page.evaluate(() => document.fonts.ready);
  const before = await measureHome(page);
  await link(page, /^4\. /).click();
  await scope.button('Slide 3').click();
  await link(page, 'Paxoscope').click();
  await expect(scope.button('Continue')).toHaveAccessibleDescription(/^Lesson 4, slide 3: /);
  expect(await measureHome(page)).toEqual(before);
  await scope.button('Continue').click();
  await expect(page.getByRole('list', { name: 'Slide 3 of' })).toBeVisible();

  await page.keyboard.press('End');
  await page
    .getByRole('button', { name: /^Lab test: / })
    .first()
    .click();
  await expect(scope.panel('Timeline')).toBeVisible();
  await expect(scope.panel('Inspector')).toHaveCount(0);
  await scope.button('Back to lesson 4').click();
  await page
    .getByRole('button', { name: /^What if/ })
    .first()
    .click();
  await expect(page.locator('.presentation-caption')).toBeVisible();
  await page.keyboard.press('End');
  await scope.button('Back to lesson 4').click();
  await expect(scope.button('Next lesson')).toBeVisible();
});

test('the text slides, the captions and the marks of large slides are announced', async ({
  page,
}) => {
  const speech = await listen(page);
  await chooseLargeSlides(page);
  await page.goto('./#view=stage&scenario=course/02-two-phases');
  const region = page.locator('.slide-words');
  await expect(region).toContainText('Why two phases and a majority');
  await expect.poll(speech.text).toContain('Why two phases and a majority');
  const options = region.getByRole('region', { name: /^Options/ });
  for (let presses = 0; presses < 20 && !(await options.isVisible()); presses++) {
    const said = await region.textContent();
    await page.keyboard.press('PageDown');
    await expect(region).not.toHaveText(said);
  }
  await expect(region.locator('.presentation-caption')).toBeVisible();
  await options.getByRole('button').first().click();
  await page.keyboard.press('PageDown');
  const isWrong = () => region.locator('[data-is="wrong"]').isVisible();
  await expect(region.getByRole('region', { name: 'Answer' })).toBeVisible();
  const mark = `Your answer is ${(await isWrong()) ? 'wrong' : 'right'}.`;
  await expect(region).toContainText(mark);
  await expect.poll(speech.text).toContain(mark);
  await page.keyboard.press('End');
  await expect(region).toContainText('Recap');
  await expect.poll(speech.text).toContain('Recap');
});

test('each screen and lesson has its own title, and takes the focus', async ({ page }) => {
  await page.goto('./');
  await expect(page).toHaveTitle('Paxoscope');
  const slide = page.locator('.slide-words');
  await link(page, /^5\. /).click();
  await expect(page).toHaveTitle('5. From one value to a log · Paxoscope');
  await expect(slide).toBeFocused();
  await page.keyboard.press('End');
  await new Paxoscope(page).button('Next lesson').click();
  await expect(page).toHaveTitle('6. Holes and no-ops · Paxoscope');
  await expect(slide).toBeFocused();
  for (const [name, title, start] of [
    ['Sandbox', 'Sandbox · Paxoscope', page.getByRole('main', { name: 'Sandbox' })],
    ['Check your lab', 'Check your lab · Paxoscope', page.getByRole('main')],
    ['Practice', 'Practice · Paxoscope', page.getByRole('heading', { level: 1 })],
    ['Paxoscope', 'Paxoscope', page.getByRole('heading', { level: 1 })],
  ] as const) {
    await link(page, name).press('Enter');
    await expect(page).toHaveTitle(title);
    await expect(start).toBeFocused();
  }
});

test('a message is named by its label, in the Inspector and the timeline', async ({ page }) => {
  const scope = new Paxoscope(page);
  await scope.openPaused('multi/stable-leader');
  const drop = scope.cluster.getByRole('button', { name: /^Drop prepare 1\.S\d/ });
  for (let steps = 0; steps < 20 && (await drop.count()) === 0; steps++) await scope.step();
  await expect(drop.first()).toBeVisible();
  await expect(scope.onTimeline(/^prepare 1\.S\d/).first()).toBeAttached();
});

test('Help starts with every picture, and lists papers and talks', async ({ page }) => {
  await page.goto('./#view=practice');
  await new Paxoscope(page).button('Help').click();
  const help = page.getByRole('dialog', { name: 'Help' });
  await expect(help.locator('figcaption b')).toHaveText([
    'Messages.',
    'Log.',
    'Ballots.',
    'Instances.',
    'Cluster.',
    'Votes.',
  ]);
  const firstFour = help.locator('figure :is(.timeline, .log)');
  await expect(firstFour).toHaveCount(4);
  for (const diagram of await firstFour.all())
    await expect(diagram).toBeInViewport({ ratio: 0.99 });
  for (const diagram of ['.cluster-diagram', '.votes'])
    await expect(help.locator(`figure ${diagram}`)).toBeVisible();
  await expect(firstFour.first()).toContainText(/prepare.*accepted|accepted.*prepare/);
  for (const text of ['forgotten', 'Min 1', 'Done 1', 'Done 0', 'Store'])
    await expect(help.locator('.log')).toContainText(text);
  await help.getByText('Papers and talks').click();
  for (const name of ['Paxos Made Simple', 'The Paxos Algorithm'])
    await expect(link(page, name)).toHaveAttribute('href', /^https:/);
});

test('a projected exercise does not offer Homework', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=stage&scenario=course/06-holes-exercise');
  await expect(scope.button('Homework')).toBeVisible();
  await scope.button('Present').click();
  await page.getByRole('menuitem', { name: 'Full screen' }).click();
  await expect(scope.button('Start over')).toBeVisible();
  await expect(scope.button('Homework')).toHaveCount(0);
});
