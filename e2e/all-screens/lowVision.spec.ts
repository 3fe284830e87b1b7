import type { Locator, Page } from '@playwright/test';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const getScrollY = (page: Page): Promise<number> => page.evaluate(() => window.scrollY);

/** Scrolls to a picture, and expects it to fill most of the window with nothing over it. */
async function expectRoomFor(picture: Locator): Promise<void> {
  await expect(picture).toBeVisible();
  const uncoveredHeight = await picture.evaluate((element) => {
    element.scrollIntoView({ block: 'center' });
    const { left, width } = element.getBoundingClientRect();
    const rows = Array.from({ length: innerHeight }, (_, y) => y);
    return rows.filter((y) => element.contains(document.elementFromPoint(left + width / 2, y)))
      .length;
  });
  expect(uncoveredHeight).toBeGreaterThanOrEqual(150);
}

test.describe('at 400% zoom', () => {
  test.use({ viewport: { width: 320, height: 256 } });

  test.afterEach(async ({ page }) => {
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  });

  test('a request is sent, its reply dropped, and a server crashed', { tag: '@ci' }, async ({
    page,
  }) => {
    const scope = new Paxoscope(page);
    await page.goto('./#view=sandbox');
    await scope.button('Put').click();
    await scope.toEnd();
    await expectRoomFor(scope.panel('Timeline'));
    await scope.onTimeline(/^reply C1\.1/).press('Enter');
    await scope.toEnd();
    await expect(scope.onTimeline(/^reply C1\.1, S1 to C1, dropped/)).toBeVisible();
    await scope.lane('S3').click();
    await expect(scope.lane('S3', 'restart')).toBeVisible();
    const store = scope.cell('S1, key/value store: a: x');
    await store.scrollIntoViewIfNeeded();
    await expect(store).toBeInViewport({ ratio: 1 });
  });

  for (const [kind, address] of [
    ['a lesson', 'course/06-holes&slide=2'],
    ['a scenario', 'multi/hole-takeover'],
  ])
    test(`↓ scrolls in ${kind}, and a new slide returns to its caption`, async ({ page }) => {
      await page.goto(`./#view=stage&scenario=${address}`);
      const caption = page.locator('.presentation-caption');
      await expect(caption).toBeInViewport();
      const words = await caption.textContent();
      await page.keyboard.press('ArrowDown');
      await expect.poll(() => getScrollY(page)).toBeGreaterThan(0);
      await expect(caption).toHaveText(words);
      await expectRoomFor(page.getByRole('main'));
      await new Paxoscope(page).button('Next').click();
      await expect(caption).not.toHaveText(words);
      await expect(caption).toBeInViewport({ ratio: 0.9 });
    });

  test('an exercise is solved', async ({ page }) => {
    const scope = new Paxoscope(page);
    await page.goto('./#view=stage&scenario=course/01-first-customer&slide=4');
    await expectRoomFor(scope.cluster);
    const deliver = scope.panel('Exercise').getByRole('button', { name: /^Deliver/ });
    for (let move = 0; move < 2; move++) await deliver.first().click();
    await expect(scope.panel('Verdict')).toContainText('Solved');
  });

  test('a puzzle is solved', async ({ page }) => {
    const scope = new Paxoscope(page);
    await page.goto('./#view=sandbox&scenario=puzzles/ask-twice');
    await expectRoomFor(scope.panel('Timeline'));
    await scope.onTimeline(/^reply C1\.1/).click();
    await expect(scope.panel('Puzzle')).toContainText('Solved');
  });

  test('a problem is answered, and the next one starts at its question', async ({ page }) => {
    const scope = new Paxoscope(page);
    await page.goto('./#view=practice&problem=change');
    await scope.button('Safe').click();
    await expect(page.getByRole('heading', { name: /^(Right|Not quite)/ })).toBeInViewport();
    await page.getByRole('button', { name: 'Next problem' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toBeInViewport();
  });

  test('a lesson is opened from Home, and a log is checked', async ({ page }) => {
    const scope = new Paxoscope(page);
    await page.goto('./#view=home');
    await page.getByRole('link', { name: /^5\. / }).click();
    await expect(page.getByRole('heading', { name: /^From one value/ })).toBeInViewport();
    await page.getByRole('link', { name: 'Check your lab' }).click();
    await scope.button('Open a sample with a bug').click();
    await expectRoomFor(scope.panel('Verdict'));
  });
});

test('More zooms the timeline and sets the log’s width without a gesture', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await scope.button('Put').click();
  await scope.toEnd();
  const edge = page.getByRole('separator', { name: 'Log width' });
  const usualWidth = await edge.getAttribute('aria-valuenow');
  await scope.choose('More', 'Wide log');
  await expect(edge).toHaveAttribute('aria-valuenow', '55');
  await scope.choose('More', 'Wide log');
  await expect(edge).toHaveAttribute('aria-valuenow', usualWidth);

  const line = page.locator('.timeline-line').last();
  const getWidth = async (): Promise<number> => (await line.boundingBox()).width;
  await scope.choose('More', 'Zoom in');
  const firstWidth = await getWidth();
  await scope.choose('More', 'Zoom in');
  await expect.poll(getWidth).toBeGreaterThan(firstWidth);
});

test('pale arrows get darker when the system asks for more contrast', async ({ page }) => {
  await page.goto('./#view=sandbox&scenario=puzzles/ask-twice');
  const lines = page.locator('[data-clickable] .timeline-line');
  await expect(lines.first()).toBeAttached();
  const getPalest = (): Promise<number> =>
    lines.evaluateAll((all) =>
      Math.min(
        ...all.map((line) => getComputedStyle(line)).map((it) => it.strokeOpacity * it.opacity),
      ),
    );
  const usual = await getPalest();
  await page.emulateMedia({ contrast: 'more' });
  await expect.poll(getPalest).toBeGreaterThan(1.5 * usual);
});
