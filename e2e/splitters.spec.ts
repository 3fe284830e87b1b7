import type { Locator } from '@playwright/test';
import { Paxoscope } from './paxoscope';
import { expect, test } from './test';

const widthOf = async (panel: Locator) => (await panel.boundingBox())?.width ?? 0;

test('panel splitters move by pointer and keyboard, and keep their position', async ({ page }) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  const cluster = scope.panel('Cluster');
  const edge = page.getByRole('separator', { name: 'Resize cluster and machines' });
  const before = await widthOf(cluster);

  await edge.press('ArrowRight');
  await expect(edge).toHaveAttribute('aria-valuenow', /^6[67]\b/);
  await edge.press('ArrowLeft');
  await expect(edge).toHaveAttribute('aria-valuenow', /^6[12]\b/);

  const { x = 0, y = 0 } = (await edge.boundingBox()) ?? {};
  // Slightly off the line, as a real pointer would be.
  await page.mouse.move(x + 3, y + 100);
  await page.mouse.down();
  await page.mouse.move(x + 103, y + 100, { steps: 4 });
  await page.mouse.up();
  await expect.poll(() => widthOf(cluster)).toBeCloseTo(before + 100, -1);

  const after = await widthOf(cluster);
  await page.reload();
  await expect.poll(() => widthOf(cluster)).toBeCloseTo(after, 0);

  await edge.dblclick({ force: true });
  await expect.poll(() => widthOf(cluster)).toBeCloseTo(before, 0);
  await page.reload();
  await expect.poll(() => widthOf(cluster)).toBeCloseTo(before, 0);
});

test('panel sizes saved by earlier releases are restored', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.addInitScript(() =>
    localStorage.setItem(
      'paxoscope.react-resizable-panels:desk',
      '{"left":50,"middle":30,"right":20}',
    ),
  );
  await scope.openPaused();
  // Details has a fifth of the window, less the margins and the gap between the panels.
  await expect.poll(() => widthOf(scope.panel('Inspector'))).toBeCloseTo((1280 - 34) / 5, -1);
});

test('a divider that was saved when the log was below the cluster is ignored', async ({ page }) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  const defaultBox = await scope.panel('Timeline').boundingBox();
  await page.evaluate(() =>
    localStorage.setItem('paxoscope.react-resizable-panels:details:rows', '{"top":30,"bottom":70}'),
  );
  await page.reload();
  await expect(scope.panel('Timeline')).toBeVisible();
  expect(await scope.panel('Timeline').boundingBox()).toEqual(defaultBox);

  await page.getByRole('separator', { name: 'Resize top and bottom' }).press('ArrowDown');
  await expect.poll(() => scope.panel('Timeline').boundingBox()).not.toEqual(defaultBox);
  const movedBox = await scope.panel('Timeline').boundingBox();
  await expect
    .poll(() => page.evaluate(() => Object.keys(localStorage).join()))
    .toContain('picture:rows');
  await page.reload();
  await expect.poll(() => scope.panel('Timeline').boundingBox()).toEqual(movedBox);
});
