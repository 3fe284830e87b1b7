import type { Locator, Page } from '@playwright/test';
import { inOrder, says } from '../../src/testing/captions.testkit.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

const SERVERS = ['S1', 'S2', 'S3'];

const getSwitch = (page: Page): Locator => page.getByRole('switch', { name: 'Keep sending' });

async function openSandbox(page: Page): Promise<Paxoscope> {
  const scope = new Paxoscope(page);
  await page.clock.install();
  await page.goto('./#view=sandbox');
  await scope.select('Speed', '0.1');
  return scope;
}

/** What follows the name of a field of the log, such as "Min ", for each server. */
function readField(scope: Paxoscope, field: string): Promise<string[]> {
  return Promise.all(
    SERVERS.map(async (server) => {
      const prefix = `${server}, ${field}`;
      const element = scope.panel('Log').getByLabel(new RegExp(`^${prefix}`));
      return (await element.getAttribute('aria-label')).slice(prefix.length);
    }),
  );
}

/** At a higher speed, a caption may pass between two renders. */
async function restartAndCatchUp(scope: Paxoscope): Promise<void> {
  await scope.select('Speed', '0.05');
  await scope.lane('S3', 'restart').press('Enter');
  await scope.playUntil(scope.narration.getByText(inOrder('S3 ', says.caughtUp())));
  await scope.select('Speed', '0.1');
}

test('a busy log outgrows Min while a server is down, and all catch up after its restart', {
  tag: '@ci',
}, async ({ page }) => {
  const scope = await openSandbox(page);
  const readMins = async () => (await readField(scope, 'Min ')).map(Number);
  const countStores = async () => new Set(await readField(scope, 'key/value store')).size;
  const getEdge = async () => (await scope.panel('Log').boundingBox()).x;
  await scope.stopClock();
  await getSwitch(page).click();
  await scope.playUntil(scope.cell(/^S1, instance 3, (decided|forgotten)/));
  const edge = await getEdge();
  await scope.lane('S3').press('Enter');
  await scope.playUntil(scope.narration.getByText('S3 is down'));
  expect(await getEdge(), 'the log’s edge after the crash').toBe(edge);
  await scope.playUntil(scope.cell(/^S1, instance 8, decided/));
  const heldMin = Math.max(...(await readMins()));
  expect(heldMin).toBeLessThan(6);
  await expect(scope.narration).toHaveText(
    inOrder('S3 is down', says.holdsUpCollection({ server: 'S3' })),
  );
  expect(await countStores()).toBeGreaterThan(1);

  await restartAndCatchUp(scope);
  await scope.playUntil(scope.narration.getByText(says.allServersUp()));
  await scope.playUntil(scope.panel('Timeline').filter({ hasNotText: 'restarted' }));
  await expect(page.locator('.timeline-band')).toHaveCount(1);
  expect(await getEdge(), 'the log’s edge after the catch-up').toBe(edge);
  const hasRecovered = async () =>
    Math.min(...(await readMins())) > 8 && (await countStores()) === 1;
  for (let frame = 0; frame < 100 && !(await hasRecovered()); frame++)
    await page.clock.fastForward(100);
  expect(await hasRecovered()).toBe(true);
  await expect(scope.pictureChoice('Messages')).toBeChecked();
});

test('its captions are announced, and the focus stays in the timeline', async ({ page }) => {
  const scope = await openSandbox(page);
  const timeline = scope.panel('Timeline');
  const request = timeline.getByRole('button', { name: /^request/ });
  await scope.stopClock();
  await getSwitch(page).click();
  await scope.playUntil(request);
  await request.focus();
  await scope.playUntil(scope.cell(/^S1, instance 2, (decided|forgotten)/));
  await expect(timeline.locator(':focus')).toHaveCount(1);
  await expect(page.locator('.narration')).toHaveAttribute('data-announce', 'true');
});

test('a request of the user’s is not shown the answer to an earlier one', async ({ page }) => {
  const scope = await openSandbox(page);
  const status = page.getByRole('list', { name: 'Latest request' }).locator('b');
  await scope.stopClock();
  await getSwitch(page).click();
  await scope.playUntil(status.getByText('ok'));
  await scope.select('Speed', '0.01');
  await scope.button('Put').click();
  await page.clock.runFor(300);
  await expect(status).toHaveText('waiting');
});

test('a request that meets a fault is not shown the answer to an earlier one', async ({ page }) => {
  const scope = await openSandbox(page);
  const status = page.getByRole('list', { name: 'Latest request' }).locator('b');
  await scope.select('Speed', '0.01');
  await scope.stopClock();
  await getSwitch(page).click();
  await scope.playUntil(status.getByText('ok'));
  await scope.lane('S1').press('Enter');
  await expect(status).toHaveText('waiting');
});

// With a driven clock, the page cannot tell a reload from a new visit.
test('a reload restores the busy run, with the switch off', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await scope.select('Speed', '0.05');
  await getSwitch(page).click();
  await expect(page.getByLabel(/^S1, key\/value store: .*b: /)).toBeVisible();
  await scope.button('Pause').click();
  await scope.sessionKept();
  const stores = await readField(scope, 'key/value store');
  await expect(getSwitch(page)).toBeChecked();
  await page.reload();
  await expect.poll(() => readField(scope, 'key/value store')).toEqual(stores);
  await expect(getSwitch(page)).not.toBeChecked();
});

test('in Present it goes on through faults, offers a remedy, and can be paused', async ({
  page,
}) => {
  const scope = await openSandbox(page);
  await scope.button('Present').click();
  await expect(scope.button('Next')).toBeVisible();
  await expect(scope.lane('S2')).toBeVisible();
  await scope.stopClock();
  await getSwitch(page).click();
  await scope.lane('S2').press('Enter');
  await scope.lane('S3').press('Enter');
  await scope.playUntil(scope.button('Restart S2'));
  await scope.button('Restart S2').click();
  // At this speed, a decided cell may be folded away between two frames.
  await scope.playUntil(scope.cell(/^S2, Done [2-9]/));
  await scope.button('Pause').click();
  await scope.playUntil(scope.button('Play'));
  await scope.button('Play').click();
  await scope.playUntil(scope.cell(/^S2, Done [5-9]/));
});

test('Next phase and Previous go through the stops that it plays', async ({ page }) => {
  const scope = await openSandbox(page);
  const next = scope.button('Next phase');
  await scope.stopClock();
  await getSwitch(page).click();
  await next.click();
  await scope.playUntil(scope.cell(/^S1, instance 0, decided/));
  await expect(scope.narration).toHaveText(says.allServersUp());
  await scope.lane('S3').press('Enter');
  await scope.playUntil(scope.narration.getByText('S3 crashes'));
  await next.click();
  await scope.playUntil(scope.narration.getByText(says.majorityReachable()));
  await next.click();
  await scope.playUntil(scope.cell(/^S1, instance 1, decided/));
  await expect(scope.narration).toHaveText(/S3 is down/);
  await scope.button('Previous phase').click();
  await scope.playUntil(scope.narration.getByText(says.majorityReachable()));
  await expect(getSwitch(page)).toBeChecked();
});

test('a phone has the switch under Controls', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const scope = await openSandbox(page);
  await scope.stopClock();
  await expect(getSwitch(page)).toBeHidden();
  await scope.withControls(() => getSwitch(page).click());
  await scope.playUntil(page.getByLabel(/^S1, key\/value store: .*b: 2/));
});
