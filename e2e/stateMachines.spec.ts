import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';
import { axe } from './axe';
import { Paxoscope } from './paxoscope';
import { expect, test } from './test';

const PROTOCOLS = [
  ['basic Paxos', ['Proposer', 'Acceptor', 'Learner', 'Replica']],
  ['Multi-Paxos', ['Leader', 'Acceptor', 'Learner']],
  ['PMMC', ['Replica', 'Leader', 'Scout', 'Commander', 'Acceptor']],
] as const;

/** Opens the sandbox with the clock stopped, just after a Put was sent. Only Details has the whole panel. */
async function openWithPut(page: Page, protocol = 0, view = 'bench'): Promise<Paxoscope> {
  const scope = new Paxoscope(page);
  await page.clock.install();
  await page.goto('./#view=sandbox');
  if (view === 'bench') await scope.withControls(() => scope.openDetails());
  if (protocol > 0)
    await page.getByRole('combobox', { name: 'Protocol' }).selectOption({ index: protocol });
  await expect(scope.button('Put')).toBeVisible();
  await scope.stopClock();
  await scope.button('Put').click();
  await scope.button('Pause').click();
  await page.clock.resume();
  return scope;
}

const codeDialog = (page: Page): Locator =>
  page.getByRole('dialog', { name: 'Pseudo-code and statechart' });

const getBoxes = (elements: Locator): Promise<DOMRect[]> =>
  elements.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));

async function expectWhollyVisible(elements: Locator): Promise<void> {
  await expect(elements.first()).toBeVisible();
  for (const element of await elements.all()) await expect(element).toBeInViewport({ ratio: 0.99 });
}

async function expectAxeToFindNothing(page: Page, selector: string): Promise<void> {
  const { violations } = await axe(page).include(selector).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
}

test.use({ viewport: { width: 1280, height: 720 } });

for (const [index, [name, roles]] of PROTOCOLS.entries()) {
  test(`the machines of ${name} are wholly visible, and keep their places`, async ({ page }) => {
    const scope = await openWithPut(page, index);
    const panel = scope.panel('State machines');
    await expect(panel.getByRole('button')).toContainText([...roles]);
    const states = panel.getByRole('listitem');
    const places = await getBoxes(states);
    await scope.step(4);
    // The panel stays with one server, which does not act in every event.
    const transition = panel.locator('.state-row-transition').first();
    for (let i = 0; i < 20 && !(await transition.isVisible()); i++) await scope.step();
    await expect(transition).toBeVisible();
    await expectWhollyVisible(states);
    expect(await getBoxes(states)).toEqual(places);
  });

  test(`every chart of ${name} is unclipped, beside its pseudo-code, and its labels are apart`, async ({
    page,
  }) => {
    const scope = await openWithPut(page, index);
    await scope.panel('State machines').getByRole('button', { name: 'Code' }).click();
    const dialog = codeDialog(page);
    await expect(dialog.getByRole('tab')).toContainText([...roles]);
    for (const tab of await dialog.getByRole('tab').all()) {
      await tab.click();
      await expectWhollyVisible(dialog.getByRole('list', { name: /^Pseudo-code/ }));
      await expectWhollyVisible(dialog.getByRole('button', { name: 'Close' }));
      if (!(roles as readonly string[]).includes(await tab.innerText())) continue;
      await expectWhollyVisible(dialog.getByRole('group', { name: /^Statechart/ }));
      const boxes = await getBoxes(dialog.locator('.chart-label, .chart-node rect'));
      const collisions = boxes.filter((a, i) =>
        boxes
          .slice(i + 1)
          .some(
            (b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom,
          ),
      );
      expect(collisions).toEqual([]);
    }
  });
}

test('the keyboard opens a role’s chart, steps in it and lists another state', async ({ page }) => {
  test.slow();
  const scope = await openWithPut(page);
  await scope.step();
  await expect(scope.panel('State machines')).toContainText('propose / begin a round');
  await expectAxeToFindNothing(page, '[data-region="State machines"]');
  const acceptor = scope.panel('State machines').getByRole('button', { name: 'Acceptor' });
  await acceptor.press('Enter');
  const dialog = codeDialog(page);
  await expectWhollyVisible(dialog.getByRole('group', { name: /acceptor, now promised/ }));
  await expectAxeToFindNothing(page, 'dialog');
  await dialog.getByRole('button', { name: 'accepted' }).press('Enter');
  await expect(dialog.getByRole('list', { name: 'From accepted' })).toContainText('ballot ≥ n_p');
  await dialog.getByRole('button', { name: 'Step back' }).press('Enter');
  await expect(dialog.getByRole('group', { name: /acceptor, now untouched/ })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(acceptor).toBeFocused();
});

test('the Inspector keeps the chosen tab while stepping and when maximized', async ({ page }) => {
  const scope = await openWithPut(page);
  const inspector = scope.panel('Inspector');
  const tab = inspector.getByRole('tab', { name: 'Proposer' });
  await tab.click();
  await scope.step(2);
  await expect(inspector.getByRole('heading', { name: /^S[23]/ })).toBeVisible();
  await expect(tab).toHaveAttribute('aria-selected', 'true');
  await inspector.locator('.panel-size').click();
  await expect(scope.panel('Cluster')).toBeHidden();
  await expect(tab).toHaveAttribute('aria-selected', 'true');
  await inspector.getByRole('button', { name: 'Statechart' }).click();
  await expectWhollyVisible(codeDialog(page).getByRole('group', { name: /proposer, now idle/ }));
});

test('on a phone, the states and the chart fit the width, and Close stays in view', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const panel = (await openWithPut(page)).panel('State machines');
  await panel.scrollIntoViewIfNeeded();
  await expectWhollyVisible(panel.getByRole('listitem'));
  await panel.getByRole('button', { name: 'Proposer' }).click();
  const dialog = codeDialog(page);
  await expectWhollyVisible(dialog.getByRole('group', { name: /^Statechart/ }));
  await dialog.getByText('ignore late and duplicate replies').scrollIntoViewIfNeeded();
  await expectWhollyVisible(dialog.getByRole('button', { name: 'Close' }));
});

test('nine tabs fit a phone, and the arrow keys pick a server', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await page.getByRole('combobox', { name: 'Servers' }).selectOption('9');
  await scope.button('Details').click();
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.locator('.panel-list')).toBeVisible();
  const panel = scope.panel('State machines');
  await panel.scrollIntoViewIfNeeded();
  await expectWhollyVisible(panel.getByRole('tab'));
  await panel.getByRole('tab', { name: 'S1' }).press('ArrowLeft');
  await expect(panel.getByRole('tabpanel', { name: 'S9' })).toBeVisible();
  await panel.getByRole('checkbox', { name: 'Follow the proposer' }).check();
  await expect(panel.getByRole('tabpanel', { name: 'S1' })).toBeVisible();
});

test('without Details, the strip follows the server that acts until one is chosen', {
  tag: '@fast',
}, async ({ page }) => {
  const scope = await openWithPut(page, 0, 'sandbox');
  const strip = scope.panel('State machines');
  const current = strip.locator('[aria-current]');
  await scope.stepUntil(/^S2/);
  await expect(scope.button('Machines of S2')).toBeVisible();
  await scope.choose('Machines of S2', 'S1');
  await scope.step();
  await expect(current).toHaveText(['preparing', 'promised', 'unaware']);
  await expectAxeToFindNothing(page, '.machine-strip');
  await scope.choose('Machines of S1', 'Whichever server acts');
  await expect(current).toHaveText(['idle', 'promised', 'unaware']);
  await page.setViewportSize({ width: 1200, height: 720 });
  await strip.getByRole('button', { name: 'Acceptor' }).click();
  await expectWhollyVisible(codeDialog(page).getByRole('list', { name: /^Pseudo-code/ }));
});

const chart = (page: Page, name: string): Locator =>
  page.getByRole('group', { name: `Statechart of the ${name}` });

test('on a laptop, a role’s chart opens over the log and follows the run', async ({ page }) => {
  const scope = await openWithPut(page, 0, 'sandbox');
  await scope.step();
  await scope.button('Proposer').click();
  await expectWhollyVisible(chart(page, 'proposer, now preparing'));
  await expect(scope.cell(/^S1, instance 0/)).toBeHidden();
  await expectAxeToFindNothing(page, '.side-chart');
  await scope.toEnd();
  await expect(chart(page, 'proposer, now decided').locator('tspan[data-taken]')).toHaveText(
    'accepted',
  );
  await scope.button('Share').click();
  const download = page.waitForEvent('download');
  await scope.button('Log as SVG').click();
  expect(await readFile(await (await download).path(), 'utf8')).toContain('>Store<');
  await page.keyboard.press('Escape');
  await scope.button('Pseudo-code').click();
  await expect(codeDialog(page)).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(codeDialog(page)).toBeHidden();
  await scope.lane('S1').click();
  await expect(scope.panel('S1’s proposer')).toContainText('crashed');
  await page.mouse.move(2, 2);
  await page.keyboard.press('Escape');
  await expect(scope.panel('S1’s proposer')).toBeHidden();
  await expect(scope.cell(/^S1, instance 0/)).toBeVisible();
});

test('a tall window has all charts below the diagrams, until they are folded', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  const scope = await openWithPut(page, 2, 'sandbox');
  const charts = chart(page, '');
  await expect(charts).toHaveCount(5);
  await expectWhollyVisible(charts);
  const places = await getBoxes(charts);
  await scope.toEnd();
  await expect(charts.locator('.chart-edge[data-taken]')).not.toHaveCount(0);
  expect(await getBoxes(charts)).toEqual(places);
  await expectAxeToFindNothing(page, '.all-charts');
  await scope.button('Fold').click();
  await expect(charts).toHaveCount(0);
  await page.reload();
  await scope.button('Statecharts').click();
  await expectWhollyVisible(charts);
});

test('in PMMC the strip shows the roles that just acted', async ({ page }) => {
  const scope = await openWithPut(page, 2, 'sandbox');
  const strip = scope.panel('State machines');
  const acted = new Set<string>();
  while (!(await scope.narration.textContent()).includes('is answered')) {
    const before = await scope.position.inputValue();
    await scope.button('Next phase').click();
    await expect(scope.position).not.toHaveValue(before);
    await expect(strip.locator('.state-row')).toHaveCount(3);
    const names = await strip.locator('[data-moved] .state-row-name').allTextContents();
    for (const name of names) acted.add(name);
  }
  // The strip stays with the leader's server.
  expect([...acted]).toEqual(expect.arrayContaining(['Replica', 'Leader', 'Commander']));
});
