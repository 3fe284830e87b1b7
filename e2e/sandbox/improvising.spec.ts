import type { Page } from '@playwright/test';
import { says } from '../../src/testing/captions.testkit.ts';
import { listControlsUnderNotice } from '../support/notice.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ viewport: { width: 1280, height: 720 }, contextOptions: { reducedMotion: 'reduce' } });

async function openSandbox(page: Page): Promise<Paxoscope> {
  await page.clock.install();
  await page.goto('./#view=sandbox');
  const scope = new Paxoscope(page);
  await expect(scope.button('Put')).toBeVisible();
  await scope.stopClock();
  return scope;
}

/** Goes to where the run rests, which has this caption. */
async function expectOutcome(scope: Paxoscope, outcome: RegExp): Promise<void> {
  await scope.page.locator('body').press('End');
  await scope.playUntil(scope.narration.filter({ hasText: outcome }));
}

async function dropAccept(scope: Paxoscope): Promise<void> {
  await scope.button('Put').click();
  await expectOutcome(scope, /a=x/);
  await scope.playUntil(scope.onTimeline(/^reply.*received/));
  await scope.onTimeline(/^accept 1.S1, S1 to S3/).press('Enter');
  await scope.playUntil(scope.button('Delay instead'));
}

async function addClient(scope: Paxoscope): Promise<void> {
  await scope.button('C1 Requests and clients').click();
  await scope.button('+ Client').click();
  await scope.playUntil(scope.button('C2 to S2'));
}

test('Slow down instead replaces a crash, and the caption compares the request’s time', async ({
  page,
}) => {
  const scope = await openSandbox(page);
  await scope.button('Crash server S3').click();
  await scope.playUntil(scope.button('Slow down instead'));
  await scope.button('Slow down instead').click();
  await scope.button('Put').click();
  await expectOutcome(scope, /S3 is slow.*the usual 90/);
  await expect(scope.button('Crash server S3')).toBeVisible();
});

test('one button ends the duel', async ({ page }) => {
  const scope = await openSandbox(page);
  await scope.button('Duel').click();
  await expectOutcome(scope, says.differentBallots());
  await scope.button('Switch on random backoff').click();
  await scope.playUntil(scope.narration.filter({ hasText: says.duelEnded({ cause: 'Backoff' }) }));
  await expect(scope.pictureChoice('Messages')).toBeChecked();
  await scope.button('Go to end').click();
  await scope.playUntil(scope.cell(/^S1, key\/value store: (?=.*a: x)(?=.*b: y)/));
});

test('many requests from several clients open Instances, unless a view has been chosen', async ({
  page,
}) => {
  const scope = await openSandbox(page);
  async function sendMany() {
    await page.getByRole('button', { name: /Requests and clients$/ }).click();
    await scope.button('Send many requests…').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Send', exact: true }).click();
  }
  await addClient(scope);
  await page.keyboard.press('Escape');
  await sendMany();
  await expect(scope.pictureChoice('Instances')).toBeChecked();
  await scope.pictureChoice('Messages').click();
  await sendMany();
  await expect(scope.pictureChoice('Messages')).toBeChecked();
});

test('Present gives five servers two thirds of a projector’s height', async ({ page }) => {
  const scope = await openSandbox(page);
  await page.getByRole('combobox', { name: 'Servers' }).selectOption('5');
  await scope.button('Make a hole').click();
  await scope.button('Present').click();
  const timeline = page.locator('.presented-run .timeline');
  await expect.poll(async () => (await timeline.boundingBox()).height / 720).toBeGreaterThan(2 / 3);
});

test('a message is delayed by keyboard, and arrives when it is released', async ({ page }) => {
  const scope = await openSandbox(page);
  await dropAccept(scope);
  await page.keyboard.press('F8');
  await expect(scope.button('Delay instead')).toBeFocused();
  await page.clock.fastForward(60_000);
  await page.keyboard.press('Enter');
  await expectOutcome(scope, /without waiting for the delayed accept/);
  await scope.button('Release it').click();
  await expectOutcome(scope, /^S3 /);
  await expect(scope.onTimeline(/^accept 1.S1, S1 to S3.*received/)).toHaveCount(1);
});

test('a notice stays under the pointer, and goes after it has left', async ({ page }) => {
  const scope = await openSandbox(page);
  await scope.button('Crash server S2').click();
  await scope.playUntil(scope.button('Suspend instead'));
  await scope.button('Suspend instead').hover();
  await page.clock.fastForward(60_000);
  await expect(scope.button('Suspend instead')).toBeVisible();
  await page.mouse.move(0, 0);
  await page.clock.fastForward(60_000);
  await expect(scope.button('Suspend instead')).toBeHidden();
});

test('a server’s button has the server’s menu', async ({ page }) => {
  const scope = await openSandbox(page);
  await scope.button('Crash server S2').click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Suspend/ }).click();
  await scope.playUntil(scope.button('Resume server S2'));
});

test('two clients write at once, and one Undo takes both back', async ({ page }) => {
  const scope = await openSandbox(page);
  await addClient(scope);
  await scope.button('Put from every client at once').click();
  await expectOutcome(scope, /a=x lost instance 0 to a=y/);
  await scope.button('Undo').click();
  await scope.playUntil(scope.button('Send a first request'));
});

test('each side of a partition gets a request, and only the majority answers', async ({ page }) => {
  const scope = await openSandbox(page);
  const menu = page.getByRole('button', { name: /Requests and clients$/ });
  await scope.choose('Network', 'Partition…');
  await scope.button('Partition').click();
  await addClient(scope);
  await page.getByRole('checkbox', { name: /^Try other servers/ }).uncheck();
  await scope.button('C2 to S3').click();
  await expect(menu).toContainText('→S3 only');
  await menu.click();
  await scope.button('Put from every client at once').click();
  await expectOutcome(scope, says.cutOff());
  await menu.click();
  const requests = page.getByRole('list', { name: 'Requests' }).getByRole('button');
  await expect(requests).toHaveText([/^C2: a=y waiting at S3$/, /^C1: a=x ok/]);

  await scope.button('Start over').click();
  await scope.playUntil(menu.filter({ hasText: /→S1 Requests/ }));
});

test('Be the network keeps four servers, and Undo returns to it from the requests', async ({
  page,
}) => {
  const scope = await openSandbox(page);
  await scope.button('Be the network').click();
  await scope.select('Servers', '4');
  await scope.playUntil(scope.button('S4 proposes date'));
  await scope.button('Back to requests').click();
  await scope.playUntil(scope.button('Put'));
  await scope.button('Undo').click();
  await scope.playUntil(scope.button('S4 proposes date'));
});

for (const viewport of [
  { width: 390, height: 664 },
  { width: 320, height: 568 },
  { width: 667, height: 375 },
  { width: 320, height: 256 },
])
  test(`the offers cover no control at ${viewport.width}x${viewport.height}`, async ({ page }) => {
    await page.setViewportSize(viewport);
    const scope = await openSandbox(page);
    await dropAccept(scope);
    for (const name of ['Delay instead', 'Duplicate instead', 'Undo this', 'Hide this notice'])
      await expect(scope.button(name)).toBeInViewport({ ratio: 1 });
    expect(await listControlsUnderNotice(page)).toEqual([]);
  });
