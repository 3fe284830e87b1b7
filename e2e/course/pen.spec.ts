import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

// The pen, in Present and in lessons.

const ink = (page) => page.locator('.pen path');

async function drag(page) {
  await page.mouse.move(400, 300);
  await page.mouse.down();
  await page.mouse.move(600, 360, { steps: 5 });
  await page.mouse.up();
}

async function presentPut(page) {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await scope.button('Present').click();
  await expect(page.locator('.presentation-caption')).toBeVisible();
  await scope.button('Put').click();
  return scope;
}

test('the pen draws over arrows and servers, and acts on neither', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const scope = await presentPut(page);
  await scope.button('Go to end').click();
  await scope.arrived();
  const server = await scope.lane('S2').boundingBox();
  await scope.pointAtArrow(/prepare.*S2/);
  const before = await scope.position.inputValue();

  await page.keyboard.press('w');
  await expect(scope.button('Pen')).toHaveAttribute('aria-pressed', 'true');
  await page.mouse.down();
  await page.mouse.up();
  await page.mouse.click(server.x + server.width / 2, server.y + server.height / 2);
  await drag(page);
  await expect(ink(page)).toHaveCount(3);
  expect(await scope.position.inputValue()).toBe(before);

  // Escape puts the pen away, and does not leave the presentation.
  await page.keyboard.press('Escape');
  await expect(scope.button('Pen')).toHaveAttribute('aria-pressed', 'false');
  await expect(ink(page)).toHaveCount(0);
  await page.mouse.click(server.x + server.width / 2, server.y + server.height / 2);
  await expect(scope.button('Restart server S2')).toBeVisible();
});

test('the ink goes whenever the sheet changes, and the pen stays on', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const scope = await presentPut(page);
  await scope.button('Pen').click();
  for (const change of [
    () => scope.button('Next').click(),
    () => scope.button('Back').click(),
    () => scope.pictureChoice('Cluster').click(),
    () => scope.button('Machines').click(),
    () => page.setViewportSize({ width: 1300, height: 700 }),
  ]) {
    await drag(page);
    await expect(ink(page)).toHaveCount(1);
    await change();
    await expect(ink(page)).toHaveCount(0);
  }
});

test('drawing pauses playback, so that the ink stays', async ({ page }) => {
  const scope = await presentPut(page);
  await scope.button('Pen').click();
  await page.getByRole('switch', { name: 'Keep sending' }).click();
  await expect(scope.button('Pause')).toBeVisible();
  await drag(page);
  await expect(scope.button('Play')).toBeVisible();
  await expect(ink(page)).toHaveCount(1);
});

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true });

  test('a finger draws on a lesson’s slide, and Next erases the ink', async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const scope = new Paxoscope(page);
    await page.goto('./#view=stage&scenario=course/02-two-phases');
    await scope.button('Pen').tap();
    const cdp = await page.context().newCDPSession(page);
    // The finger rests before it lifts, because Chromium ignores a tap that follows a flick.
    let timestamp = Date.now() / 1000;
    function touch(type, ...touchPoints) {
      timestamp += 0.2;
      return cdp.send('Input.dispatchTouchEvent', { type, touchPoints, timestamp });
    }
    for (const change of [() => scope.button('Next').tap(), () => page.keyboard.press('l')]) {
      await touch('touchStart', { x: 400, y: 300 });
      for (const x of [450, 500, 600, 700]) await touch('touchMove', { x, y: 340 });
      await touch('touchEnd');
      await expect.poll(async () => (await ink(page).boundingBox()).width).toBeGreaterThan(290);
      await change();
      await expect(ink(page)).toHaveCount(0);
    }
  });
});
