import type { Page } from '@playwright/test';
import { asText, says } from '../../src/testing/captions.testkit.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';
import { Visitor } from '../support/visitor.ts';

const DEVICES = [
  { input: 'touch', viewport: { width: 390, height: 844 } },
  { input: 'keyboard', viewport: { width: 1280, height: 720 } },
] as const;

/** Fewer frames then have to be drawn. */
async function speedUp(page: Page): Promise<void> {
  await new Paxoscope(page).select('Speed', '0.1');
}

for (const { input, viewport } of DEVICES)
  test.describe(`by ${input} at ${viewport.width}x${viewport.height}`, () => {
    test.use({ viewport, hasTouch: input === 'touch' });

    test('a key survives a crash, and Min advances after the restart', async ({ page }) => {
      const user = new Visitor(page, input);
      await user.enterSandbox();
      await speedUp(page);
      await user.send('Put', 'a=x ok');
      await user.activateLane('S3');
      await user.send('Get', 'get a → x');
      expect(user.activations).toBeLessThanOrEqual(5);

      await expect(user.panel('Log')).toContainText('waits for S3');
      await expect(user.cell(/^S1, instance 0, decided/)).toBeVisible();
      await user.expectAccessible();

      await user.activateLane('S3', 'restart');
      await user.playUntil(user.cell(/^S3, instance 1, decided/));
      // Done values travel on Paxos messages, so it takes another request to spread them.
      await user.send('Append', 'a+=y ok');
      // A phone's log shows only the latest instances.
      await user.firstInstances();
      for (const server of ['S1', 'S2', 'S3'])
        await user.playUntil(user.cell(`${server}, instance 0, forgotten`));
    });

    test('a Paxos round fills a hole', async ({ page }) => {
      const user = new Visitor(page, input);
      await user.enterSandbox();
      await user.activate(user.button('Put'));
      await user.playUntil(user.onTimeline(/^prepare .*S1 to S2/));
      await user.activateLane('S1');
      expect(user.activations).toBeLessThanOrEqual(5);

      await user.playUntil(user.cell(/^S2, instance 0, .*hole/));
      await user.playUntil(user.cell(/^S2, instance 0, decided: no-op/));
      await user.playUntil(user.request('a=x ok'));
      await user.playUntil(user.button('Play'));
      await user.expectAccessible();
    });
  });

const PLAIN_PANELS = ['Timeline', 'Log', 'State machines', 'Key/value'];

async function openSandbox(page: Page, options = ''): Promise<Visitor> {
  const user = new Visitor(page, 'mouse');
  await page.clock.install();
  await page.goto(`./#view=sandbox${options}`);
  await expect(user.button('Put')).toBeVisible();
  await page.evaluate(() => document.fonts.ready);
  await user.stopClock();
  await speedUp(page);
  return user;
}

/** The boxes of the header, the toolbar, the caption's top and the playback controls. */
async function getFixedBoxes(scope: Paxoscope): Promise<unknown[]> {
  const { page } = scope;
  const buttons = [
    'Share',
    'Network',
    'Present',
    'Put',
    'Undo',
    'More',
    'Details',
    'Previous phase',
    'Next phase',
    'Step back',
    'Play',
    'Step',
    'Go to start',
    'Go to end',
  ];
  const controls = [
    page.getByRole('banner'),
    ...buttons.map((name) => scope.button(name)),
    ...['Servers', 'Protocol', 'Speed'].map((name) => page.getByRole('combobox', { name })),
    scope.position,
  ];
  return Promise.all(controls.map((control) => control.boundingBox()));
}

for (const [width, height, protocol] of [
  [1280, 720, 'pmmc'],
  [1920, 1080, 'multi'],
  [390, 844, 'multi'],
] as const)
  test(`Details and More move no control: ${width}x${height}, ${protocol}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const scope = await openSandbox(page, `&protocol=${protocol}`);
    await scope.button(width === 390 ? 'Controls' : 'Hide the sidebar').click();
    const before = await getFixedBoxes(scope);
    await expect(scope.panel('Inspector')).toHaveCount(0);
    await scope.button('Details').click();
    await expect(scope.panel('Inspector')).toBeInViewport();
    expect(await getFixedBoxes(scope)).toEqual(before);
    const cluster = await scope.cluster.boundingBox();
    await expect(page.getByRole('button', { name: /^More$/ })).toHaveCount(1);
    await scope.button('More').click();
    await expect(page.getByRole('menuitem', { name: 'New run…' })).toBeVisible();
    expect(await getFixedBoxes(scope)).toEqual(before);
    expect(await scope.cluster.boundingBox()).toEqual(cluster);
  });

test('a stuck Put says why without moving anything, and the remedy finishes it', async ({
  page,
}) => {
  const user = await openSandbox(page);
  const getBoxes = async () => [await getFixedBoxes(user), await user.panel('Log').boundingBox()];
  const before = await getBoxes();
  await user.lane('S2').click();
  await user.playUntil(user.lane('S2', 'restart'));
  await user.lane('S3').click();
  await user.button('Put').click();
  await user.playUntil(
    user.narration.getByText(
      asText(says.noMajority({ up: 1, total: 3, verb: 'is', needed: 2 }), '.'),
    ),
  );
  await user.button('Pause').click();
  await user.playUntil(user.button('Play'));
  expect(await getBoxes()).toEqual(before);
  await user.expectAccessible();
  await user.button('Play').click();
  await user.button('Restart S2').click();
  await user.playUntil(user.request('a=x ok'));
  await expect(user.narration).not.toContainText(says.noMajority());
});

for (const details of ['closed', 'open'])
  test(`playback lingers on “chosen” with Details ${details}`, async ({ page }) => {
    const user = await openSandbox(page);
    await page.getByRole('combobox', { name: 'Speed' }).selectOption('0.01');
    await page.getByRole('combobox', { name: 'Protocol' }).selectOption('multi');
    const chosen = user.narration.getByText(says.nowChosen());
    if (details === 'open') await user.openDetails();
    await user.button('Put').click();
    await user.playUntil(chosen);
    // The replies take a second, and a new caption stays for longer.
    for (let frame = 0; frame < 12; frame++) await page.clock.fastForward(100);
    await expect(chosen).toBeVisible();
  });

test('the picture fills the window, down to the state machines', async ({ page }) => {
  const scope = await openSandbox(page);
  for (const [width, height] of [
    [1280, 720],
    [1920, 1080],
  ] as const) {
    await page.setViewportSize({ width, height });
    for (const name of PLAIN_PANELS) await expect(scope.panel(name)).toBeInViewport({ ratio: 1 });
    await expect(scope.cluster).toHaveCount(0);
    await expect(scope.pictureChoice('Cluster')).toHaveCount(1);
    for (const name of ['Network', 'More', 'See a bug'])
      await expect(scope.button(name)).toBeInViewport({ ratio: 1 });
    const last = await scope.panel('State machines').boundingBox();
    const footer = await page.getByRole('contentinfo').boundingBox();
    if (!last || !footer) throw new Error('not drawn');
    expect(width - last.x - last.width).toBeLessThan(20);
    expect(footer.y - last.y - last.height).toBeLessThan(20);
  }
});

test('on a laptop the machines become one line before the lanes get low', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  const user = await openSandbox(page);
  const states = user.panel('State machines').getByRole('listitem');
  for (const [servers, stateCount, laneGap] of [
    [3, 10, 65],
    [4, 10, 48],
    [5, 3, 48],
  ]) {
    await page.getByRole('combobox', { name: 'Servers' }).selectOption(String(servers));
    await user.send('Put', 'ok');
    const first = await user.lane('S1').boundingBox();
    const second = await user.lane('S2').boundingBox();
    expect(second.y - first.y).toBeGreaterThanOrEqual(laneGap);
    await expect(states).toHaveCount(stateCount);
    await expect(user.panel('State machines')).toBeInViewport({ ratio: 1 });
  }
});

test('the cluster takes the timeline’s place, and Start over can be undone', async ({ page }) => {
  const user = await openSandbox(page);
  await user.send('Put', 'a=x ok');
  await user.pictureChoice('Cluster').click();
  await user.playUntil(user.server('S3, up'));
  await expect(user.panel('Timeline')).toHaveCount(0);
  await expect(user.cell('S3, key/value store: a: x')).toBeInViewport({ ratio: 1 });
  await user.expectAccessible();

  await user.choose('Experiments', 'Start over');
  await user.playUntil(user.cell('S3, key/value store: empty'));
  await user.button('Undo').click();
  await user.playUntil(user.request('a=x ok'));
});

test('Details keeps what was typed, and has the scenarios and the clock', async ({ page }) => {
  const scope = await openSandbox(page);
  const key = page.getByRole('textbox', { name: 'Key' });
  await key.fill('typed');
  await scope.openDetails();
  await expect(page).toHaveURL(/#view=bench&details=inspector$/);
  await expect(key).toHaveValue('typed');
  await expect(page.getByRole('combobox', { name: 'Scenario' })).toBeVisible();
  await expect(scope.button('event 0, go to event')).toBeVisible();
});

test('the released options for panels still apply', async ({ page }) => {
  const scope = new Paxoscope(page);
  const shown = (): Promise<(string | null)[]> =>
    page
      .locator('[data-region]')
      .evaluateAll((all) => all.map((one) => one.getAttribute('data-region')));
  await scope.openPaused();
  for (const name of ['Timeline', 'Log', 'State machines', 'Inspector'])
    await expect(scope.panel(name)).toBeInViewport();
  await page.goto('./#paused&scenario=opening&regions=cluster;timeline,log');
  await expect.poll(shown).toEqual(['Cluster', 'Timeline', 'Log']);
  await page.goto('./#paused&scenario=opening&full=log');
  await expect.poll(shown).toEqual(['Log']);
  await expect(page.getByRole('combobox', { name: 'Scenario' })).toBeVisible();
});

test('a second client joins the run, and a branch is announced', async ({ page }) => {
  const user = await openSandbox(page);
  await user.send('Put', 'ok');
  const end = await user.position.inputValue();
  await user.button('C1 Requests and clients').click();
  await user.button('+ Client').click();
  const client = page.getByRole('combobox', { name: 'Client' });
  await user.playUntil(client);
  await page.keyboard.press('Escape');
  await expect(user.position).toHaveValue(end);
  await client.selectOption('C2');
  await user.send('Get', '→ x');
  await user.button('Requests and clients').click();
  const requests = page.getByRole('list', { name: 'Requests' }).getByRole('button');
  await expect(requests).toHaveText([/^C2: get a → x/, /^C1: a=x ok/]);
  await page.keyboard.press('Escape');

  await user.position.fill('2');
  await expect(user.position).toHaveValue('2');
  await user.lane('S2').click();
  await user.playUntil(page.getByRole('button', { name: /^Branches 2, / }));
  await user.expectAccessible();
});

test('a long value pushes nothing out of the window', async ({ page }) => {
  const user = await openSandbox(page);
  await page.getByRole('textbox', { name: 'Value' }).fill('9'.repeat(120));
  await user.send('Put', 'ok');
  await expect(user.request('ok').getByText('ok', { exact: true })).toBeInViewport({ ratio: 1 });
  for (const name of ['Details', 'Get', 'Go to end'])
    await expect(user.button(name)).toBeInViewport({ ratio: 1 });
});

test('the keys step and play after a click on a list or the slider', async ({ page }) => {
  const user = await openSandbox(page);
  await user.send('Put', 'ok');
  for (const name of ['Speed', 'Protocol', 'Servers']) {
    const list = page.getByRole('combobox', { name });
    const [value, position] = [await list.inputValue(), await user.position.inputValue()];
    await list.click();
    await page.keyboard.press('Escape');
    await page.keyboard.press('PageUp');
    await page.clock.fastForward(500);
    await expect(user.position).not.toHaveValue(position);
    await expect(list).toHaveValue(value);
  }
  await user.position.click({ position: { x: 20, y: 8 } });
  await page.keyboard.press('Space');
  await user.playUntil(user.button('Pause'));
});

test.describe('on a touch screen', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('the invitation says “Tap”, and the timeline and the log are in view', async ({ page }) => {
    const scope = await openSandbox(page);
    await scope.button('Put').tap();
    await scope.playUntil(page.getByText('Tap to drop it'));
    await scope.playUntil(scope.request('ok'));
    await scope.playUntil(scope.button('Play'));
    for (const shown of [scope.panel('Timeline'), scope.cell('S3, key/value store')])
      await expect(shown).toBeInViewport({ ratio: 1 });
  });
});

test('the slider shows how far a request has played', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.clock.install();
  await page.goto('./#view=sandbox');
  await expect(scope.lane('S1')).toBeVisible();
  await scope.stopClock();
  await scope.button('Put').click();
  await scope.playUntil(scope.cell(/^S1, instance 0, promised/));
  const end = await scope.position.getAttribute('max');
  expect(Number(await scope.position.inputValue())).toBeLessThan(Number(end) / 2);
  await scope.toEnd();
  await page.clock.resume();
  await expect(scope.position).toHaveValue(end);
});
