import { readLogFrame, stepFrame, stopAnimations } from '../support/logFrames';
import { Paxoscope } from '../support/paxoscope';
import { expect, test } from '../support/test';

/** Short enough for four looks at each slide of the log. */
const FRAME_MS = 100;
const MAX_FRAMES = 600;

for (const [protocol, viewport] of [
  ['basic', { width: 1440, height: 900 }],
  ['multi', { width: 1366, height: 768 }],
] as const)
  test(`every frame of the log is a finished picture in ${protocol}, through a crash and a restart`, async ({
    page,
  }) => {
    test.slow();
    const scope = new Paxoscope(page);
    const blemishes = new Set<string>();
    let slidingFrames = 0;

    async function watchUntilSlot(slot: number): Promise<void> {
      const decided = page.locator(
        `[data-server="1"][data-seq="${slot}"]:is([data-state="decided"], [data-state="applied"])`,
      );
      for (let count = 0; count < MAX_FRAMES && !(await decided.isVisible()); count++) {
        await stepFrame(page, FRAME_MS);
        const frame = await readLogFrame(page);
        for (const blemish of frame.blemishes) blemishes.add(blemish);
        if (frame.isSliding) slidingFrames++;
      }
      await expect(decided).toBeVisible();
    }

    await page.setViewportSize(viewport);
    await page.clock.install();
    await page.goto(`./#view=sandbox&protocol=${protocol}`);
    await expect(scope.panel('Log')).toBeVisible();
    await scope.stopClock();
    await stopAnimations(page);
    await page.getByRole('switch', { name: 'Keep sending' }).click();
    await watchUntilSlot(6);
    await scope.lane('S3').press('Enter');
    await watchUntilSlot(8);
    await scope.lane('S3', 'restart').press('Enter');
    await watchUntilSlot(11);

    expect([...blemishes]).toEqual([]);
    expect(slidingFrames).toBeGreaterThan(0);
  });
