import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

// A click does what its label said, and nothing else.

test.use({ contextOptions: { reducedMotion: 'reduce' } });

async function finishPut(page) {
  const user = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await user.button('Put').click();
  await user.button('Go to end').click();
  await expect(user.onTimeline(/^reply C1\.1/)).toBeVisible();
  return user;
}

const findPoint = (user, name) =>
  user.onTimeline(name).evaluate(({ dataset }) => {
    const line = document.querySelector(`[data-arrow="${dataset.arrow}"] .timeline-hit`);
    const { x, y } = line
      .getPointAtLength(0.75 * line.getTotalLength())
      .matrixTransform(line.getScreenCTM());
    return [x, y];
  });

const getFaults = (page) => page.locator('.run-marks [data-kind="fault"]');

test('a click that closes a menu, or has Control down, does not act', async ({ page }) => {
  const user = await finishPut(page);
  const request = await findPoint(user, /^request/);
  for (const open of [
    () => user.button('More').click(),
    () => user.cell(/^S1, key\/value store/).click(),
    () => user.cell(/^S3, instance 1/).click({ button: 'right' }),
  ]) {
    await open();
    await expect(page.locator('.menu')).toBeVisible();
    await page.mouse.click(...request);
    await expect(page.locator('.menu')).toBeHidden();
  }
  await user.pictureChoice('Cluster').click();
  await user.server('S2, up').click({ modifiers: ['Control'] });
  await page.keyboard.press('Escape');

  await user.server('S3, up').click();
  await user.pictureChoice('Messages').click();
  await user.button('S1 in the timeline: crash it').click();
  await user.pictureChoice('Cluster').click();
  await expect(user.server('S1, crashed')).toBeVisible();
  await expect(user.server('S2, up')).toBeVisible();
  await expect(user.button(/^Branches/)).toBeHidden();
});

for (const pointerType of ['touch', 'pen'])
  test.describe(`with the pointer type ${pointerType}`, () => {
    test.use({ hasTouch: true });

    test('a tap aims at a message, a tap on its label acts, and a tap elsewhere cancels', async ({
      page,
    }) => {
      await page.addInitScript((type) => {
        const { get } = Object.getOwnPropertyDescriptor(PointerEvent.prototype, 'pointerType');
        Object.defineProperty(PointerEvent.prototype, 'pointerType', {
          get() {
            return get.call(this).replace('touch', type);
          },
        });
      }, pointerType);
      const user = await finishPut(page);
      const label = user.button('drop it');
      const tap = async (name) => page.touchscreen.tap(...(await findPoint(user, name)));

      await user.button('More').tap();
      await expect(page.getByRole('menu')).toBeVisible();
      await tap(/^request/);
      await expect(page.getByRole('menu')).toBeHidden();
      await expect(label).toBeHidden();

      await tap(/^prepare .*S1 to S2/);
      await expect(label).toBeVisible();
      await user.narration.tap();
      await expect(label).toBeHidden();

      await tap(/^prepare .*S1 to S2/);
      await tap(/^accept .*S1 to S3/);
      await expect(getFaults(page)).toHaveCount(0);
      await label.tap();
      await expect(getFaults(page)).toHaveAccessibleName(/S1’s accept to S3 was dropped/);
    });
  });

for (const [hasTouch, arrowHint, networkHint] of [
  [false, 'Click an arrow to drop it', 'Click ✕ on a waiting box'],
  [true, 'Tap an arrow to drop it', 'Leave one undelivered'],
])
  test.describe(hasTouch ? 'on a tablet' : 'with a mouse', () => {
    test.use({ hasTouch, viewport: { width: 1366, height: 1024 } });

    test('the sidebar says how this device loses a message', async ({ page }) => {
      await page.goto('./#view=sandbox');
      const sidebar = page.getByRole('complementary', { name: 'Controls' });
      await expect(sidebar.getByText(arrowHint)).toBeVisible();
      await sidebar.getByRole('button', { name: 'Be the network' }).click();
      await expect(sidebar.getByText(networkHint)).toBeVisible();
    });
  });
