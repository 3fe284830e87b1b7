import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1280, height: 720 } });

class Sandbox extends Paxoscope {
  readonly grip = this.page.getByRole('separator', { name: 'Log width' });

  /** A new run with one finished Put. */
  async begin() {
    await this.page.goto('./#view=sandbox');
    await this.put();
  }

  async put() {
    await this.button('Put').click();
    await this.button('Go to end').click();
    await expect(this.button('Pause')).toHaveCount(0);
  }

  getEdge = async () => Math.round((await this.panel('Log').boundingBox()).x);

  async expectEdge(x: number) {
    await expect.poll(this.getEdge).toBe(x);
  }

  async findGrip() {
    const { x, y, width } = await this.grip.boundingBox();
    return { x: Math.round(x + width / 2), y: Math.round(y + 20) };
  }

  async dragBy(distance: number) {
    const { x, y } = await this.findGrip();
    await this.page.mouse.move(x, y);
    await this.page.mouse.down();
    await this.page.mouse.move(x + distance, y, { steps: 3 });
    await this.page.mouse.up();
  }
}

test('a drag moves the edge for the run, and leaves the arrow keys to the playback', async ({
  page,
}) => {
  const sandbox = new Sandbox(page);
  await sandbox.begin();
  const usual = await sandbox.getEdge();
  await sandbox.grip.focus();
  await sandbox.dragBy(-120);
  await sandbox.expectEdge(usual - 120);

  const position = await sandbox.position.inputValue();
  await page.keyboard.press('ArrowLeft');
  await expect(sandbox.position).not.toHaveValue(position);
  await sandbox.expectEdge(usual - 120);

  await page.reload();
  await sandbox.expectEdge(usual - 120);
  await sandbox.button('Start over').click();
  await sandbox.expectEdge(usual);
  await sandbox.button('Undo').click();
  await sandbox.expectEdge(usual - 120);
  await sandbox.grip.dblclick();
  await sandbox.expectEdge(usual);
});

test('the keyboard moves the edge without stepping, and Details has no grip', async ({ page }) => {
  const sandbox = new Sandbox(page);
  await sandbox.begin();
  const usual = await sandbox.getEdge();
  const position = await sandbox.position.inputValue();
  await sandbox.grip.press('ArrowLeft');
  await expect.poll(sandbox.getEdge).toBeLessThan(usual);
  await expect(sandbox.grip).toHaveAttribute('aria-valuenow', '37');
  await expect(sandbox.position).toHaveValue(position);
  const { grip } = sandbox;
  await grip.press('Home');
  await expect.poll(sandbox.getEdge).toBeGreaterThan(usual + 50);
  await grip.press('End');
  await expect.poll(sandbox.getEdge).toBeLessThan(usual - 200);
  await expect(sandbox.position).toHaveValue(position);
  await expect(sandbox.panel('Log')).toHaveId(await grip.getAttribute('aria-controls'));
  await sandbox.grip.press('Enter');
  await sandbox.expectEdge(usual);
  await sandbox.openDetails();
  await expect(sandbox.grip).toHaveCount(0);
});

test('a link has the edge of its last picture, also after a reload, until a request widens the log', async ({
  page,
  context,
}) => {
  const sandbox = new Sandbox(page);
  await sandbox.begin();
  const usual = await sandbox.getEdge();
  await sandbox.dragBy(-120);
  await sandbox.button('Share').click();
  const link = page.getByRole('textbox', { name: 'Link to this moment' });
  await expect(link).toHaveValue(/run=/);

  const reader = new Sandbox(await context.newPage());
  await reader.page.goto(await link.inputValue());
  await expect.poll(reader.getEdge).toBeGreaterThan(usual);
  const shared = await reader.getEdge();
  await reader.button('Crash server S3').click();
  await reader.page.reload();
  await expect(reader.button('Restart server S3')).toBeVisible();
  await reader.expectEdge(shared);
  await reader.put();
  await reader.expectEdge(usual);
});

test.describe('on a tablet', () => {
  test.use({ hasTouch: true });

  test('a finger moves the edge', async ({ page, context }) => {
    const sandbox = new Sandbox(page);
    await sandbox.begin();
    const usual = await sandbox.getEdge();
    const { x, y } = await sandbox.findGrip();
    const device = await context.newCDPSession(page);
    for (const [type, touchPoints] of [
      ['touchStart', [{ x, y }]],
      ['touchMove', [{ x: x - 40, y }]],
      ['touchMove', [{ x: x - 80, y }]],
      ['touchEnd', []],
    ])
      await device.send('Input.dispatchTouchEvent', { type, touchPoints });
    await sandbox.expectEdge(usual - 80);
  });
});
