import type { Page } from '@playwright/test';
import { axe } from '../support/axe.ts';
import { Lesson } from '../support/lesson.ts';
import { describeFirstDifference } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const SLIDES = 8;

test('the clicker alone: stepping a lesson forwards and backwards shows the same captions and diagrams', async ({
  page,
}) => {
  // Compares every slide of the lesson in both directions.
  test.slow();
  const lesson = new Lesson(page);
  await lesson.scope.openPaused('life-of-an-append');
  await expect(lesson.place).toContainText(`Slide 1 of ${SLIDES}`);
  const forwards = [await lesson.seen()];
  for (let slide = 2; slide <= SLIDES; slide++) {
    await lesson.press('PageDown', slide, SLIDES);
    forwards.push(await lesson.seen());
  }
  expect(new Set(forwards.map(({ said }) => said)).size).toBe(SLIDES);
  expect(forwards[0]?.said).toMatch(/^C1 wants x appended to k\./);
  expect(forwards.at(-1)?.said).toMatch(/^C1 has its answer/);

  const last = await lesson.scope.position.inputValue();
  await lesson.press('PageDown', SLIDES, SLIDES);
  await expect(lesson.scope.position).not.toHaveValue(last);
  await page.keyboard.press('PageDown');
  await expect(page.getByText('This was the last slide.')).toBeVisible();

  await lesson.press('PageUp', SLIDES, SLIDES);
  await expect(lesson.scope.position).toHaveValue(last);
  for (let slide = SLIDES; slide >= 1; slide--) {
    if (slide < SLIDES) await lesson.press('PageUp', slide, SLIDES);
    const { said, picture } = await lesson.seen();
    expect(said).toBe(forwards[slide - 1]?.said);
    expect(
      describeFirstDifference(picture, forwards[slide - 1]?.picture ?? ''),
      `slide ${slide}`,
    ).toBe('');
  }
  await expect(lesson.scope.position).toHaveValue('0');
});

test('the clicker is obeyed wherever the lecturer clicked before', async ({ page }) => {
  const lesson = new Lesson(page);
  await lesson.scope.openPaused('hole-and-no-op');
  await lesson.press('PageDown', 2, 6);
  await lesson.scope.position.focus();
  await lesson.press('PageDown', 3, 6);
  await page.getByRole('combobox', { name: 'Scenario' }).focus();
  await lesson.press('PageDown', 4, 6);
  await lesson.press('PageDown', 5, 6);
  await lesson.scope.cell('S1, instance 0').focus();
  await lesson.press('PageUp', 4, 6);
  await expect(page.getByRole('combobox', { name: 'Scenario' })).toHaveValue('hole-and-no-op');
  // These words belong to a lesson.
  await expect(lesson.caption).toContainText('instance 0 is a hole');
});

test('a lesson can be left at any point to step through events, and then resumed', async ({
  page,
}) => {
  const lesson = new Lesson(page);
  await lesson.scope.openPaused('life-of-an-append');
  const bySlides = lesson.scope.button('Step by slides');
  await expect(bySlides).toHaveAttribute('aria-pressed', 'true');
  await lesson.press('PageDown', 2, SLIDES);
  const at = Number(await lesson.scope.position.inputValue());
  await page.keyboard.press('Shift+ArrowRight');
  await expect(lesson.scope.position).toHaveValue(String(at + 1));
  await lesson.scope.button('Step back').click();
  await expect(lesson.scope.position).toHaveValue(String(at));
  await page.keyboard.press('Escape');
  await expect(bySlides).toHaveAttribute('aria-pressed', 'false');
  await expect(lesson.scope.position).toHaveValue(String(at));
  await page.keyboard.press('ArrowRight');
  await expect(lesson.scope.position).toHaveValue(String(at + 1));
  await bySlides.click();
  await page.keyboard.press('ArrowRight');
  await expect(lesson.place).toContainText(`Slide 3 of ${SLIDES}`);
});

test('a lesson waits for the presenter, while other scenarios autoplay', async ({ page }) => {
  const lesson = new Lesson(page);
  await lesson.scope.open();
  await expect(lesson.scope.button('Pause')).toBeVisible();
  await expect(lesson.scope.button('Step by slides')).toHaveAttribute('aria-pressed', 'false');
  await page.getByRole('combobox', { name: 'Scenario' }).selectOption('life-of-an-append');
  await expect(lesson.caption).toContainText('C1 wants x appended to k.');
  await expect(lesson.scope.button('Play')).toBeVisible();
  await expect(lesson.place).toContainText(`Slide 1 of ${SLIDES}`);
});

/** Positions of the elements that must not move between slides. */
async function places(page: Page): Promise<string> {
  const boxes = await Promise.all(
    [
      '.lesson-caption',
      '.sandbox-panels',
      '.slide-controls',
      '.playback-position',
      '.playback-clock',
    ].map(async (part) => `${part} ${JSON.stringify(await page.locator(part).boundingBox())}`),
  );
  return boxes.join('\n');
}

for (const [theme, width, height] of [
  ['projector', 1280, 720],
  ['dark', 1024, 768],
  ['light', 390, 844],
] as const) {
  test(`the layout is stable between slides, and axe finds nothing: ${theme}, ${width}x${height}`, async ({
    page,
  }) => {
    // Axe scans the whole page and measures every contrast.
    test.slow();
    await page.setViewportSize({ width, height });
    await page.goto(`./#paused&scenario=life-of-an-append&theme=${theme}`);
    const lesson = new Lesson(page);
    // A phone folds the slide's number away with the other controls.
    if (width < 760) await lesson.scope.button('Controls').click();
    await expect(lesson.place).toContainText(`Slide 1 of ${SLIDES}`);
    await page.evaluate(() => document.fonts.ready);
    const first = await places(page);
    for (let slide = 2; slide <= SLIDES; slide++) {
      await lesson.press('PageDown', slide, SLIDES);
      expect(await places(page), `slide ${slide}`).toBe(first);
    }
    const scrolls = await page.evaluate(() => {
      const { scrollWidth, clientWidth } = document.documentElement;
      return scrollWidth > clientWidth;
    });
    expect(scrolls).toBe(false);
    const { violations } = await axe(page).analyze();
    expect(
      violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' | ')}`),
    ).toEqual([]);
  });
}
