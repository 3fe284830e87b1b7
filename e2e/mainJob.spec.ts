import type { Locator, Page } from '@playwright/test';
import { says } from '../src/testing/captions.testkit.ts';
import { expect, test } from './support/test.ts';
import { Visitor } from './support/visitor.ts';

// What the sandbox is for, from a new run of basic Paxos with three servers.

const SERVERS = ['S1', 'S2', 'S3'];

async function openSandbox(page: Page): Promise<Visitor> {
  const user = new Visitor(page, 'mouse');
  await user.enterSandbox();
  await page.getByRole('combobox', { name: 'Speed' }).selectOption('0.1');
  return user;
}

/** Unlike playback, stepping cannot pass over a state that lasts for only a moment. */
async function stepUntil(user: Visitor, shown: Locator): Promise<void> {
  for (let event = 0; event < 100 && !(await shown.isVisible()); event++) await user.step();
  await expect(shown).toBeVisible();
}

const playUntilCaption = (user: Visitor, hasText: string | RegExp): Promise<void> =>
  user.playUntil(user.narration.filter({ hasText }));

const store = (user: Visitor, server: string, contents: string): Locator =>
  user.cell(new RegExp(`^${server}, key/value store: ${contents}$`));

const min = (user: Visitor, server: string, value: string): Locator =>
  user.cell(new RegExp(`^${server}, Min ${value}\\b`));

test.describe('in the sandbox', { tag: '@fast' }, () => {
  test('a click on the reply of a finished Put drops it, and the retry is not applied again', async ({
    page,
  }) => {
    const user = await openSandbox(page);
    await user.send('Append', 'a+=x ok');
    await user.pointAtArrow(/^reply C1\.1/);
    await page.mouse.down();
    await page.mouse.up();
    await playUntilCaption(user, says.appliedOnce({ value: 'a+=x' }));
    await expect(user.onTimeline(/^reply C1\.1, S1 to C1, dropped/)).toBeVisible();
    for (const server of SERVERS) await expect(store(user, server, 'a: x')).toBeVisible();

    await user.button('Undo').click();
    await playUntilCaption(user, says.answered({ value: 'a+=x' }));
    await expect(user.onTimeline(/dropped/)).toHaveCount(0);
  });

  test('Next phase goes through a Put in six presses, and is then disabled', async ({ page }) => {
    const user = await openSandbox(page);
    const next = user.button('Next phase');
    await expect(next).toBeDisabled();
    await user.button('Put').click();
    for (let press = 0; press < 6; press++) await next.click();
    await expect(user.narration).toContainText(says.answered({ value: 'a=x' }));
    await expect(next).toBeDisabled();
  });

  test('dropped prepares never arrive, and a higher ballot gets the Put through', async ({
    page,
  }) => {
    const user = await openSandbox(page);
    await user.pictureChoice('Cluster').click();
    await user.button('Put').click();
    for (const server of ['S2', 'S3']) {
      const prepare = `prepare 1.S1, S1 to ${server}, instance 0`;
      await stepUntil(user, user.message(prepare));
      await user.message(prepare).click();
      await expect(user.message(prepare)).toHaveCount(0);
      await user.pictureChoice('Messages').click();
      await expect(user.onTimeline(`${prepare}, dropped`)).toBeVisible();
      await user.pictureChoice('Cluster').click();
    }
    await stepUntil(user, user.message('prepare 2.S1, S1 to S2, instance 0'));
    for (const server of ['S2', 'S3'])
      await expect(user.cell(`${server}, instance 0, untouched`)).toBeVisible();

    await user.button('Play').click();
    await user.playUntil(user.request('a=x ok'));
    for (const server of SERVERS) await user.playUntil(store(user, server, 'a: x'));
  });

  test('a crashed proposer leaves a hole, which blocks the store until a no-op fills it', async ({
    page,
  }) => {
    const user = await openSandbox(page);
    await user.pictureChoice('Cluster').click();
    await user.button('Put').click();
    await stepUntil(user, user.message('prepare 1.S1, S1 to S2, instance 0'));
    await user.server('S1, up').click();
    await expect(user.server('S1, crashed')).toBeVisible();

    await stepUntil(user, user.cell('S2, instance 1, decided: put("a","x")'));
    await expect(user.cell(/^S2, instance 0, .*hole/)).toBeVisible();
    await expect(store(user, 'S2', 'empty')).toBeVisible();

    await stepUntil(user, user.cell('S2, instance 0, decided: no-op'));
    await user.button('Play').click();
    await user.playUntil(user.request('a=x ok'));
    await user.playUntil(store(user, 'S2', 'a: x'));
    await expect(user.cell(/^S1, instance \d, decided/)).toHaveCount(0);
  });

  test('the store is read with a server crashed, and Min advances only once it is back', async ({
    page,
  }) => {
    const user = await openSandbox(page);
    await user.lane('S3').click();
    await user.playUntil(user.lane('S3', 'restart'));
    await user.send('Put', 'a=x ok');
    await user.send('Get', 'get a → x');
    for (const server of ['S1', 'S2']) {
      await expect(store(user, server, 'a: x')).toBeVisible();
      await expect(min(user, server, '0')).toBeVisible();
    }

    await user.lane('S3', 'restart').click();
    await user.playUntil(store(user, 'S3', 'a: x'));
    // Done values travel on Paxos messages, so it takes another request to spread them.
    await user.send('Append', 'a+=y ok');
    await user.playUntil(min(user, 'S1', '[12]'));
    await expect(user.cell(/^S1, instance [01], forgotten/).first()).toBeVisible();
    for (const server of SERVERS) await user.playUntil(store(user, server, 'a: xy'));
  });
});

test('a hole is made and filled by clicks on the log, presented and reloaded', {
  tag: '@fast',
}, async ({ page }) => {
  // A simulated clock would hide from the page that it was reloaded.
  const user = new Visitor(page, 'mouse');
  await page.goto('./#view=sandbox');
  await user.button('Put').click();
  await user.button('Go to end').click();
  await user.cell(/^S2, instance 2,/).click();
  await expect(page.getByRole('textbox', { name: 'Instance' })).toHaveValue('2');
  await user.button('Propose').click();
  await user.button('Go to end').click();
  await user.cell(/^S2, instance 1, .*hole/).click();
  await user.button('Fill with a no-op').click();
  await user.button('Go to end').click();
  await expect(user.button('Next phase')).toBeDisabled();
  const event = await user.position.inputValue();

  await user.button('Present').click();
  await expect(user.button('Exit')).toBeVisible();
  await user.sessionKept();
  await page.reload();
  await expect(user.button('Exit')).toBeVisible();
  await expect(user.position).toHaveValue(event);
  for (const server of SERVERS) {
    await expect(user.cell(new RegExp(`^${server}, instance 1, decided: no-op`))).toBeVisible();
    await expect(user.cell(new RegExp(`^${server}, instance 2, decided: pear`))).toBeVisible();
  }
});

test('the main job can be done from the sidebar', { tag: '@ci' }, async ({ page }) => {
  const user = await openSandbox(page);
  const sidebar = page.getByRole('complementary', { name: 'Controls' });
  const control = (name) => sidebar.getByRole('button', { name, exact: true });

  await control('Put').click();
  await user.playUntil(user.request('a=x ok'));
  await user.playUntil(user.button('Play'));
  await expect(page.locator('.timeline-bracket')).toHaveText([/Phase 1/, /Phase 2/, 'Learn']);
  await expect(user.panel('Log')).toContainText('Done: applied up to here');
  await user.pointAtArrow(/^reply C1\.1/);
  await page.mouse.down();
  await page.mouse.up();
  await playUntilCaption(user, says.appliedOnce({ value: 'a=x' }));

  await control('Crash server S3').click();
  await user.send('Put', 'a=y ok');
  await expect(store(user, 'S3', 'a: x')).toBeVisible();
  const sum = (name) => user.panel('Log').getByRole('img', { name });
  // The caption is not about Min, so the sum shows only on pointing.
  await min(user, 'S2', '0').hover();
  await user.playUntil(sum(/last heard Done .*none for .*S3, so Min stays 0/));
  await control('Restart server S3').click();
  await user.playUntil(store(user, 'S3', 'a: y'));
  await user.send('Put', 'a=z ok');
  await user.playUntil(sum(/so Min = lowest \+ 1 = 2/));
  await user.playUntil(user.cell(/^S1, instance 1, forgotten/));

  await control('Make a hole').click();
  await user.playUntil(user.cell(/^S2, instance 2, decided: no-op/));
  await user.button('Details').click();
  await user.playUntil(user.panel('Inspector'));
  await expect(control('Make a hole')).toHaveCount(0);
  await expect(control('Restart server S1')).toBeVisible();
  await user.button('Details').click();
  await expect(control('Make a hole')).toHaveAttribute('aria-current', 'true');
});

test('the README’s first minute works as written', { tag: '@ci' }, async ({ page }) => {
  const user = await openSandbox(page);
  const keepSending = page.getByRole('switch', { name: 'Keep sending' });
  const readMin = async () => {
    const label = await min(user, 'S1', '\\d+').getAttribute('aria-label');
    return Number(/Min (\d+)/.exec(label)[1]);
  };

  await test.step('1. Send a request', () => user.send('Put', 'a=x ok'));

  await test.step('2. Drop the reply', async () => {
    await user.pointAtArrow(/^reply C1\.1/);
    await page.mouse.down();
    await page.mouse.up();
    await playUntilCaption(user, says.appliedOnce({ value: 'a=x' }));
  });

  await test.step('3. Step back and forward', async () => {
    const outcome = user.narration.filter({ hasText: says.appliedOnce({ value: 'a=x' }) });
    await user.button('Previous phase').click();
    await expect(outcome).toBeHidden();
    await user.button('Next phase').click();
    await user.playUntil(outcome);
  });

  await test.step('4. Keep sending until an entry is forgotten', async () => {
    await keepSending.click();
    await user.playUntil(user.cell(/^S3, instance 0, forgotten/));
  });

  await test.step('5. Crash S3 by its name: Min stands still until it is restarted', async () => {
    await user.lane('S3').click();
    await user.playUntil(user.cell(/^S1, instance 5, decided/));
    const heldMin = await readMin();
    await user.playUntil(user.cell(/^S1, instance 7, decided/));
    expect(await readMin()).toBe(heldMin);
    await user.lane('S3', 'restart').click();
    await user.playUntil(user.cell(/^S1, instance 7, forgotten/));
  });

  await test.step('6. Go back to an instance', async () => {
    await keepSending.click();
    await page.getByRole('columnheader', { name: /^Instance 7\b/ }).click();
    await playUntilCaption(user, says.wasChosen({ place: 'instance 7' }));
  });

  await test.step('7. See the code that the acceptor ran', async () => {
    const inspector = user.panel('Inspector');
    const acceptor = inspector.getByRole('button', { name: 'Acceptor', exact: true });
    await user.button('Details').click();
    await user.playUntil(acceptor);
    await acceptor.click();
    const code = inspector.getByRole('list', { name: 'Pseudo-code of the acceptor' });
    await user.playUntil(code);
    await expect(code).toContainText('on accept(ballot, value)');
    await expect(code).toContainText(/if ballot ≥ promised:.*1\.S\d ≥ 1\.S\d\s*\? yes/);
    await expect(user.panel('State machines')).toContainText('instance 7');
  });

  await test.step('8. Make a hole', async () => {
    await user.button('Details').click();
    await user.button('Make a hole').click();
    await user.playUntil(user.cell(/^S2, instance 2, decided: no-op/));
  });

  await test.step('9. Present the run', async () => {
    await user.button('Present').click();
    await user.playUntil(user.button('Next'));
    await expect(user.lane('S1', 'restart')).toBeVisible();
  });

  await test.step('10. Solve the first puzzle', async () => {
    const puzzle = user.panel('Puzzle');
    await user.button('Exit').click();
    await page.getByRole('link', { name: 'Try to break it' }).click();
    await user.playUntil(puzzle.filter({ hasText: 'C1 sends its request twice' }));
    await page.clock.runFor(2000);
    await expect(puzzle).not.toContainText('Solved');
    await user.pointAtArrow(/^reply C1\.1/);
    await page.mouse.down();
    await page.mouse.up();
    await user.playUntil(puzzle.filter({ hasText: 'Solved with 1 drop' }));
    await expect(user.button('Next puzzle')).toBeVisible();
  });
});

test('a rival proposal, a hole and a crash are added to a finished Put', async ({ page }) => {
  const user = await openSandbox(page);
  await user.send('Put', 'a=x ok');

  const name = await user.button('S3 in the timeline: crash it').boundingBox();
  await page.mouse.click(name.x + name.width + 20, name.y + name.height / 2, { button: 'right' });
  await page.getByRole('menuitem', { name: 'Propose here…' }).click();
  await user.button('Propose').click();
  await playUntilCaption(user, /a=x lost instance 0 to pear.* instance 1/);
  await expect(user.pictureChoice('Messages')).toBeChecked();
  await user.pictureChoice('Ballots').click();
  await expect(page.getByLabel('accept 1.S3, own pear, ★ chosen')).toHaveCount(1);

  await user
    .cell(/^S1, instance \d, untouched/)
    .last()
    .click();
  await page.getByRole('textbox', { name: 'Instance' }).fill('3');
  await user.button('Propose').click();
  const hole = user.cell(/^S1, instance 2, .*hole/);
  await user.playUntil(hole);
  await hole.click();
  await user.button('Fill with a no-op').click();
  await user.playUntil(user.cell(/^S3, instance 2, decided: no-op/));

  await user.pictureChoice('Instances').click();
  await expect(page.getByLabel(/^Instance 2: no-op/)).toHaveCount(1);
  const mark = await page.locator('.column-mark[data-lane="2"]').first().boundingBox();
  await page.mouse.click(mark.x + mark.width + 6, mark.y + mark.height / 2);
  await user.playUntil(user.lane('S2', 'restart'));
  await user.button('Present').click();
  await expect(user.button('S2 in the timeline: restart it')).toBeVisible();
});
