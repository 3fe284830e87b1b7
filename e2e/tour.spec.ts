import type { Page } from '@playwright/test';
import { loadBundled } from '../src/scenario/catalogue.testkit';
import { getSlides } from '../src/session/lesson/slides';
import { Paxoscope } from './paxoscope';
import { expect, test } from './test';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const SLIDES = getSlides(loadBundled('tour'));
/** Without the text of tooltips. */
const VISIBLE = { useInnerText: true };

const caption = (page: Page) => page.locator('.presentation-caption');
const timeline = (page: Page) => page.getByRole('region', { name: 'Timeline', exact: true });
const log = (page: Page) => page.getByRole('region', { name: 'Log', exact: true });
const cell = (page: Page, server: number, instance: number) =>
  log(page).locator(`[data-server="${server}"][data-seq="${instance}"]`);
const next = (page: Page) => page.getByRole('button', { name: 'Next', exact: true }).click();

async function openSlide(page: Page, words: string): Promise<void> {
  const slide = SLIDES.findIndex(({ text }) => text.includes(words)) + 1;
  await page.goto(`./#view=stage&scenario=tour&slide=${slide}`);
  await expect(caption(page)).toContainText(words.replaceAll('*', ''));
}

/** A phone has one line for a cell. */
const promised = (ballot: string) => new RegExp(`promised? ${ballot}|${ballot}\\s*promised`);

/** What each caption mentions. The script's `expect` conditions check the state behind it. */
const DRAWN: readonly {
  readonly labels?: readonly RegExp[];
  /** Left out on a phone, where they would cover arrows. */
  readonly wideLabels?: readonly RegExp[];
  readonly cells?: readonly (readonly [server: number, instance: number, text: RegExp])[];
  readonly fields?: readonly RegExp[];
}[] = [
  { fields: [/empty/] },
  { labels: [/request\s*a=x/, /prepare\s*1.S1/, /dropped/] },
  {
    labels: [/promise\s*1.S1\s*nothing accepted/],
    cells: [
      [1, 0, promised('1.S1')],
      [2, 0, promised('1.S1')],
    ],
  },
  { labels: [/promise\s*1.S1/, /accept\s*1.S1\s*a=x/], cells: [[1, 0, /a=x/]] },
  {
    labels: [/★\s*chosen/, /accept\s*1.S1\s*a=x/, /dropped/],
    cells: [
      [1, 0, /a=x/],
      [2, 0, /a=x/],
      [3, 0, /^$/],
    ],
  },
  { labels: [/accepted\s*1.S1/], cells: [[1, 0, /a=x[^✓]*$/]], fields: [/★/] },
  { labels: [/request\s*a=y/, /prepare/, /crashed/], cells: [[3, 1, promised('1.S1')]] },
  {
    labels: [/retry\s*a=y/, /prepare\s*1.S3/],
    cells: [
      [2, 0, /1.S1/],
      [3, 0, promised('1.S3')],
    ],
  },
  {
    labels: [/retry\s*a=y/, /promise\s*1.S3\s*accepted\s*1.S1\s*a=x/],
    cells: [
      [1, 0, /a=x/],
      [2, 0, /a=x/],
    ],
  },
  {
    labels: [/promise\s*1.S3\s*accepted\s*1.S1\s*a=x/, /accept\s*1.S3\s*a=x/],
    cells: [[3, 0, /a=x.*1.S3/]],
  },
  {
    labels: [/accepted/, /decided\s*a=x/],
    cells: [
      [2, 0, /a=x\s*✓✓/],
      [3, 0, /a=x\s*✓✓/],
    ],
    fields: [/a: x/],
  },
  {
    cells: [
      [3, 1, /hole/],
      [3, 2, /a=y\s*✓(?!✓)/],
    ],
  },
  {
    labels: [/nothing accepted/],
    wideLabels: [/timed out/, /proposes\s*no-op/],
    cells: [
      [3, 1, /no-op\s*✓✓/],
      [3, 2, /a=y\s*✓✓/],
    ],
    fields: [/a: y/],
  },
  { labels: [/retry\s*a=x/, /already applied/, /reply/], fields: [/a: y/] },
  {
    labels: [/crashed/],
    cells: [
      [1, 0, /a=x[^✓]*$/],
      [2, 0, /✓✓/],
      [3, 2, /✓✓/],
    ],
    fields: [/Min/, /^(?!.*Done)/s],
  },
  {
    labels: [/restarted/, /decided/, /Done 2/],
    cells: [
      [1, 0, /✓✓/],
      [1, 1, /✓✓/],
      [1, 2, /✓✓/],
    ],
  },
  {
    labels: [/get a/, /with\s*Done 2/],
    cells: [
      [1, 2, /forgotten/],
      [3, 2, /forgotten/],
    ],
    fields: [/\+ 1 = 3/],
  },
  {
    labels: [/reply\s*“y”/],
    cells: [[1, 3, /get a\s*✓✓/]],
    fields: [/★\s*no-op\s*★\s*a=y\s*★\s*get a/],
  },
];

for (const [width, height, tag] of [
  [1280, 720, ['@fast']],
  [390, 844, []],
] as const)
  test(`the tour leads from Home to the sandbox, and draws what it says at ${width} px`, {
    tag: [...tag],
  }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto('./');
    await page.getByRole('link', { name: 'Paxos in ten minutes' }).click();
    expect(DRAWN).toHaveLength(SLIDES.length);
    for (const [i, { labels = [], wideLabels = [], cells = [], fields = [] }] of DRAWN.entries()) {
      if (i > 0) await next(page);
      await expect(caption(page)).toHaveText(SLIDES[i].text.replaceAll('*', ''));
      for (const label of width > 390 ? [...labels, ...wideLabels] : labels)
        await expect(timeline(page)).toContainText(label, VISIBLE);
      for (const field of fields) await expect(log(page)).toContainText(field, VISIBLE);
      for (const [server, instance, text] of cells) {
        await expect(cell(page, server, instance)).toHaveText(text);
        await expect(cell(page, server, instance)).toBeInViewport({ ratio: 1 });
      }
    }
    await page.getByRole('button', { name: 'Continue in the sandbox' }).click();
    await expect(page.getByRole('toolbar', { name: 'Playback' })).toBeVisible();
    await expect(cell(page, 1, 3)).toContainText('get a');
    await new Paxoscope(page).button('Play').click();
    await expect(cell(page, 3, 3)).toContainText('✓✓');
  });

test('the invited crash of S2 leaves S3 without a majority', async ({ page }) => {
  await openSlide(page, 'click S2 to crash it');
  await page.getByRole('button', { name: 'S2 in the timeline: crash it' }).click();
  await expect(caption(page)).toContainText('No majority: only 1 of 3 servers is up.');
  await page.getByRole('button', { name: 'Back to the lesson' }).click();
  await expect(caption(page)).toContainText('click S2 to crash it');
});

test('the invited drop leaves nothing chosen, until S1 tries a higher ballot', async ({ page }) => {
  await openSlide(page, 'to drop it');
  await expect(log(page)).toContainText('★');
  await timeline(page)
    .getByRole('button', { name: /^accept .*S1 to S2/ })
    .click();
  await expect(caption(page)).toContainText('What if');
  await expect(cell(page, 2, 0)).toContainText('promised');
  await expect(log(page)).not.toContainText('★');
  await expect(async () => {
    await next(page);
    expect(await log(page).textContent()).toContain('★');
  }).toPass({ intervals: [0] });
  await expect(cell(page, 1, 0)).toHaveText(/a=x.*2\.S1/);
});

test('a term links to its lesson, and Back returns to the slide', async ({ page }) => {
  await openSlide(page, 'a **hole**');
  await caption(page).getByRole('button', { name: 'hole' }).click();
  await page.getByRole('link', { name: /^Lesson\s6$/ }).click();
  await expect(page.getByText(/^Lesson 6 of/)).toBeVisible();
  await page.goBack();
  await expect(caption(page)).toContainText('a hole');
});

test('the handout has every slide', async ({ page }) => {
  await openSlide(page, 'To survive a crash');
  await new Paxoscope(page).choose('Present', 'Handout');
  await expect(page.getByRole('button', { name: 'Print' })).toBeFocused();
  await page.emulateMedia({ media: 'print' });
  const sheet = page.getByRole('article', { name: 'Handout' });
  await expect(sheet.locator('.slide-thumbnail .timeline-with-log')).toHaveCount(SLIDES.length);
  for (const { text } of SLIDES) await expect(sheet).toContainText(text.replaceAll('*', ''));
});
