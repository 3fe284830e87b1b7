import type { Locator, Page } from '@playwright/test';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Presses Tab until the element has the focus. */
async function tabTo(page: Page, target: Locator, max = 150): Promise<void> {
  for (let i = 0; i < max; i++) {
    if (await target.evaluate((element) => element === document.activeElement)) return;
    await page.keyboard.press('Tab');
  }
  throw new Error(`not reached with ${max} tabs: ${target}`);
}

async function pressTimes(page: Page, key: string, times: number): Promise<void> {
  for (let i = 0; i < times; i++) await page.keyboard.press(key);
}

/** Presses → until the narration matches. */
async function arrowUntil(scope: Paxoscope, sentence: RegExp, max = 120): Promise<void> {
  for (let i = 0; i < max; i++) {
    if (sentence.test((await scope.narration.textContent()) ?? '')) return;
    await scope.page.keyboard.press('ArrowRight');
  }
  throw new Error(`no sentence like ${sentence} within ${max} events`);
}

test('the keyboard alone: see an instance decided, then step and step back to the same diagram', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  await pressTimes(page, 'ArrowRight', 14);
  const picture = await scope.picture();
  await pressTimes(page, 'ArrowRight', 5);
  await pressTimes(page, 'ArrowLeft', 5);
  expect(await scope.picture()).toEqual(picture);
  await page.keyboard.press('Home');
  await expect(scope.position).toHaveValue('0');
  await page.keyboard.press('End');
  await scope.arrived();
  await scope.showInstance(5);
  await expect(scope.decidedCells(5)).toHaveCount(5);
  expect([...new Set(await scope.decidedValues(5))].join()).toMatch(/^(grape|guava)$/);
});

test('the keyboard alone: drop prepares, see the stub, the retry and the decision', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await scope.openPaused('mit-paxos/t-p01-basic');
  await arrowUntil(scope, /S1 .*1\.S1/);
  for (const receiver of ['S2', 'S3']) {
    const message = scope.message(`prepare 1.S1, S1 to ${receiver}, instance 0`);
    await tabTo(page, message);
    await page.keyboard.press('d');
    await expect(message).toHaveCount(0);
    await expect(
      scope.onTimeline(`prepare 1.S1, S1 to ${receiver}, instance 0, dropped`),
    ).toBeVisible();
  }
  await arrowUntil(scope, /S1 retries with 2\.S1/);
  await arrowUntil(scope, /S3 .*(learns|decided)/);
  await expect(scope.cell('S1, instance 0, decided')).toBeVisible();
});

test('the keyboard alone: crash a minority and decide, crash a majority and stall, then undo', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  await page.keyboard.press('ArrowRight');
  for (const name of ['S2', 'S3']) {
    await tabTo(page, scope.server(`${name}, up`));
    await page.keyboard.press('Enter');
  }
  await page.keyboard.press('End');
  await scope.arrived();
  await scope.showInstance(5);
  await expect(scope.decidedCells(5)).toHaveCount(3);
  await pressTimes(page, 'u', 2);
  await expect(scope.server('S2, up')).toBeVisible();
  for (const name of ['S2', 'S3', 'S4']) {
    await tabTo(page, scope.server(`${name}, up`));
    await page.keyboard.press('x');
  }
  await page.keyboard.press('End');
  await scope.arrived();
  await scope.firstInstances();
  await expect(scope.panel('Log').getByRole('gridcell', { name: /decided/ })).toHaveCount(0);
});

test('the keyboard alone: Start and Done by hand, cells forgotten and Min advanced', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await scope.openPaused('mit-paxos/t-p01-basic');
  await arrowUntil(scope, /S3 .*(learns|decided)/);
  await tabTo(page, scope.server('S1, up'));
  await page.keyboard.press('n');
  const dialog = page.getByRole('dialog');
  await tabTo(page, dialog.getByLabel('Instance'));
  await page.keyboard.press('Control+a');
  await page.keyboard.type('0');
  await tabTo(page, dialog.getByLabel('at every server that is up'));
  await page.keyboard.press('Space');
  await page.keyboard.press('Enter');
  await expect(dialog).toHaveCount(0);
  await tabTo(page, scope.server('S2, up'));
  await page.keyboard.press('s');
  await page.keyboard.type('pear');
  await page.keyboard.press('Enter');
  await expect(scope.narration).toContainText('pear');
  await page.keyboard.press('End');
  await scope.arrived();
  await scope.firstInstances();
  for (const name of ['S1', 'S2', 'S3'])
    await expect(scope.cell(`${name}, instance 0, forgotten`)).toBeVisible();
});

test('the keyboard alone: partition from the form, and heal', async ({ page }) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  await page.keyboard.press('p');
  const dialog = page.getByRole('dialog');
  await tabTo(page, dialog.getByRole('group', { name: 'S4' }).getByLabel('side B'));
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('Enter');
  await expect(page.getByText('Partition: S1 S2 S3 S4 | S5.')).toBeVisible();
  await page.keyboard.press('l');
  await expect(page.getByText('Healed the network.')).toBeVisible();
});

test.describe('after a click, keys do not act on the invisibly focused element', () => {
  const playing = (scope: Paxoscope) => scope.button('Pause');

  test('after dropping a message, Space plays and drops no other', async ({ page }) => {
    const scope = new Paxoscope(page);
    await scope.openPaused('two-proposals');
    await scope.step(2);
    await scope.message('prepare 1.S1, S1 to S3, instance 0').click();
    const left = scope.cluster.getByRole('button', { name: /^Drop prepare/ });
    await expect(left).toHaveCount(3);
    for (const key of ['Space', 'd', 'Enter', 'Delete', 'r', 'Space', 'd']) {
      await page.keyboard.press(key);
    }
    await expect(left).toHaveCount(3);
  });

  test('after crashing a server, Space plays and does not restart it', async ({ page }) => {
    const scope = new Paxoscope(page);
    await scope.openPaused();
    await scope.server('S2, up').click();
    await expect(scope.server('S2, crashed')).toBeVisible();
    await page.keyboard.press('Space');
    await expect(playing(scope)).toBeVisible();
    await page.keyboard.press('Space');
    await expect(playing(scope)).toHaveCount(0);
    for (const key of ['Enter', 'x']) await page.keyboard.press(key);
    await expect(scope.server('S2, crashed')).toBeVisible();
  });

  test('after selecting a leader, letter keys do nothing until Tab focuses it', async ({
    page,
  }) => {
    const scope = new Paxoscope(page);
    await scope.openPaused('multi/stable-leader');
    await scope.stepUntil(/leads/);
    const standing = await scope.position.inputValue();
    const leader = scope.server('S1, up');
    await leader.click({ modifiers: ['Shift'] });
    await expect(scope.button('Unpin')).toBeVisible();
    for (const key of ['b', 'x', 'i', 'z', 'e']) await page.keyboard.press(key);
    await expect(scope.position).toHaveValue(standing);
    await page.keyboard.press('Space');
    await expect(playing(scope)).toBeVisible();
    await page.keyboard.press('Space');
    await expect(leader).toBeVisible();

    await tabTo(page, scope.server('S2, up'));
    await tabTo(page, leader);
    await page.keyboard.press('b');
    await expect(scope.narration).toContainText('S1');
    await expect(page.getByText('S1 sends heartbeats.')).toBeVisible();
    await page.keyboard.press('Enter');
    await expect(scope.server('S1, crashed')).toBeVisible();
    await page.keyboard.press('Space');
    await expect(leader).toBeVisible();
  });

  test('a button that was clicked: Space plays, and does not press it again', async ({ page }) => {
    const scope = new Paxoscope(page);
    await scope.openPaused();
    await scope.step();
    await page.keyboard.press('Space');
    await expect(playing(scope)).toBeVisible();
  });
});

test('a server’s shortcuts work in the Inspector’s table', async ({ page }) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  await tabTo(page, scope.server('S1, up'));
  await page.keyboard.press('x');
  await expect(scope.server('S1, crashed')).toBeVisible();
});
