import { getSlides } from '../../src/engine/history/slides.ts';
import { COURSE_LESSONS } from '../../src/engine/scenario/course/course.ts';
import { says } from '../../src/testing/captions.testkit.ts';
import { loadBundled } from '../../src/testing/engine/scenario/catalogue.testkit.ts';
import { Lesson } from '../support/lesson.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { listen } from '../support/speech.ts';
import { expect, test } from '../support/test.ts';
import {
  findTranslatable,
  listTranslatedPieces,
  simulateBrowserTranslation,
} from '../support/translate.ts';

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

test('each caption of a lesson reaches the translator whole', async ({ page }) => {
  await page.goto('./#view=stage&scenario=course/06-holes&slide=2');
  const caption = page.locator('.presentation-caption');
  let shown = '';
  for (let press = 0; press < 10; press++) {
    await expect(caption).not.toHaveText(shown);
    shown = await caption.textContent();
    expect(await listTranslatedPieces(caption)).toEqual([shown]);
    await page.keyboard.press('PageDown');
  }
});

test('a translated sandbox shows and says each caption once', async ({ page }) => {
  const speech = await listen(page);
  const scope = new Paxoscope(page);
  const caption = scope.panel('Caption');
  async function stepThroughPut(onStop): Promise<string[]> {
    await scope.button('Go to start').click();
    await expect(scope.button('Go to start')).toBeDisabled();
    const captions: string[] = [];
    for (let stop = 0; stop < 3; stop++) {
      const before = await caption.textContent();
      await scope.button('Next phase').click();
      await expect(caption).not.toHaveText(before);
      captions.push(await caption.textContent());
      await onStop(captions.at(-1));
    }
    return captions;
  }

  await page.goto('./#view=sandbox');
  await scope.button('Put').click();
  await page.keyboard.press('End');
  await expect(caption).toContainText(says.replyReceived());
  const english = await stepThroughPut(async (text) =>
    expect(await listTranslatedPieces(caption)).toEqual([text]),
  );
  // The announcer does not repeat its latest words, so they must not be the first caption.
  await expect.poll(async () => (await speech.all()).at(-1)).toContain(english.at(-1));
  await simulateBrowserTranslation(page);
  await speech.forget();
  const translated = await stepThroughPut((text) => expect.poll(speech.text).toContain(text));
  expect(translated).toEqual(english);
  const said = await speech.text();
  for (const text of translated) expect(said.split(text)).toHaveLength(2);
});

test('the key and the log’s note are translated, and the labels are not', async ({ page }) => {
  await page.goto('./#view=stage&scenario=course/06-holes&slide=9');
  const scope = new Paxoscope(page);
  await expect(scope.panel('Log')).toContainText('waiting for the hole');
  const timeline = await listTranslatedPieces(page.locator('.timeline'));
  expect(timeline.filter((text) => /time →|promise/.test(text))).toEqual(['time →']);
  const log = await listTranslatedPieces(scope.panel('Log'));
  expect(log.filter((text) => text.includes('hole'))).toEqual([expect.stringMatching(/waiting/)]);
});

test('the log’s title and Min’s sum are translated, apart from their names', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto('./#view=sandbox');
  const scope = new Paxoscope(page);
  for (let count = 0; count < 3; count++) {
    await scope.button('Put').click();
    await scope.toEnd();
  }
  await expect(page.locator('.log-sum')).toContainText('S1 last heard');
  const translatable = await page.locator('.log-header').evaluate((header) => {
    const walker = document.createTreeWalker(header, NodeFilter.SHOW_TEXT);
    let text = '';
    while (walker.nextNode())
      if (walker.currentNode.parentElement.translate) text += walker.currentNode.textContent;
    return text;
  });
  expect(translatable).toMatch(/Log by instance.*last heard.*lowest/);
  expect(translatable).not.toMatch(/S\d|Done|Min/);
});

test('a puzzle’s values are never translated', async ({ page }) => {
  await page.goto('./#view=sandbox&scenario=puzzles/pear');
  const scope = new Paxoscope(page);
  await scope.button('Hint').click();
  expect(await findTranslatable(page, /\b(pear|apple)\b/)).toEqual([]);
  await scope.button('Details').click();
  for (const name of ['Inspector', 'Events']) {
    await page.getByRole('tab', { name }).click();
    await expect(scope.panel(name)).toContainText('apple');
    expect(await findTranslatable(page, /\b(pear|apple)\b/)).toEqual([]);
  }
});

for (const kind of ['table', 'next2'])
  test(`Practice’s values are never translated: ${kind}`, async ({ page }) => {
    for (let position = 1; position <= 8; position++) {
      await page.goto('about:blank');
      await page.goto(`./#view=practice&problem=${kind}-1-${position}`);
      await page.locator('.practice-choices').first().getByRole('button').last().click();
      const showMe = page.getByRole('button', { name: 'Show me' });
      if (await showMe.isVisible()) await showMe.click();
      expect(await findTranslatable(page, /\b(Ann|Bob|Cat)\b/)).toEqual([]);
    }
  });

test('Go to slide reads the digits of other scripts', async ({ page }) => {
  await page.goto('./#view=stage&scenario=course/06-holes&slide=2');
  await expect(page.getByRole('list', { name: /^Slide 2 of/ })).toBeVisible();
  await page.keyboard.press('g');
  await page.getByRole('textbox', { name: 'Go to slide' }).fill('١٢');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('list', { name: /^Slide 12 of/ })).toBeVisible();
});

test('the page opts out of recolouring, in the frame and on the sheet', async ({ page }) => {
  for (const theme of ['light', 'dark', 'projector']) {
    await page.goto('about:blank');
    await page.goto(`./#view=sandbox&theme=${theme}`);
    await expect(page.locator('meta[name="darkreader-lock"]')).toBeAttached();
    for (const part of [page.getByRole('banner'), page.getByRole('main')])
      await expect(part).toHaveCSS('color-scheme', /only/);
  }
});
