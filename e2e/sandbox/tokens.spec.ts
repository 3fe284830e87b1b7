import { says, startsWith } from '../../src/testing/captions.testkit.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';
import { Visitor } from '../support/visitor.ts';

// Messages travel. The tests drive the clock, so each frame is one that they have asked for.

test.use({ viewport: { width: 1366, height: 650 } });

const tokens = (page) => page.locator('.timeline-token[data-token]');
const phase = (page, name) => page.getByRole('img', { name: new RegExp(`^Phase ${name}`) });

async function getMiddle(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/** Plays in steps that are short enough to see every message in flight. */
async function playFramesUntil(page, locator) {
  for (let step = 0; step < 300 && !(await locator.isVisible()); step++)
    await page.clock.runFor(200);
  await expect(locator).toBeVisible();
}

async function enterAndPut(page) {
  const user = new Visitor(page, 'mouse');
  await user.enterSandbox();
  await user.button('Put').click();
  return user;
}

test('a Put’s tokens move and land, one is dropped in flight, and a no-op fills the hole of a crash', {
  tag: '@ci',
}, async ({ page }) => {
  const user = await enterAndPut(page);
  const request = tokens(page).filter({ hasText: 'a=x' });
  await playFramesUntil(page, request);
  const positions = [];
  for (let frame = 0; frame < 4; frame++) {
    await page.clock.runFor(64);
    positions.push((await getMiddle(request)).x);
  }
  expect(new Set(positions).size).toBe(4);
  expect(positions).toEqual(positions.toSorted((a, b) => a - b));

  await playFramesUntil(page, phase(page, 'prepare 1.S1: 1 of 3'));
  await expect(request).toHaveCount(0);
  await expect(user.cell(/^S1, instance 0, promised/)).toBeVisible();
  await page.clock.runFor(600);
  const toS3 = await getMiddle(tokens(page).last());
  await page.mouse.move(toS3.x, toS3.y);
  await expect(page.locator('.reason-card')).toContainText('S1');
  await page.mouse.click(toS3.x, toS3.y);
  await playFramesUntil(page, user.onTimeline('prepare 1.S1, S1 to S3, instance 0, dropped'));
  await expect(tokens(page)).toHaveCount(1);

  await user.lane('S1').click();
  await user.playUntil(user.cell(/^S2, instance 0, .*hole/));
  await expect(page.locator('.timeline-server[data-state="crashed"]')).toHaveText('S1');
  await user.playUntil(user.cell(/^S2, instance 0, decided: no-op/));
  await user.playUntil(user.request('a=x ok'));
  await expect(phase(page, 'accept .* no-op: 2 of 3')).toBeVisible();
});

test('Next phase lands a vote in the tally and in the log together', async ({ page }) => {
  const user = await enterAndPut(page);
  await user.button('Pause').click();
  for (let press = 0; press < 2; press++) {
    await user.button('Next phase').click();
    await page.clock.runFor(2200);
  }
  await expect(phase(page, 'accept 1.S1 a=x: 1 of 3')).toContainText('needs 1 more');
  await expect(tokens(page).filter({ hasText: 'a=x' })).toHaveCount(2);

  await user.button('Next phase').click();
  const seen = new Set();
  for (let frame = 0; frame < 22; frame++) {
    await page.clock.runFor(100);
    const dots = await phase(page, 'accept').locator('[data-filled]').count();
    const votes = await page.locator('.log-cell[data-state="accepted"]').count();
    seen.add(`${dots} dots, ${votes} votes`);
  }
  expect([...seen]).toEqual(['1 dots, 1 votes', '3 dots, 3 votes']);
});

test('with reduced motion, a token rests until it has arrived', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await enterAndPut(page);
  const request = tokens(page).filter({ hasText: 'a=x' });
  await playFramesUntil(page, request);
  const before = await getMiddle(request);
  await page.clock.runFor(300);
  expect(await getMiddle(request)).toEqual(before);
});

test('pointing at a rejection, a cell and Min says why', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const user = new Visitor(page, 'mouse');
  await page.goto('./#view=sandbox');
  await user.button('Race two proposers').click();
  await expect(user.button('Pause')).toBeVisible();
  await user.toEnd();
  const card = page.locator('.reason-card');

  await page.locator('.column-mark[data-kind="rejected"][data-lane="2"]').hover();
  await expect(card).toContainText(/^S2 rejects accept 1\.S1: .*1\.S3/);
  await expect(card.locator('.click-label')).toHaveText('drop it');
  await user.cell(/^S2, instance 0, decided/).hover();
  await expect(card).toHaveText(/^S2 knows that instance 0 holds b=y/);
  await user.button('Put').click();
  await user.toEnd();
  await page
    .locator('.log-label:not([data-quiet])', { hasText: /Min \d/ })
    .first()
    .hover();
  await expect(card).toHaveText(/^S1’s Min is \d \+ 1/);
});

test('in the cluster, pointing at a message and the focus on a server say why', async ({
  page,
}) => {
  await page.goto('./#view=bench&paused&scenario=two-proposals&picture=cluster');
  await new Visitor(page, 'mouse').toEnd();
  const cluster = page.getByRole('region', { name: 'Cluster', exact: true });
  const card = page.locator('.reason-card');
  await cluster.getByRole('button', { name: /^prepare 1\.S1, S1 to S2/ }).hover();
  await expect(card).toHaveText(startsWith(says.roundStarted({ server: 'S1', value: 'apple' })));
  await page.keyboard.press('Tab');
  await cluster.getByRole('button', { name: 'S3, up', exact: true }).focus();
  await expect(card).toHaveText('In instance 0, S3 holds nothing yet.');
});

test('a stale read’s arrows stay in view, from the grant of the lease to the wrong answer', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await page.clock.install();
  await page.goto('./#view=sandbox');
  await scope.select('Protocol', 'pmmc');
  await scope.button('Experiments').click();
  const bug = page.getByRole('menuitem', { name: /lease/ });
  await expect(bug).toBeVisible();
  await scope.stopClock();
  await bug.click();
  await playFramesUntil(page, scope.narration.getByText('S1 renews the lease'));
  await page.clock.runFor(1000);
  const grants = scope.panel('Timeline').getByLabel(/grant.*S2 to S1/);
  await expect(grants).toHaveCount(2);
  await scope.playUntil(scope.button('Play'));
  await page.clock.runFor(1000);
  await expect(scope.narration).toContainText('a stale value');
  await expect(grants).toHaveCount(2);
  await expect(scope.panel('Timeline').getByLabel(/^reply.*S2 to C2/)).toBeVisible();
});
