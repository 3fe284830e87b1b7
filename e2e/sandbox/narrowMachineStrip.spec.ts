import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** In px, between one role's state and the next role's name. */
const MIN_GAP = 8;

for (const [place, options, width, height] of [
  ['in an embed', 'embed&view=sandbox', 720, 450],
  ['beside Details', 'view=sandbox', 1024, 768],
] as const)
  test(`${place}, the roles stand apart, with no scrap of a reason`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto(`./#${options}`);
    const scope = new Paxoscope(page);
    // From the second request on, the strip also names its instance.
    for (const value of ['x', 'y']) {
      await scope.button('Put').click();
      await expect(scope.narration).toContainText(`a=${value}`);
      await scope.button('Go to end').click();
    }
    if (place === 'beside Details') await scope.button('Details').click();
    // This leads back to the decision, where the roles have just moved and so have a reason.
    for (let stop = 0; stop < 2; stop++) await scope.button('Previous phase').click();
    const strip = page.locator('.machine-strip[data-brief="true"]');
    await expect(strip).toContainText('instance 1');
    await expect(strip.locator('.state-row-transition').first()).toBeAttached();
    await expect(strip.locator('.state-row-transition:visible')).toHaveCount(0);

    let end = 0;
    for (const role of ['proposer', 'acceptor', 'learner']) {
      const row = strip.locator(`[data-role="${role}"]`);
      expect((await row.boundingBox()).x - end, role).toBeGreaterThan(MIN_GAP);
      const state = await row.locator('.machine').boundingBox();
      end = state.x + state.width;
    }
    const box = await strip.boundingBox();
    expect(end).toBeLessThan(box.x + box.width);
  });
