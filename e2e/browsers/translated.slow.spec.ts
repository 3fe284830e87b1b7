import { getSlides } from '../../src/engine/history/slides';
import { COURSE_LESSONS } from '../../src/engine/scenario/course/course';
import { loadBundled } from '../../src/testing/engine/scenario/catalogue.testkit';
import { Lesson } from '../support/lesson';
import { expect, test } from '../support/test';
import { simulateBrowserTranslation } from '../support/translate';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const getCaptions = (id: string): string[] =>
  getSlides(loadBundled(id)).map(({ text }) => text.replaceAll(/[*`]/g, ''));

// Between them, these two have all four diagrams.
for (const { id, number, scenarios } of [COURSE_LESSONS[2], COURSE_LESSONS[9]])
  test(`lesson ${number} is presented while the browser translates the page`, async ({ page }) => {
    await page.goto(`./#view=stage&scenario=${id}`);
    await expect(page.getByRole('list', { name: /^Slide 1 of/ })).toBeVisible();
    await simulateBrowserTranslation(page);
    const recap = page.getByRole('main').getByRole('heading', { name: 'Recap' });
    const captions: string[] = [];
    for (let presses = 0; presses < 200 && !(await recap.isVisible()); presses++) {
      await page.keyboard.press('PageDown');
      captions.push(...(await page.locator('.presentation-caption').allTextContents()));
      await expect(page.getByText(/could not be (drawn|shown)/)).toHaveCount(0);
    }
    await expect(recap).toBeVisible();
    // A value's chip is not capitalized at the start of a sentence.
    const normalize = (caption: string) => caption.replaceAll(/\s/g, ' ').toLowerCase();
    const expected = scenarios.flatMap(getCaptions).map(normalize);
    expect(captions.map(normalize)).toEqual(expect.arrayContaining(expected));
  });

test('the sandbox steps through slides while the browser translates the page', async ({ page }) => {
  const id = 'course/10-takeover-no-op';
  const captions = getCaptions(id);
  const lesson = new Lesson(page);
  await lesson.scope.openPaused(id);
  await simulateBrowserTranslation(page);
  for (const [i, caption] of captions.entries()) {
    // The sandbox numbers the slides as their lesson does.
    await lesson.press('PageDown', i + 6, 18);
    await expect(lesson.caption).toHaveText(caption);
    await expect(page.getByText('could not be drawn')).toHaveCount(0);
  }
});
