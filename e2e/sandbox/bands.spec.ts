import { expect, test } from '../support/test.ts';
import { Visitor } from '../support/visitor.ts';

const listBands = (page) =>
  page.locator('.timeline-band-title').evaluateAll((all) => all.map((one) => one.ariaLabel));

async function goToEnd(user) {
  await user.button('Go to end').click();
  await user.playUntil(user.button('Play'));
  await user.page.clock.runFor(1000);
}

async function makeHole(page) {
  const user = new Visitor(page, 'mouse');
  await user.enterSandbox();
  await user.button('Make a hole').click();
  await user.playUntil(user.lane('S1', 'restart'));
  await goToEnd(user);
  return user;
}

test.describe('bands', { tag: '@ci' }, () => {
  test('Make a hole ends on three, and a drop in the second changes the run', async ({ page }) => {
    const user = await makeHole(page);
    expect(await listBands(page)).toEqual([
      'instance 2 tried a=x: unfinished',
      'instance 3 a=x: ★ chosen, waits for 2',
      'instance 2 again no-op: ★ fills the hole',
    ]);
    await expect(page.locator('.column-body')).toHaveCount(0);

    await user.pointAtArrow(/^accept 1\.S2, S2 to S3, instance 3/);
    await page.mouse.down();
    await page.mouse.up();
    await user.playUntil(user.onTimeline(/^accept 1\.S2, S2 to S3, instance 3, dropped/));
    await page.getByRole('combobox', { name: 'Speed' }).selectOption('0.1');
    await user.playUntil(user.button('instance 3 tried a=x: unfinished'));
  });

  test('a click on a title opens that band, and leaves a way back', async ({ page }) => {
    const user = await makeHole(page);
    await user.button('instance 3 a=x: ★ chosen, waits for 2').click();
    await user.playUntil(user.cell(/^S2, instance 2, .*hole/));
    await expect(page.locator('.timeline-band[data-open]')).toContainText('instance 3');
    await user.button('Back to the latest').click();
    await user.playUntil(user.cell(/^S2, instance 2, decided: no-op/));
    await expect(page.locator('.timeline-band')).toHaveCount(3);
  });

  test('a crash, 15 requests and a restart end on a block and a catch-up', async ({ page }) => {
    const user = new Visitor(page, 'mouse');
    await user.enterSandbox();
    await user.lane('S3').click();
    for (let count = 0; count < 15; count++) {
      await user.button('Put').click();
      await goToEnd(user);
    }
    await user.lane('S3', 'restart').click();
    await goToEnd(user);
    await expect(user.pictureChoice('Messages')).toBeChecked();
    expect(await listBands(page)).toEqual([
      'instances 0–14: decided without S3',
      // These words belong to the name of a band.
      'S3 catches up: caught up on instances 0–14',
    ]);
    await expect(user.panel('Timeline').getByText(/^\d+ decisions$/)).toBeVisible();
  });
});
