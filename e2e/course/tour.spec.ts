import type { Locator, Page } from '@playwright/test';
import { launchOptions, recordedBrowser } from '../../scripts/browser/record.ts';
import { getSlides } from '../../src/engine/history/slides.ts';
import { TOUR } from '../../src/engine/scenario/course/tour.ts';
import { says } from '../../src/testing/captions.testkit.ts';
import { loadBundled } from '../../src/testing/engine/scenario/catalogue.testkit.ts';
import { axe } from '../support/axe.ts';
import { findDrawnTexts, waitForLayout } from '../support/drawnTexts.ts';
import { findLayoutProblems } from '../support/layoutProblems.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';
import { CURRENT, type Drawn, FORMER } from '../support/tourSlides.ts';

test.use({
  contextOptions: { reducedMotion: 'reduce' },
  // Playwright hides scrollbars, but on Windows they take room.
  launchOptions: { ...launchOptions(recordedBrowser()), ignoreDefaultArgs: ['--hide-scrollbars'] },
});

const SLIDES = CURRENT.slides;
const UNTAUGHT_WORDS = /retr(y|ies)|timed out|timer|\back\b|poll|heartbeat|slot|quorum|leader/i;
const PHONE_WIDTH = 390;
const TIMELINE_TEXTS = '.timeline-label, .timeline-result, .column-text';

const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true });
const caption = (page: Page) => page.locator('.presentation-caption');
const next = (page: Page) => page.getByRole('button', { name: 'Next', exact: true }).click();
const findSlide = (words: string): number => SLIDES.findIndex(({ text }) => text.includes(words));

async function openSlide(page: Page, words: string): Promise<void> {
  await page.goto(`./#view=stage&scenario=${TOUR.id}&slide=${findSlide(words) + 1}`);
  await expect(caption(page)).toContainText(words);
}

/** The texts of the elements that are rendered, and lie wholly within the window and their diagram. */
const readVisible = (elements: Locator): Promise<string[]> =>
  elements.evaluateAll((all) =>
    all.flatMap((element) => {
      const box = element.getBoundingClientRect();
      const frame = (element.closest('section') as Element).getBoundingClientRect();
      const isInside =
        box.left >= Math.max(0, frame.left) - 2 &&
        box.right <= Math.min(innerWidth, frame.right) + 2 &&
        box.top >= Math.max(0, frame.top) - 2 &&
        box.bottom <= Math.min(innerHeight, frame.bottom) + 2;
      const isShown = element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
      if (!isShown || !isInside || box.width < 4) return [];
      // A message in flight shows its value in its token, and no longer in its label.
      const token = `.timeline-token[data-token="${element.getAttribute('data-arrow')}"] text`;
      const parts = [...element.querySelectorAll('text'), ...document.querySelectorAll(token)];
      const words = parts.map(({ textContent }) => textContent);
      // biome-ignore lint/performance/useDomNodeTextContent: Only rendered text counts here.
      const text = element instanceof HTMLElement ? element.innerText : words.join(' ');
      return text.replace(/\s+/g, ' ').trim();
    }),
  );

const expectVisible = (elements: Locator, text: RegExp): Promise<void> =>
  expect.poll(() => readVisible(elements)).toContainEqual(expect.stringMatching(text));

async function expectDrawn(page: Page, drawn: Drawn, isPhone: boolean): Promise<void> {
  const { labels = [], columns = [], majorities = [], rows = [], machines, showsHarm } = drawn;
  for (const name of columns) await expect(page.getByLabel(name).first()).toBeAttached();
  await expect(page.locator('.column-quorum')).toHaveText(
    majorities.map((servers) => `Quorum of ${servers}`),
  );
  for (const servers of drawn.frames ?? [])
    await expect(page.getByRole('img', { name: `Majority of ${servers}` })).toBeVisible();
  for (const name of drawn.cards ?? []) await expect(page.getByLabel(name).first()).toBeVisible();
  for (const label of labels) await expectVisible(page.locator(TIMELINE_TEXTS), label);
  const hasRoomForMachines = !isPhone || rows.length === 0;
  if (machines && hasRoomForMachines)
    await expectVisible(page.locator('.machine-strip-roles'), machines);
  for (const [i, text] of rows.entries()) {
    const header = page.getByRole('rowheader', { name: `S${i + 1}` });
    await expectVisible(region(page, 'Log').getByRole('row').filter({ has: header }), text);
  }
  await expect(page.locator('.slide-status > *')).toHaveText(
    showsHarm ? ['Safety violated. Two values: a=x and a=y.'] : [],
  );
  const texts = await readVisible(page.locator(`${TIMELINE_TEXTS}, .log-sheet, .machine-strip`));
  expect(texts.join(' ')).not.toMatch(UNTAUGHT_WORDS);
}

/**
 * The lanes' heights, and each arrow's left and right end by its id. An arrow's own height would not
 * do, because it stops at the edge of a mark once there is one. A lost message has no head.
 */
const readPlaces = (page: Page): Promise<[name: string, place: string][]> =>
  page.evaluate(() => {
    const getStartX = (line: SVGPolylineElement): number =>
      Math.round(DOMPoint.fromPoint(line.points[0]).matrixTransform(line.getScreenCTM()).x);
    const arrows = [...document.querySelectorAll('.timeline-arrow:not([data-status="dropped"])')];
    const names = [...document.querySelectorAll('.timeline-name')].filter(({ textContent }) =>
      /^[SC]\d$/.test(textContent),
    );
    return [
      ...names.map((name) => [name.textContent, `${Math.round(name.getBoundingClientRect().y)}`]),
      ...arrows.map((arrow) => {
        const lines = arrow.querySelectorAll<SVGPolylineElement>('.timeline-line, .timeline-head');
        return [`arrow ${arrow.getAttribute('data-message')}`, [...lines].map(getStartX).join()];
      }),
    ];
  });

/** A slide must be whole without scrolling. */
async function expectWhole(page: Page, slide: string): Promise<void> {
  await expect(page.locator('.presentation main')).toBeVisible();
  await waitForLayout(page);
  const damagedTexts = (await findDrawnTexts(page, 'body')).filter(({ problem }) => problem);
  expect.soft(damagedTexts, slide).toEqual([]);
  expect.soft(await findLayoutProblems(page), slide).toEqual([]);
}

/** Goes from the first slide to the recap. */
async function checkEverySlide(page: Page, tour: typeof CURRENT): Promise<void> {
  const isPhone = page.viewportSize().width === PHONE_WIDTH;
  expect(tour.drawn).toHaveLength(tour.slides.length);
  const nextButton = new Paxoscope(page).button('Next');
  await expect(nextButton).toBeEnabled();
  await waitForLayout(page);
  const nextBox = await nextButton.boundingBox();
  async function checkLayout(slide: string): Promise<void> {
    await expectWhole(page, slide);
    expect.soft(await nextButton.boundingBox(), slide).toEqual(nextBox);
  }
  const outline = page.getByRole('list', { name: 'Sections' });
  const hasOutline = await outline.isVisible();
  const places = new Map<string, string>();
  for (const [i, drawn] of tour.drawn.entries()) {
    const { text, picture } = tour.slides[i];
    if (drawn.answer) {
      await expect(caption(page)).toHaveText(/\?$/);
      await expect(page.locator('.slide-body')).not.toContainText(/adopts|no-op/);
      await checkLayout(`the question before slide ${i + 1}`);
      await page.getByRole('button', { name: drawn.answer }).click();
      await checkLayout(`the verdict before slide ${i + 1}`);
      await next(page);
    }
    await expect(caption(page)).toHaveText(text);
    const chapter = tour.chapters[drawn.chapter - 1];
    if (hasOutline) await expect(outline.locator('[aria-current]')).toHaveAccessibleName(chapter);
    else
      await expect(page.getByRole('heading', { level: 1 })).toHaveText(
        `Chapter ${drawn.chapter} · ${chapter}`,
      );
    await test.step(text, () => expectDrawn(page, drawn, isPhone));
    // Where a phone shows the machines in place of the log, the timeline has more room.
    const showsMachines = isPhone && drawn.machines !== undefined && drawn.rows === undefined;
    // A phone keeps no room for an answer either.
    const givesRoom = showsMachines || (isPhone && drawn.answer !== undefined);
    for (const [name, place] of givesRoom ? [] : await readPlaces(page)) {
      const item = `${name} of ${picture}`;
      expect(place, `${item} on slide ${i + 1}`).toBe(places.get(item) ?? place);
      places.set(item, place);
    }
    await checkLayout(`slide ${i + 1}`);
    await next(page);
  }
  expect([...places.keys()]).toEqual(
    expect.arrayContaining(['S1 of figures', `arrow 1 of ${tour.id}`]),
  );
  await expect(page.getByRole('heading', { name: 'Recap' })).toBeVisible();
  await expectWhole(page, 'the recap');
  await expect(nextButton).toBeHidden();
  await expect(new Paxoscope(page).button('Open the sandbox')).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('button', { name: /sandbox/ })).toHaveText(['Open the sandbox']);
}

for (const [width, height, tag] of [
  [1366, 650, ['@ci']],
  [1536, 730, []],
  [1920, 950, []],
  [1024, 768, []],
  [820, 1100, []],
  [PHONE_WIDTH, 664, []],
] as const) {
  test(`the tour draws what it says, is whole, and holds still at ${width} px`, {
    tag: [...tag],
  }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto('./');
    await page.getByRole('link', { name: 'Paxos in ten minutes', exact: true }).click();
    await checkEverySlide(page, CURRENT);
    await page.getByRole('button', { name: 'Open the sandbox' }).click();
    await expect(page).toHaveURL(/#view=sandbox$/);
    await expect(new Paxoscope(page).button('Put')).toBeVisible();
    await expect(page.locator('.timeline-arrow')).toHaveCount(0);
  });

  const isLargeDesktop = width > 1366;
  if (isLargeDesktop) continue;

  test(`the invited drop plays its outcome, and Next goes on at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openSlide(page, 'Try it');
    expect(SLIDES.filter(({ text }) => /click/i.test(text))).toHaveLength(1);
    await page.getByRole('button', { name: /^accept .*S1 to S2/ }).click();
    await expect(caption(page)).toContainText('What if the accept from S1 to S2 is lost?');
    await expectVisible(page.locator('.timeline-label'), /dropped/);
    await expect(caption(page)).toContainText(says.majorityAccepted({ value: 'a=x' }));
    await expectVisible(page.locator(TIMELINE_TEXTS), /★ chosen/);
    await expect(caption(page)).toContainText(says.stillMajority({ servers: 'S1 and S3' }));
    await next(page);
    await expect(caption(page)).toHaveText(SLIDES[findSlide('Try it') + 1].text);
  });
}

async function expectLabelBetweenLanes(page, name) {
  await waitForLayout(page);
  const label = page.locator('.timeline-label').and(page.getByRole('button', { name }));
  const id = await label.getAttribute('data-arrow');
  const arrow = await page.locator(`.timeline-arrow[data-arrow="${id}"]`).boundingBox();
  const { y, height } = await label.boundingBox();
  expect(y + height / 2, String(name)).toBeGreaterThan(arrow.y);
  expect(y + height / 2, String(name)).toBeLessThan(arrow.y + arrow.height);
}

test('on a phone, a label stays between the lanes of its arrow', async ({ page }) => {
  await page.setViewportSize({ width: PHONE_WIDTH, height: 664 });
  for (const [words, name] of [
    ['S3 missed that', /^accept 2.S3/],
    ['S3 must adopt', /: promise 2.S3/],
    ['none has a vote to report', /: promise 1.S1, S3/],
    ['reports its latest vote', /: promise 2.S3/],
  ] as const) {
    await openSlide(page, words);
    await expectLabelBetweenLanes(page, name);
  }
  // After the question, its answer takes height from the picture.
  await next(page);
  await page.getByRole('button', { name: /^B a=x$/ }).click();
  await next(page);
  await expect(caption(page)).toContainText('S3 must adopt');
  await expectLabelBetweenLanes(page, /: promise 2.S3/);
  await expectLabelBetweenLanes(page, /^accept 2.S3/);
});

test('no broken rule flashes up on the way to two chosen values', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  for (const words of ['S3 missed that', 'is out of date']) {
    await openSlide(page, words);
    const kinds = await page.evaluateHandle(() => {
      const seen = [];
      const note = () => seen.push(document.querySelector('.slide-banner')?.dataset.kind);
      new MutationObserver(note).observe(document.body, { childList: true, subtree: true });
      return seen;
    });
    await next(page);
    await expect(page.locator('.slide-banner')).toContainText('Safety violated');
    expect(await kinds.jsonValue()).toContain('outcome');
    expect(await kinds.jsonValue()).not.toContain('rule');
  }
});

test('the invited crash plays its outcome, unless Back stops it', async ({ page }) => {
  await openSlide(page, 'Try it');
  const name = await new Paxoscope(page).lane('S2').boundingBox();
  const crash = () => page.mouse.click(name.x + name.width + 20, name.y + name.height / 2);
  await crash();
  await expect(caption(page)).toContainText('What if S2 crashes?');
  await page.keyboard.press('PageUp');
  await expect(caption(page)).toContainText('Try it');
  await expect(page.getByRole('button', { name: /^Pause/ })).toHaveCount(0);
  await crash();
  await expect(caption(page)).toContainText(says.stillMajority());
  await next(page);
  await expect(caption(page)).toHaveText(SLIDES[findSlide('Try it') + 1].text);
});

test('the recap leads to lesson 1, and the tour is no progress in the course', async ({ page }) => {
  // A reader who has only jumped to the last slide would continue with the tour's first chapter.
  await page.addInitScript(() => localStorage.setItem('paxoscope.progress', 'finished:why-paxos'));
  await openSlide(page, 'Min is the lowest Done');
  await next(page);
  await page.getByRole('button', { name: 'Start lesson 1' }).click();
  await expect(page.getByRole('main').getByText(/^Lesson 1 of/)).toBeVisible();
  await page.getByRole('link', { name: 'Course', exact: true }).click();
  await expect(page.getByText('Start the course')).toBeVisible();
});

test('Search opens the tour at its first slide', async ({ page }) => {
  await page.goto('./#view=sandbox');
  await page.getByRole('button', { name: 'Search' }).click();
  await page.getByRole('dialog').getByText('Paxos in ten minutes').click();
  await expect(caption(page)).toHaveText(SLIDES[0].text);
});

test('a reload keeps the slide, and Back crosses into the chapter before', async ({ page }) => {
  for (const words of ['a simple vote', 'S1 begins instance 0']) {
    const slide = findSlide(words);
    await openSlide(page, SLIDES[slide - 1].text);
    await next(page);
    await expect(caption(page)).toHaveText(SLIDES[slide].text);
    await new Paxoscope(page).sessionKept();
    await page.reload();
    await expect(caption(page)).toHaveText(SLIDES[slide].text);
    await page.getByRole('button', { name: 'Back', exact: true }).click();
    await expect(caption(page)).toHaveText(SLIDES[slide - 1].text);
    await new Paxoscope(page).sessionKept();
    await page.reload();
    await expect(caption(page)).toHaveText(SLIDES[slide - 1].text);
  }
});

test('a term links to its lesson, and Back returns to the slide', async ({ page }) => {
  await openSlide(page, 'still undecided: a hole');
  await caption(page).getByRole('button', { name: 'hole' }).click();
  await page.getByRole('link', { name: /^Lesson\s6$/ }).click();
  await expect(page.getByRole('main').getByText(/^Lesson 6 of/)).toBeVisible();
  await page.goBack();
  await expect(caption(page)).toContainText('still undecided: a hole');
});

test('an embed shows a range of slides, with their chapters', async ({ page }) => {
  await page.goto(`./#embed&scenario=${TOUR.id}&slides=5-6`);
  await expect(caption(page)).toHaveText(SLIDES[4].text);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Chapter 1 · The problem');
  await next(page);
  await expect(caption(page)).toHaveText(SLIDES[5].text);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Chapter 2 · Voting');
});

test('the handout has every slide', async ({ page }) => {
  await openSlide(page, SLIDES[0].text);
  await new Paxoscope(page).choose('Present', 'Handout');
  await expect(page.getByRole('button', { name: 'Print' })).toBeFocused();
  await page.emulateMedia({ media: 'print' });
  const sheet = page.getByRole('article', { name: 'Handout' });
  await expect(sheet.locator('.slide-diagrams')).toHaveCount(SLIDES.length);
  for (const { text } of SLIDES) await expect(sheet).toContainText(text);
});

test('axe finds nothing in the stores or the two chosen values', async ({ page }) => {
  for (const words of ['so the stores differ', 'Voting alone is broken']) {
    await openSlide(page, words);
    await expect(region(page, 'Timeline')).toBeVisible();
    expect((await axe(page).analyze()).violations).toEqual([]);
  }
});

for (const [width, height] of [
  [1366, 650],
  [820, 1100],
  [PHONE_WIDTH, 664],
])
  test(`the second tour draws what it says, is whole, and holds still at ${width} px`, {
    tag: '@soak',
  }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto(`./#view=stage&scenario=${FORMER.id}&slide=1`);
    await checkEverySlide(page, FORMER);
    await expect(page.getByRole('button', { name: 'Start lesson 1' })).toBeVisible();
  });

test('the second tour shows a phone no bare value under a prepare', async ({ page }) => {
  await page.setViewportSize({ width: PHONE_WIDTH, height: 664 });
  await page.goto('./#view=stage&scenario=ten-minutes&slide=20');
  await expectVisible(page.locator('.column-text'), /^reports a=x 1.S1$/);
  // S3 only wants this value, and its prepare does not carry it.
  expect((await readVisible(page.locator('.column-text'))).join()).not.toContain('a=y');
  expect((await axe(page).analyze()).violations).toEqual([]);
});

test('the first tour still opens with its slides', async ({ page }) => {
  const slides = getSlides(loadBundled('tour'));
  expect(slides).toHaveLength(18);
  await page.goto('./#view=stage&scenario=tour');
  for (const [i, { text }] of slides.entries()) {
    if (i > 0) await next(page);
    await expect(caption(page)).toHaveText(text.replaceAll('*', ''));
    await expect(region(page, 'Timeline')).toBeVisible();
  }
});
