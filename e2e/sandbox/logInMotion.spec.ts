import { findLogBlemishes, stepFrame, stopAnimations } from '../support/logFrames.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

const FRAME_MS = 100;
const MAX_FRAMES = 600;

for (const [protocol, viewport] of [
  ['basic', { width: 1440, height: 900 }],
  ['multi', { width: 1366, height: 768 }],
  ['basic', { width: 390, height: 664 }],
] as const)
  test(`every frame of the log is a finished picture in ${protocol} at ${viewport.width} px, through a crash and a restart`, async ({
    page,
  }) => {
    test.slow();
    const scope = new Paxoscope(page);
    const blemishes = new Set<string>();

    async function watchUntilSlot(slot: number): Promise<void> {
      const decided = page.locator(
        `[data-server="1"][data-seq="${slot}"]:is([data-state="decided"], [data-state="applied"])`,
      );
      for (let count = 0; count < MAX_FRAMES && !(await decided.isVisible()); count++) {
        await stepFrame(page, FRAME_MS);
        for (const blemish of await findLogBlemishes(page)) blemishes.add(blemish);
      }
      await expect(decided).toBeVisible();
    }

    await page.clock.install();
    await page.goto(`./#view=sandbox&protocol=${protocol}`);
    await expect(scope.panel('Log')).toBeVisible();
    await scope.stopClock();
    await stopAnimations(page);
    await page.getByRole('switch', { name: 'Keep sending' }).click();
    await page.setViewportSize(viewport);
    await watchUntilSlot(6);
    await scope.lane('S3').press('Enter');
    await watchUntilSlot(13);
    await expect(page.locator('.log-strip').first()).toBeVisible();
    await expect(page.locator('.log')).toContainText(/\d+ missed/);
    await scope.lane('S3', 'restart').press('Enter');
    await watchUntilSlot(16);
    await expect(page.locator('.log-strip')).toHaveCount(0);

    expect([...blemishes]).toEqual([]);
  });

test('the clock stands while the mouse is over a lane, and the playback bar says why', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  const waiting = page
    .getByRole('toolbar', { name: 'Playback' })
    .getByText(/^Waiting while you point/);
  const position = page.getByRole('slider', { name: 'Position' });
  await page.clock.install();
  await page.goto('./#view=sandbox');
  await expect(scope.panel('Log')).toBeVisible();
  await scope.stopClock();
  await page.getByRole('switch', { name: 'Keep sending' }).click();
  await page.clock.runFor(1000);
  const name = await scope.lane('S3').boundingBox();
  await page.mouse.move(name.x + 300, name.y + name.height / 2);
  await page.clock.runFor(200);
  await expect(waiting).toBeVisible();
  const before = await position.inputValue();
  await page.clock.runFor(3000);
  await expect(position).toHaveValue(before);

  await page.mouse.move(0, 0);
  await page.clock.runFor(3000);
  await expect(waiting).toBeHidden();
  await expect(position).not.toHaveValue(before);
});
