import type { Locator } from '@playwright/test';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

// These tests read pixels, because the browser paints a plate behind text that no computed style shows.

/** The painted colours of an element, or of its first text, each as [red, green, blue]. */
async function readPixels(target: Locator, part: 'text' | 'box'): Promise<number[][]> {
  await expect(target).toBeVisible();
  const clip = await target.evaluate((element, part) => {
    const range = document.createRange();
    range.selectNode(
      document.createTreeWalker(element, NodeFilter.SHOW_TEXT).nextNode() ?? element,
    );
    const { x, y, width, height } = (part === 'text' ? range : element).getBoundingClientRect();
    const inset = part === 'text' ? 3 : 0;
    return { x: x + inset, y: y + inset, width: width - 2 * inset, height: height - 2 * inset };
  }, part);
  const png = await target
    .page()
    .screenshot({ clip: { ...clip, width: Math.min(clip.width, 60) } });
  return target.page().evaluate(
    async (bytes) => {
      const image = await createImageBitmap(new Blob([new Uint8Array(bytes)]));
      const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
      context.drawImage(image, 0, 0);
      const { data } = context.getImageData(0, 0, image.width, image.height);
      return Array.from({ length: data.length / 4 }, (_, i) => [...data.slice(4 * i, 4 * i + 3)]);
    },
    [...png],
  );
}

async function expectLegible(target: Locator): Promise<void> {
  const pixels = await readPixels(target, 'text');
  const light =
    pixels.filter(([red, green, blue]) => red + green + blue > 384).length / pixels.length;
  expect.soft(Math.min(light, 1 - light), `the ink of ${target}`).toBeGreaterThan(0.08);
}

/** The share of pixels that are neither black, white nor grey. */
async function getColoredShare(target: Locator): Promise<number> {
  const pixels = await readPixels(target, 'box');
  return pixels.filter((rgb) => Math.max(...rgb) - Math.min(...rgb) > 40).length / pixels.length;
}

async function expectSelectionToShow(item: Locator, select: () => Promise<void>): Promise<void> {
  const before = await getColoredShare(item);
  await select();
  expect.soft((await getColoredShare(item)) - before, `the mark on ${item}`).toBeGreaterThan(0.05);
  await expectLegible(item);
}

for (const colorScheme of ['light', 'dark'] as const)
  test(`high contrast shows buttons, selections and value chips: ${colorScheme}`, async ({
    page,
  }) => {
    const scope = new Paxoscope(page);
    await page.emulateMedia({ forcedColors: 'active', colorScheme, reducedMotion: 'reduce' });
    await page.goto('./#view=sandbox');
    for (const name of ['Play', 'Put']) await expectLegible(scope.button(name));
    const tab = scope.tab('Bugs');
    await scope.openDetails();
    await expectSelectionToShow(tab, () => tab.click());
    await scope.button('Details').click();

    await scope.button('Put').click();
    await expect(scope.button('Pause')).toBeVisible();
    await scope.toEnd();
    for (const parent of [scope.narration, scope.panel('Log')]) {
      const chip = parent.locator('.value-chip, .log-cell[data-state="applied"]').first();
      expect.soft(await getColoredShare(chip), `the fill of ${chip}`).toBeGreaterThan(0.5);
    }
    await expectLegible(scope.narration.locator('.value-chip').first());
    await expectLegible(scope.cell(/^S2, instance 0, decided/).locator('.log-value'));

    await scope.button('Search').click();
    const entry = page.getByRole('dialog').getByRole('option').nth(1);
    await expectSelectionToShow(entry, () => page.keyboard.press('ArrowDown'));
    await page.keyboard.press('Escape');

    await page.goto('./#view=stage&scenario=course/02-two-phases');
    await expectLegible(scope.button('Next'));
  });
