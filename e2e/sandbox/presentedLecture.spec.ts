import { expectAccessible } from '../support/axe.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ viewport: { width: 1280, height: 720 } });

async function present(page) {
  const app = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await app.button('Present').click();
  return app;
}

test('the menu Experiments names the protocol, and can change it', async ({ page }) => {
  const app = await present(page);
  await app.button('Experiments').click();
  const checked = page.getByRole('menuitemradio', { checked: true });
  await expect(checked).toHaveText('One Paxos per instance');
  await expectAccessible(page, [], '[role="menu"]');
  await page.getByRole('menuitemradio', { name: /^Multi-Paxos/ }).click();
  await expect(page.getByRole('menu')).toHaveCount(0);
  await app.button('Experiments').click();
  await expect(checked).toHaveText(/^Multi-Paxos/);
  await page.getByRole('menuitem', { name: 'Crash the leader' }).click();
  await expect(page.getByRole('radio', { name: 'Slots' })).toBeAttached();

  await app.button('Experiments').click();
  await checked.click();
  await expect(page.getByRole('menu')).toHaveCount(0);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Crash the leader');
  await app.choose('Experiments', 'Be the network');
  await expect(app.button('Let it play')).toBeVisible();
  await app.button('Experiments').click();
  await expect(checked).toHaveText(/^Multi-Paxos/);
});

test('Share saves the presented run as a file', async ({ page }) => {
  const app = await present(page);
  await app.choose('Experiments', 'Be the network');
  await app.button('S1 proposes apple').click();
  await app.button('Share').click();
  await expect(app.button('Save file')).toBeInViewport({ ratio: 1 });
  const download = page.waitForEvent('download');
  await app.button('Save file').click();
  const path = await (await download).path();
  await page.keyboard.press('Escape');
  await app.button('Exit').click();
  await app.button('Start over').click();
  await page.locator('input[type="file"]').setInputFiles(path);
  await expect(app.button('Deliver prepare 1.S1, S1 to S2')).toBeVisible();
});
