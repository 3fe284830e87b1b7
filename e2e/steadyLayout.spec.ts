import { Paxoscope } from './paxoscope';
import { expect, test } from './test';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const SIZES = [
  [1366, 650],
  [1536, 730],
  [1920, 950],
  [1024, 768],
  [820, 1100],
  [390, 664],
];

async function put(scope, key) {
  await scope.page.getByRole('textbox', { name: 'Key' }).fill(key);
  await scope.button('Put').click();
  await scope.button('Go to end').click();
  await expect(scope.narration).toContainText(new RegExp(`${key}=. is answered`));
}

for (const [width, height] of SIZES)
  for (const isPresented of [false, true])
    test(`a notice moves nothing in ${isPresented ? 'Present' : 'the sandbox'} at ${width}×${height}`, async ({
      page,
    }) => {
      await page.setViewportSize({ width, height });
      await page.goto('./#view=sandbox');
      const scope = new Paxoscope(page);
      await put(scope, 'a');
      if (isPresented) await scope.button('Present').click();
      const next = scope.button(isPresented ? 'Next' : 'Next phase');
      const before = await next.boundingBox();
      await scope
        .onTimeline(/^reply/)
        .last()
        .press('Enter');
      await expect(scope.button('Undo this')).toBeInViewport({ ratio: 1 });
      expect(await next.boundingBox()).toEqual(before);
    });

test('on a phone, the requests take one row below the whole timeline', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#view=sandbox');
  const scope = new Paxoscope(page);
  await put(scope, 'a');
  const timeline = await scope.panel('Timeline').boundingBox();
  expect(timeline.y + timeline.height).toBeLessThanOrEqual(
    (await scope.panel('Key/value').boundingBox()).y,
  );
  for (const control of [
    scope.panel('Timeline'),
    scope.button('Get'),
    page.getByRole('textbox', { name: 'Key' }),
  ])
    await expect(control).toBeInViewport({ ratio: 1 });
  await scope.button('Request options').press('Shift+Tab');
  await expect(scope.button('+ Client')).toBeInViewport({ ratio: 1 });
});

for (const width of [1280, 390])
  test(`the keys of a store keep their order at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 844 });
    await page.goto('./#view=sandbox');
    const scope = new Paxoscope(page);
    await put(scope, 'a');
    for (const key of ['b', 'a']) {
      await put(scope, key);
      await expect(page.getByLabel(/^S1, key\/value store/).locator('b')).toHaveText([/^a/, /^b/]);
    }
  });
