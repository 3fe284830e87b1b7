import type { Locator, Page } from '@playwright/test';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Clicks an in-flight message from the leader to drop it. */
async function drop(scope: Paxoscope, name: string): Promise<void> {
  const message = scope.message(name);
  await message.click();
  await expect(message).toHaveCount(0);
}

/** Steps until the element appears. */
async function stepUntilSeen(scope: Paxoscope, what: Locator, max = 150): Promise<void> {
  for (let i = 0; i < max; i++) {
    if ((await what.count()) > 0) return;
    await scope.step();
  }
  await expect(what.first()).toBeVisible();
}

/** A slot that this server has decided, and may since have garbage-collected. */
const settled = (scope: Paxoscope, server: string, slot: number): Locator =>
  scope.cell(new RegExp(`^${server}, slot ${slot}, (decided|cleared)`));

/** S1 leads, the P2As of slot 2 are dropped, that of slot 3 has reached S2, and S1 is killed by a click. */
async function leaveAHole(page: Page): Promise<Paxoscope> {
  const scope = new Paxoscope(page);
  await scope.openPaused('multi/kill-the-leader');
  await stepUntilSeen(scope, scope.message('accept 1.S1, S1 to S2, slot 2'));
  await drop(scope, 'accept 1.S1, S1 to S2, slot 2');
  await drop(scope, 'accept 1.S1, S1 to S3, slot 2');
  await stepUntilSeen(scope, scope.cell('S2, slot 3, accepted 1.S1'));
  await scope.server('S1, up').click();
  await expect(scope.server('S1, crashed')).toBeVisible();
  return scope;
}

test('the leader is killed by a click, and the next one fills the hole it left', async ({
  page,
}) => {
  test.slow();
  const scope = await leaveAHole(page);
  await scope.stepUntil(/^S[23] leads with/, 400);
  const leader = (await scope.narration.textContent())?.slice(0, 2) ?? '';
  // No server in the new majority voted in slot 2, so it gets a no-op; slot 3 must be completed.
  await stepUntilSeen(scope, scope.cell(`${leader}, slot 2, decided: no-op`));
  await stepUntilSeen(scope, scope.cell(`${leader}, slot 3, decided`));
  // The client whose command was lost retries and gets a new slot.
  await stepUntilSeen(scope, scope.cell(`${leader}, slot 4, decided`), 400);
  await scope.tab('Requests').click();
  const service = scope.panel('Requests').getByRole('list');
  await stepUntilSeen(scope, service.getByText('a+=2 → 12'), 400);
  await stepUntilSeen(scope, service.getByText('b=x ok'), 400);

  // Nothing may be garbage-collected until S1 has executed it.
  await scope.step(40);
  await scope.showInstance(2);
  await expect(scope.cell(`${leader}, slot 2, decided: no-op`)).toBeVisible();

  // The old leader restarts with its disk, follows and catches up; then all servers
  // garbage-collect.
  await scope.button('Restart server S1').click();
  await expect(scope.button('Crash server S1')).toBeVisible();
  await scope.showInstance(4);
  await stepUntilSeen(scope, settled(scope, 'S1', 4), 400);
  for (const name of ['S1', 'S2', 'S3']) {
    await stepUntilSeen(scope, scope.cell(`${name}, slot 4, cleared`), 400);
  }
});

for (const [width, height] of [
  [1280, 720],
  [1280, 561],
  [1024, 768],
  [800, 600],
] as const)
  test(`at ${width}×${height}, a leader’s experiments begin with its crash, and the three main ones stay in view`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.goto('./#view=sandbox&protocol=multi');
    for (const name of ['Race two proposers', 'Make a hole', 'Block garbage collection'])
      await expect(page.getByRole('button', { name })).toBeInViewport({ ratio: 0.99 });
    const hasMenu = width < 1280 || height < 720;
    if (hasMenu) await page.getByRole('button', { name: /^(All e|E)xperiments$/ }).click();
    const items = page.getByRole(hasMenu ? 'menuitem' : 'button', {
      name: /^(Crash the leader|Race two proposers)/,
    });
    await expect(items).toHaveText([/^Crash the leader/, /^Race two proposers/]);
  });

test('the leader has a crown on its lane, its button and its menu item', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox&protocol=multi');
  const crowned = page.locator('.server-buttons button:has(.server-crown)');
  const lane = page.locator('.timeline-server:has(.timeline-crown)');
  await expect(crowned).toHaveText('S2');
  await expect(crowned).toHaveAccessibleDescription('leader');
  await expect(lane).toHaveText('S2');
  await crowned.click();
  await expect(crowned).toHaveText(/S[13]/);
  const successor = await crowned.textContent();
  await expect(lane).toHaveText(successor);

  await scope.button('Present').click();
  await page.setViewportSize({ width: 780, height: 540 });
  await scope.button('Crash').click();
  await expect(page.locator('[role="menuitem"]:has(.server-crown)')).toHaveText(
    `Crash server ${successor}`,
  );
});
