import type { Page } from '@playwright/test';
import { expectAccessible } from '../support/axe.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const slide = (page: Page, nth: number) => page.getByRole('list', { name: `Slide ${nth} of` });
const heading = (page: Page, name: string | RegExp) =>
  page.getByRole('main').getByRole('heading', { name });
const course = (page: Page) => page.getByRole('region', { name: 'Course' });

async function openSlide(page: Page, scenario: string, options = ''): Promise<void> {
  await page.goto(`./#view=stage&scenario=${scenario}${options}`);
  await expect(page.locator('.presentation-caption')).toBeVisible();
}

test('a first visit starts lesson 1, whose recap leads to lesson 2 and counts as progress', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await page.goto('./');
  await scope.button('Start the course').click();
  await expect(page.getByRole('main').getByText(/^Lesson 1 of/)).toBeVisible();
  await scope.button('Next').click();
  await expect(page.locator('.presentation-caption')).toContainText('replicated state machine');
  await scope.button('Next').click();
  await expect(slide(page, 3)).toBeVisible();
  const idea = page.getByText('Trying an idea: What if each server decided alone?');
  await expect(idea).toHaveCount(0);
  await scope.button('Next').click();
  await expect(idea).toBeVisible();
  await scope
    .panel('Exercise')
    .getByRole('button', { name: /^Deliver/ })
    .first()
    .click();
  await expect(scope.panel('Exercise').getByRole('button', { name: /^Deliver/ })).toHaveCount(1);
  await expect(page.getByRole('main')).not.toContainText(
    /promised|accepted|majority|1\.S1|Rule broken|Actions|Homework/,
  );
  await page.keyboard.press('End');
  await expect(heading(page, 'Recap')).toBeVisible();
  await page.getByRole('button', { name: /^Next lesson/ }).click();
  await expect(page.getByRole('main').getByText(/^Lesson 2 of/)).toBeVisible();
  await page.goBack();
  await expect(heading(page, 'Recap')).toBeVisible();

  await page.getByRole('link', { name: 'Course' }).click();
  const first = course(page).getByRole('link', { name: /^1\. / });
  // The jump to the recap neither finished the lesson nor moved the place.
  await expect(first).toContainText('At slide 4');
  await scope.button('Reset progress').dblclick();
  await expect(first).not.toContainText('At slide');
  await page.reload();
  await scope.button('Undo reset').click();
  await expect(first).toContainText('At slide 4');
});

test('a scenario opens within its lesson, which a reload and a new tab resume', async ({
  page,
  context,
}) => {
  await openSlide(page, 'course/01-why-consensus-paxos');
  await expect(page.getByText(/^New run: /)).toBeVisible();
  const position = { name: (await page.locator('.slide-dots').getAttribute('aria-label')) ?? '' };
  await page.keyboard.press('PageUp');
  await expect(heading(page, 'The problem: consensus')).toBeVisible();
  await expect(page).toHaveURL(/scenario=course\/01-one-seat-sold-twice$/);
  await page.keyboard.press('PageDown');
  await new Paxoscope(page).sessionKept();
  await page.reload();
  await expect(page.getByRole('list', position)).toBeVisible();
  const other = await context.newPage();
  await other.goto('./');
  await expect(other.getByRole('list', position)).toBeVisible();
});

test('a rule of the algorithm opens the run that breaks without it, and Back returns', async ({
  page,
}) => {
  await openSlide(page, 'course/04-backoff');
  await page.keyboard.press('End');
  await page.keyboard.press('PageUp');
  await expect(heading(page, 'The whole algorithm')).toBeVisible();
  await expect(page.getByText('save n_p, n_a, v_a')).toBeInViewport({ ratio: 1 });
  // A rule's code has a line of its own.
  await expect(page.getByText('save n_p, n_a, v_a')).toHaveCSS('display', 'block');
  await page.getByRole('link', { name: 'When you accept, raise your promise' }).click();
  await expect(page).toHaveURL(/scenario=bugs\/accept-keeps-np/);
  await expect(page.locator('.presentation-caption')).toBeVisible();
  await page.goBack();
  await expect(heading(page, 'The whole algorithm')).toBeVisible();
});

test('a term opens its definition, and the clicker keeps working', async ({ page }) => {
  await openSlide(page, 'introduction');
  await page.keyboard.press('PageDown');
  const term = page
    .locator('.presentation-caption')
    .getByRole('button', { name: 'promise', exact: true });
  const definition = page.getByRole('note');
  await term.press('Enter');
  await expect(definition).toContainText('reject all lower ballots');
  await page.keyboard.press('Escape');
  await expect(definition).toHaveCount(0);
  await term.click();
  await expect(definition).toBeInViewport({ ratio: 1 });
  await expect(slide(page, 2)).toBeVisible();
  await page.keyboard.press('PageUp');
  await expect(slide(page, 1)).toBeVisible();
  await expect(definition).toHaveCount(0);
});

test('titles, recaps and marks are in the overview, the speaker window and the handout', async ({
  page,
}) => {
  await page.goto('./#view=stage');
  await expect(slide(page, 1)).toBeVisible();
  const [speaker] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')]);
  await page.keyboard.press('t');
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')));
  for (const slides of [
    speaker.getByRole('list', { name: 'Slides' }),
    page.getByRole('list', { name: 'Slides' }),
    page.locator('.handout'),
  ])
    await expect(slides).toContainText(/Why consensus.*Trying an idea: .*New run: .*Recap/s);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('the course works by tapping, with help and a hint', async ({ page }) => {
    const scope = new Paxoscope(page);
    await page.goto('./#view=stage');
    await scope.button('Next').tap();
    await expect(slide(page, 2)).toBeVisible();
    await expect(scope.button('Help')).toBeInViewport({ ratio: 1 });
    await page.locator('.presentation-caption').getByRole('button').last().tap();
    await expect(page.getByRole('note')).toBeInViewport({ ratio: 1 });
    await page.getByRole('link', { name: 'Course' }).tap();
    await course(page).getByRole('link', { name: 'Holes and no-ops' }).tap();
    await expect(heading(page, 'Holes and no-ops')).toBeInViewport({ ratio: 1 });
    await openSlide(page, 'course/01-why-consensus-paxos');
    // A run's first slide says "New run" in that place.
    await scope.button('Next').tap();
    await expect(page.locator('.presentation-hint')).toHaveText(/^Tap a message/, {
      useInnerText: true,
    });
  });
});

test('axe finds nothing in a lesson', async ({ page }) => {
  const check = () => expectAccessible(page, ['dark']);
  await openSlide(page, 'course/09-stable-leader-split-brain');
  await page.locator('.presentation-caption').getByRole('button').first().click();
  await check();
  for (const keys of ['p', 'Escape Home', 'End']) {
    for (const key of keys.split(' ')) await page.keyboard.press(key);
    await check();
  }
});

test('a phone shows all three slots of a reconfiguration, with the windows', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openSlide(page, 'course/13-change-after-window');
  const log = page.getByRole('region', { name: 'Log', exact: true });
  await expect(log.locator('[data-server="1"][data-seq]')).toHaveText([
    /use S4–S6/,
    /X/,
    /Y.*waits/,
  ]);
  await expect(log.locator('[data-server="6"][data-seq]').first()).toHaveText('not a member');
  await expect(log.locator('[data-server="5"][data-seq="2"]')).toBeInViewport();
  await expect(log.getByText('window: S1 slots 1–2, S2 slots 1–2')).toBeInViewport({ ratio: 1 });

  await openSlide(page, 'course/13-pmmc-exercise');
  await expect(log.locator('[data-server="1"][data-seq]')).toHaveText([
    /^S2,S3,S5/,
    /X/,
    /Y.*waits/,
  ]);
  const acceptors = log.locator('[data-server="1"][data-seq]').getByText('S2,S3,S5');
  expect(await acceptors.evaluate((chip) => chip.scrollWidth - chip.clientWidth)).toBe(0);
});
