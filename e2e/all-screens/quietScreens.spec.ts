import type { Page } from '@playwright/test';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const listShownControls = (page: Page): Promise<string[]> =>
  page
    .locator(':is(.app-header, .presentation-controls) :is(a, button, input, select)')
    .evaluateAll((all) =>
      all
        .filter((one) => one.checkVisibility({ opacityProperty: true }))
        .map((one) => one.textContent.trim()),
    );

test('Present keeps only Back and Next until the pointer moves or the focus arrives', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  const shown = expect.poll(() => listShownControls(page));
  await page.clock.install();
  await page.goto('./#view=sandbox');
  await scope.button('Present').click();
  await expect(scope.button('Next')).toBeVisible();
  await page.clock.fastForward(3000);
  await shown.toContain('Put');

  await scope.button('Put').click();
  const place = await scope.button('Undo').boundingBox();
  await page.keyboard.press('PageDown');
  await scope.button('Next').hover();
  await page.clock.fastForward(3000);
  await shown.toEqual(['Back', 'Next']);
  expect(await scope.button('Undo').boundingBox()).toEqual(place);

  await page.mouse.down();
  await page.mouse.up();
  expect(await listShownControls(page)).toEqual(['Back', 'Next']);
  await scope.stopClock();
  await page.mouse.move(600, 20);
  await shown.toEqual(expect.arrayContaining(['Course', 'Put']));
  await page.clock.fastForward(3000);
  await shown.toEqual(['Back', 'Next']);
  await page.keyboard.press('Tab');
  await shown.toContain('Put');
});

/** Runs in the page. */
function findCardsOnLanes(cards: Element[]): string[] {
  const lanes = [...document.querySelectorAll('.timeline-lane')].map(
    (lane) => lane.getBoundingClientRect().y,
  );
  if (cards.length < 3 || lanes.length === 0) return ['nothing is drawn'];
  return cards.flatMap((card) => {
    const { top, bottom } = card.getBoundingClientRect();
    return lanes.some((y) => top < y && y < bottom) ? card.textContent : [];
  });
}

for (const protocol of ['basic', 'multi'])
  test(`no experiment's card lies on a lane: ${protocol}`, async ({ page }) => {
    const cards = page.locator('.experiment-card:visible');
    await page.goto(`./#view=sandbox&protocol=${protocol}`);
    for (const servers of ['1', '3', '9']) {
      await new Paxoscope(page).select('Servers', servers);
      for (const [width, height] of [
        [1366, 650],
        [1920, 1080],
        [1024, 768],
        [820, 1100],
      ]) {
        await page.setViewportSize({ width, height });
        await expect
          .poll(() => cards.evaluateAll(findCardsOnLanes), `${servers} at ${width}`)
          .toEqual([]);
      }
    }
  });
