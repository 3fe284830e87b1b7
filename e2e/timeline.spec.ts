import { Paxoscope } from './paxoscope';
import { expect, test } from './test';

test('dragging the timeline pans it', async ({ page }) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  await scope.step(25);
  const timeline = scope.panel('Timeline');
  for (let i = 0; i < 3; i++) await timeline.getByRole('button', { name: 'Zoom in' }).click();
  const number = timeline.locator('.tl-axis text').first();
  const diagram = timeline.getByRole('group', { name: /^Space-time diagram/ });
  const box = await diagram.boundingBox();
  if (!box) throw new Error('the timeline is not there');
  const before = (await number.boundingBox())?.x;

  let x = box.x + box.width / 2;
  const y = box.y + box.height - 8;
  await page.mouse.move(x, y);
  await page.mouse.down();
  await expect
    .poll(async () => {
      x += 5;
      await page.mouse.move(x, y);
      return (await number.boundingBox())?.x;
    })
    .not.toBe(before);
});
