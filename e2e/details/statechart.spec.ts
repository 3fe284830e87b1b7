import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('the Inspector shows the current state of a chart, also in a low window', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('./#view=sandbox');
  await scope.button('Put').click();
  await scope.button('Go to end').click();
  await scope.button('Details').click();
  await scope.button('Statechart').click();
  const state = scope.panel('Inspector').locator('.machine-state[aria-current]');
  await expect(state).toHaveText('decided');
  await expect(state).toBeInViewport({ ratio: 0.99 });
  await page.setViewportSize({ width: 1280, height: 650 });
  await expect(state).toBeInViewport({ ratio: 0.99 });
});
