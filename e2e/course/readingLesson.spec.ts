import type { Page } from '@playwright/test';
import { expectAccessible } from '../support/axe.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const LESSON = './#view=stage&scenario=course/01-first-customer';
/** A question follows it, whose answer is B. */
const BEFORE_QUESTION = `${LESSON}&slide=11`;

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });
const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name, exact: true });
const options = (page: Page) => page.getByRole('region', { name: /^Options/ }).getByRole('button');
const verdict = (page: Page) => page.getByRole('region', { name: 'Answer', exact: true });
const note = (page: Page) => page.locator('.slide-note');
const caption = (page: Page) => page.locator('.presentation-caption');
const expectSlide = (page: Page, slide: number) =>
  expect(page.getByRole('list', { name: `Slide ${slide} of` })).toBeVisible();
const expectLayout = (page: Page, layout: string) =>
  expect(page.locator('.presentation')).toHaveAttribute('data-layout', layout);

test('a student takes a lesson from its title to its recap', { tag: '@ci' }, async ({ page }) => {
  const next = button(page, 'Next');
  await page.goto(LESSON);
  await expect(button(page, 'Back')).toBeDisabled();
  await next.click();
  await expect(note(page)).toBeVisible();
  await expect(page.locator('.presentation-hint')).toHaveCount(0);

  await link(page, 'The two phases').click();
  await expect(page.getByText('9 of 23')).toBeVisible();
  await expect(link(page, 'The two phases')).toHaveAttribute('aria-current', 'step');
  const picture = await page.getByRole('main').boundingBox();
  for (let press = 0; press < 3; press++) await next.click();
  await expect(options(page)).toHaveCount(3);
  await expect(note(page)).toHaveCount(0);
  const question = await caption(page).textContent();
  await options(page).first().click();
  await expect(verdict(page)).toContainText(/^Not quite.*It waits.*crash.*Answer: It goes on/);
  await expect(caption(page)).toHaveText(question);
  await expect(options(page).first()).toBeFocused();
  expect(await page.getByRole('main').boundingBox()).toEqual(picture);
  await expectAccessible(page, ['dark']);
  await page.keyboard.press('b');
  await expect(verdict(page)).toContainText(/^Right/);
  await next.click();
  await expect(note(page)).toBeVisible();
  await expect(verdict(page)).toHaveCount(0);

  await button(page, 'S3: crash it').click();
  await expect(caption(page)).toContainText('What if S3 crashes');
  await expect(note(page)).toHaveCount(0);
  await button(page, 'Back to the lesson').click();
  await expect(note(page)).toBeVisible();

  await link(page, 'Exercise').click();
  await button(page, /^Deliver prepare S1 to S2/).click();
  await expect(page.locator('.slide-strip')).toBeEmpty();
  await expectAccessible(page);
  await button(page, 'Large slides').click();
  await expectLayout(page, 'lecture');
  for (const message of ['promise S2 to S1', 'accept S1 to S2', 'accepted S2 to S1'])
    await button(page, new RegExp(`^Deliver ${message}`)).click();
  await expect(page.getByRole('region', { name: 'Verdict' })).toContainText('Solved');
  await button(page, 'Large slides').click();
  await expectLayout(page, 'reading');

  await next.click();
  await next.click();
  await expect(page.getByRole('main').getByRole('link')).toHaveText([
    /^Slide 11: S3 will never answer/,
    /^Up next 2\. Why two phases/,
  ]);
  await expect(page.locator('.lesson-sections [aria-description]')).toHaveText([
    'Exercise',
    'Paxos in use',
  ]);
  await expectAccessible(page);
  await link(page, /^Slide 11: /).click();
  await expect(caption(page)).toHaveText(question);
  await expectSlide(page, 11);
});

for (const viewport of [
  { width: 1280, height: 720 },
  { width: 390, height: 664 },
])
  test(`at ${viewport.width} px, a skipped question is repeated with its answer`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.goto(BEFORE_QUESTION);
    await button(page, 'Next').click();
    await expect(options(page)).toHaveCount(3);
    const question = await caption(page).textContent();
    await button(page, 'Next').click();
    await expect(verdict(page)).toContainText(`${question} Answer: It goes on`);
    await button(page, 'Why?').click();
    await expect(page.getByRole('dialog').getByRole('paragraph')).toHaveCount(2);
    await button(page, 'Close').click();
    await button(page, 'Back').click();
    await options(page).first().click();
    await expect(verdict(page)).toContainText('Not quite');
  });

const WAYS_TO_LECTURE: Record<string, (page: Page) => Promise<unknown>> = {
  async 'Large slides, after a reload'(page) {
    await button(page, 'Large slides').click();
    await page.reload();
  },
  async 'a full screen'(page) {
    await button(page, 'Present').click();
    await page.getByRole('menuitem', { name: 'Full screen' }).click();
  },
  'the projector theme': (page) => page.goto(`${BEFORE_QUESTION}&theme=projector`),
  'a speaker window': (page) => page.keyboard.press('s'),
};

for (const [way, startLecture] of Object.entries(WAYS_TO_LECTURE))
  test(`with ${way}, no note shows and a click only marks the choice`, async ({ page }) => {
    await page.goto(BEFORE_QUESTION);
    await expect(note(page)).toBeVisible();
    await startLecture(page);
    await expectLayout(page, 'lecture');
    await expectSlide(page, 11);
    await expect(note(page).or(button(page, 'Why?'))).toHaveCount(0);
    await button(page, 'Next').click();
    await options(page).first().click();
    await expect(options(page).first()).toHaveAttribute('aria-pressed', 'true');
    await expect(verdict(page)).toHaveCount(0);
    await button(page, 'Next').click();
    await expect(verdict(page)).toContainText('your answer');
  });

test('Large slides can be switched off while lecturing, until that ends', async ({ page }) => {
  const fullScreen = page.getByRole('menuitem', { name: 'Full screen' });
  const toggleFullScreen = async () => {
    await button(page, 'Present').click();
    await fullScreen.click();
  };
  await page.goto(BEFORE_QUESTION);
  await toggleFullScreen();
  await expectLayout(page, 'lecture');
  await button(page, 'Present').click();
  await page.getByRole('menuitemcheckbox', { name: 'Large slides', checked: true }).click();
  await expect(note(page)).toBeVisible();
  await expect(button(page, 'Large slides')).toHaveAttribute('aria-pressed', 'false');

  await toggleFullScreen();
  await page.waitForFunction(() => !document.fullscreenElement);
  await expectLayout(page, 'reading');
  await toggleFullScreen();
  await expectLayout(page, 'lecture');
});

test('a browser window that fills the screen keeps the header and the note', async ({ page }) => {
  await page.goto(BEFORE_QUESTION);
  const cdp = await page.context().newCDPSession(page);
  const { windowId } = await cdp.send('Browser.getWindowForTarget');
  await cdp.send('Browser.setWindowBounds', { windowId, bounds: { windowState: 'fullscreen' } });
  await page.waitForFunction(() => matchMedia('(display-mode: fullscreen)').matches);
  await button(page, 'Back').click();
  await expectSlide(page, 10);
  await expect(note(page)).toBeVisible();
  await expect(button(page, 'Large slides')).toBeVisible();
});

test('a tablet shows the note beside a picture of the same size, and a phone has Why?', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.goto(BEFORE_QUESTION);
  await expect(note(page)).toBeInViewport({ ratio: 1 });
  await expect(note(page)).toBeVisible();
  const picture = await page.getByRole('main').boundingBox();
  await button(page, 'Present').click();
  await page.getByRole('menuitemcheckbox', { name: 'Large slides' }).click();
  await expect(note(page)).toHaveCount(0);
  expect(await page.getByRole('main').boundingBox()).toEqual(picture);
  await button(page, 'Present').click();
  await page.getByRole('menuitemcheckbox', { name: 'Large slides' }).click();

  const text = await note(page).textContent();
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(note(page)).toBeHidden();
  await button(page, 'Why?').click();
  await expect(page.getByRole('dialog')).toContainText(text);
});

test('closing the speaker window ends the lecture', async ({ page }) => {
  await page.goto(BEFORE_QUESTION);
  await expectLayout(page, 'reading');
  const [speaker] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')]);
  await expectLayout(page, 'lecture');
  await speaker.close();
  await expectLayout(page, 'reading');
});

test('the map survives a reload, and resumes each lesson and the tour, but a link does not', async ({
  page,
}) => {
  const map = page.getByRole('region', { name: 'Course' });
  await page.goto(BEFORE_QUESTION);
  await link(page, 'All lessons').click();
  await link(page, /^Paxos in ten minutes ./).click();
  await link(page, 'Voting').click();
  await link(page, 'Course').click();
  await page.reload();
  await expect(link(page, 'Course')).toHaveAttribute('aria-current', 'page');
  await expect(map.getByRole('button').first()).toBeInViewport();
  await button(page, /^Continue: Tour, slide 6/).click();
  await expectSlide(page, 6);

  await page.goBack();
  await expect(link(page, /^1\. /)).toBeInViewport();
  await expect(link(page, /^1\. /)).toHaveAttribute('href', BEFORE_QUESTION.slice(2));
  await expect(link(page, /^Paxos in ten minutes ./)).toHaveAttribute(
    'href',
    /scenario=why-paxos&slide=6$/,
  );
  await link(page, /^1\. /).click();
  await expectSlide(page, 11);
  await link(page, 'Course').click();
  await page.getByRole('heading', { level: 1 }).scrollIntoViewIfNeeded();
  await expect(page).toHaveURL(/#view=home$/);
  await page.goto(LESSON);
  await expectSlide(page, 1);
});

test('a 1024×768 window has room for the longest title of a lesson', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.goto('./#view=stage&scenario=course/07-at-most-once&slide=3');
  const title = page.getByRole('heading', { level: 1 }).getByText(/^7\. At-most-once/);
  await expect(title).toBeInViewport({ ratio: 0.99 });
  expect(await title.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
});

for (const former of ['course/03-highest-ballot', 'course/09-stable-leader', 'ten-minutes'])
  test(`the former version ${former} links to the current one`, async ({ page }) => {
    await page.goto(`./#view=stage&scenario=${former}&slide=2`);
    const heading = page.getByRole('complementary', { name: 'Lesson' }).getByRole('heading');
    const title = await heading.innerText();
    await link(page, 'Open the current one').click();
    await expectSlide(page, 1);
    await expect(heading).toHaveText(title);
    await expect(link(page, 'Open the current one')).toHaveCount(0);
  });
