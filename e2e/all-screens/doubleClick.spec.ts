import type { Locator, Page } from '@playwright/test';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ reducedMotion: 'reduce' });

async function openSandbox(page: Page): Promise<Paxoscope> {
  await page.goto('./#view=sandbox');
  return new Paxoscope(page);
}

/** The middle of the arrow of the prepare to S3, after one Put. */
async function findPrepare(scope: Paxoscope): Promise<{ x: number; y: number }> {
  await scope.button('Put').click();
  await scope.toEnd();
  const id = await scope.onTimeline(/^prepare.*S1 to S3/).getAttribute('data-arrow');
  return scope.page
    .locator(`.timeline-arrow[data-arrow="${id}"] .timeline-line`)
    .evaluate((line: SVGGeometryElement) => {
      const point = line.getPointAtLength(0.8 * line.getTotalLength());
      const { x, y } = point.matrixTransform(line.getScreenCTM() ?? undefined);
      return { x, y };
    });
}

const getDropped = (scope: Paxoscope): Locator => scope.onTimeline(/, dropped/);

test('a double click begins one ballot, and delivers one message', async ({ page }) => {
  const scope = await openSandbox(page);
  await page.getByRole('button', { name: /^Be the network/ }).click();
  await scope.button('S1 proposes apple').dblclick();
  await expect(scope.position).toHaveValue('1');
  await page.getByRole('button', { name: /^Deliver .*prepare.*S2/ }).dblclick();
  await expect(scope.position).toHaveValue('2');
});

test('a double click switches once', async ({ page }) => {
  const scope = await openSandbox(page);
  await scope.button('Proposer').dblclick();
  await expect(scope.button('Fold')).toBeVisible();
  await scope.button('Details').dblclick();
  await expect(scope.button('Close the panel')).toBeVisible();
});

test('quick presses of Step all count, and two of Play play and pause', async ({ page }) => {
  await page.clock.install();
  const scope = await openSandbox(page);
  await expect(scope.button('Put')).toBeVisible();
  await scope.stopClock();
  await scope.button('Put').click();
  await scope.button('Pause').click();
  await scope.button('Play').dblclick();
  await expect(scope.button('Play')).toBeVisible();

  await page.clock.resume();
  await scope.openDetails();
  const before = Number(await scope.position.inputValue());
  await scope.button('Step').click({ clickCount: 3 });
  await expect(scope.position).toHaveValue(String(before + 3));
});

test('a double click on an arrow drops it, even if the mouse moves in between', async ({
  page,
}) => {
  const scope = await openSandbox(page);
  const { x, y } = await findPrepare(scope);
  for (const clickCount of [1, 2]) {
    await page.mouse.move(x + clickCount - 1, y);
    await page.mouse.down({ clickCount });
    await page.mouse.up({ clickCount });
    await expect(getDropped(scope)).toHaveCount(1);
  }
  await scope.button('Undo').click();
  await expect(getDropped(scope)).toHaveCount(0);
});

test.describe('by touch', () => {
  test.use({ hasTouch: true });

  /** Unlike two calls of `tap`, it does not depend on how fast the test runs. */
  async function doubleTap(page: Page, { x, y }: { x: number; y: number }): Promise<void> {
    const browser = await page.context().newCDPSession(page);
    const timestamp = Date.now() / 1000;
    for (const [index, type] of ['touchStart', 'touchEnd', 'touchStart', 'touchEnd'].entries())
      await browser.send('Input.dispatchTouchEvent', {
        type,
        touchPoints: type === 'touchStart' ? [{ x, y }] : [],
        timestamp: timestamp + 0.06 * index,
      });
  }

  test('a double tap on an arrow shows its action and confirms it', async ({ page }) => {
    const scope = await openSandbox(page);
    await doubleTap(page, await findPrepare(scope));
    await expect(getDropped(scope)).toHaveCount(1);
  });

  test('a double tap crashes a server, and does not restart it', async ({ page }) => {
    const scope = await openSandbox(page);
    const { x, y, width, height } = await scope.button('Crash server S2').boundingBox();
    await doubleTap(page, { x: x + width / 2, y: y + height / 2 });
    await scope.button('Crash server S3').tap();
    await expect(scope.button('Restart server S3')).toBeVisible();
    await expect(scope.button('Restart server S2')).toBeVisible();
  });
});
