import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../support/axe.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { listen } from '../support/speech.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const ZOOMS = { '200%': { width: 683, height: 384 }, '400%': { width: 320, height: 256 } };
const BACKOFF = 'Switch on random backoff';

async function openSandbox(page: Page): Promise<Paxoscope> {
  await page.goto('./#view=sandbox');
  return new Paxoscope(page);
}

/** S3 misses so many Puts that the log draws chips. */
async function openChips(page: Page): Promise<Paxoscope> {
  const scope = await openSandbox(page);
  await scope.button('Crash server S3').click();
  for (let count = 0; count < 12; count++) {
    await scope.button('Put').click();
    await scope.toEnd();
  }
  await expect(page.locator('[data-chip="decided"]').first()).toBeVisible();
  return scope;
}

async function openDuel(page: Page, size = page.viewportSize()): Promise<Paxoscope> {
  const scope = await openSandbox(page);
  await scope.choose('Experiments', /^Duel/);
  await scope.toEnd();
  await page.setViewportSize(size);
  await expect(scope.button(BACKOFF)).toBeVisible();
  return scope;
}

async function overlaps(one: Locator, other: Locator): Promise<boolean> {
  const [a, b] = [await one.boundingBox(), await other.boundingBox()];
  const share = (start: 'x' | 'y', size: 'width' | 'height') =>
    Math.min(a[start] + a[size], b[start] + b[size]) - Math.max(a[start], b[start]) > 1;
  return share('x', 'width') && share('y', 'height');
}

/** For each chip, the contrast of its outline or its fill against the sheet, whichever is higher. */
function measureChips(chips: HTMLElement[]): number[] {
  const canvas = new OffscreenCanvas(1, 1).getContext('2d');
  const ground = getComputedStyle(chips[0]).getPropertyValue('--ground');
  function getLuminance(color: string): number {
    for (canvas.fillStyle of [ground, color]) canvas.fillRect(0, 0, 1, 1);
    const [red, green, blue] = [...canvas.getImageData(0, 0, 1, 1).data]
      .map((channel) => channel / 255)
      .map((share) => (share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4));
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05;
  }
  return chips.map((chip) => {
    const { backgroundColor, borderTopColor, borderTopStyle } = getComputedStyle(chip);
    const colors =
      borderTopStyle === 'none' ? [backgroundColor] : [backgroundColor, borderTopColor];
    const ratios = colors.map((color) => getLuminance(color) / getLuminance(ground));
    return Math.max(...ratios, ...ratios.map((ratio) => 1 / ratio));
  });
}

test('a log with chips has a cell under each header, says what was missed, and has contrast on request', async ({
  page,
}) => {
  await openChips(page);
  const rows = page.getByRole('grid').getByRole('row');
  const listColumns = (row: Locator) =>
    row
      .locator('[aria-colindex]')
      .evaluateAll((cells) =>
        cells.slice(0, 3).map((cell) => `${cell.ariaColIndex} ${cell.ariaColSpan}`),
      );
  for (const row of await rows.all())
    expect(await listColumns(row)).toEqual(await listColumns(rows.first()));
  await expect(
    page.getByRole('gridcell', { name: /^S3, instances .*12 missed/ }).first(),
  ).toBeVisible();
  await expectAccessible(page);

  for (const colorScheme of ['light', 'dark'] as const)
    for (const [contrast, forcedColors] of [
      ['more', 'none'],
      ['no-preference', 'active'],
    ] as const) {
      await page.emulateMedia({ colorScheme, contrast, forcedColors });
      await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
      const ratios = await page.locator('[data-chip]').evaluateAll(measureChips);
      expect(Math.min(...ratios), `${colorScheme}, ${contrast}`).toBeGreaterThanOrEqual(3);
    }
});

test('when zoomed, the hints of a chip leave its cell, its number and the other servers readable', async ({
  page,
}) => {
  await openChips(page);
  for (const size of Object.values(ZOOMS)) {
    await page.setViewportSize(size);
    await page.locator('.log-cell[data-server="1"]').first().focus();
    for (const key of ['Home', 'ArrowRight', 'ArrowRight', 'ArrowRight'])
      await page.keyboard.press(key);
    const hints = [page.locator('.reason-card'), page.locator('.log-cell > .click-label')];
    for (const hint of hints) await expect(hint).toBeInViewport({ ratio: 0.99 });
    const column = await page
      .getByRole('grid')
      .locator('[data-seq="2"]:is(.log-cell, .log-column)')
      .all();
    expect(column).toHaveLength(4);
    for (const part of column)
      for (const hint of hints) expect(await overlaps(part, hint)).toBe(false);
  }
});

test('the backoff offer is spoken as a button, which F8 reaches', async ({ page }) => {
  const speech = await listen(page);
  const scope = await openDuel(page);
  await expect.poll(speech.text).toContain(`Button: ${BACKOFF}. Press F8 to reach it.`);
  await page.keyboard.press('F8');
  await expect(scope.button(BACKOFF)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.locator('.dock :focus')).toHaveAccessibleName(/^(Pause|Play)$/);
});

test('at 400% zoom, the backoff button leaves its result in view', async ({ page }) => {
  const scope = await openDuel(page, ZOOMS['400%']);
  await scope.button(BACKOFF).press('Enter');
  const caption = page.getByRole('region', { name: 'Caption' });
  await expect(caption).toBeFocused();
  await expect(caption).toBeInViewport();
});

test('at 200% zoom, a duel’s controls stay apart, and Tab leaves the diagrams in view', async ({
  page,
}) => {
  const scope = await openDuel(page, ZOOMS['200%']);
  await scope.button('Controls').click();
  for (const width of [640, 760, 683]) {
    await page.setViewportSize({ width, height: 384 });
    const parts = [page.locator('.dock .key-value-requests'), page.locator('.dock-steps')] as const;
    expect(await overlaps(...parts), `${width} px`).toBe(false);
  }
  const picture = page.locator('.sandbox-picture');
  const getScrollTop = () => picture.evaluate(({ scrollTop }) => scrollTop);
  await scope.button('Learner').focus();
  await expect.poll(getScrollTop).toBeGreaterThan(0);
  while ((await picture.locator(':focus').count()) > 0) await page.keyboard.press('Tab');
  await expect.poll(getScrollTop).toBe(0);
});

test('a double click on the backoff button or on a hole selects no text, and the hole’s offer stays', async ({
  page,
}) => {
  const getSelection = () => page.evaluate(() => String(window.getSelection()));
  const scope = await openDuel(page);
  await scope.button(BACKOFF).dblclick();
  expect(await getSelection()).toBe('');
  await scope.button('Make a hole').click();
  const hole = page.locator('.log-cell[data-hole]').first();
  await scope.button('Pause').click();
  while (!(await hole.isVisible())) await scope.button('Next phase').click();
  await hole.dblclick({ delay: 40 });
  await expect(page.getByRole('dialog', { name: 'Fill the hole' })).toBeVisible();
  expect(await getSelection()).toBe('');
});

test('a long answer leaves room for its request in the sidebar', async ({ page }) => {
  const scope = await openSandbox(page);
  await page
    .getByRole('textbox', { name: 'Value' })
    .fill('The quick brown fox jumps over the lazy dog');
  for (const request of ['Put', 'Get']) {
    await scope.button(request).click();
    await scope.toEnd();
  }
  const request = page.getByRole('list', { name: 'Latest request' }).getByText('get a');
  await expect(request).toBeInViewport({ ratio: 0.99 });
});
