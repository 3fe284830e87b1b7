import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';
import { says } from '../../src/testing/captions.testkit.ts';
import { axe } from '../support/axe.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

const PROTOCOLS = [
  ['basic', 'basic Paxos', ['Proposer', 'Acceptor', 'Learner', 'Replica']],
  ['multi', 'Multi-Paxos', ['Leader', 'Acceptor', 'Learner']],
  ['pmmc', 'PMMC', ['Replica', 'Leader', 'Scout', 'Commander', 'Acceptor']],
] as const;

/** Opens the sandbox with the clock stopped, just after a Put was sent. */
async function openWithPut(page: Page, protocol = 'basic', view = 'bench'): Promise<Paxoscope> {
  const scope = new Paxoscope(page);
  await page.clock.install();
  await page.goto('./#view=sandbox');
  if (view === 'bench') await scope.withControls(() => scope.openDetails());
  if (protocol !== 'basic')
    await page.getByRole('combobox', { name: 'Protocol' }).selectOption(protocol);
  await expect(scope.button('Put')).toBeVisible();
  await scope.stopClock();
  await scope.button('Put').click();
  await scope.button('Pause').click();
  await page.clock.resume();
  return scope;
}

/** The lines of one label touch, and a browser rounds their edges by up to this many px. */
const ROUNDING = 0.25;

const roleChoice = (page: Page): Locator => page.getByRole('combobox', { name: 'Inspected role' });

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

for (const [protocol, name, roles] of PROTOCOLS) {
  test(`every chart of ${name} is unclipped in the Inspector, and its labels are apart`, async ({
    page,
  }) => {
    const scope = await openWithPut(page, protocol);
    const inspector = scope.panel('Inspector');
    await roleChoice(page).selectOption('Acceptor');
    await scope.button('Statechart').click();
    for (const role of roles) {
      await roleChoice(page).selectOption(role);
      await expectWhollyVisible(chart(page, role));
      const boxes = await getBoxes(inspector.locator('.machine-label, .machine-state'));
      const collisions = boxes.filter((a, i) =>
        boxes
          .slice(i + 1)
          .some(
            (b) =>
              a.left < b.right &&
              b.left < a.right &&
              a.top + ROUNDING < b.bottom &&
              b.top + ROUNDING < a.bottom,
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
  await scope.panel('State machines').getByRole('button', { name: 'Acceptor' }).press('Enter');
  const inspector = scope.panel('Inspector');
  await expectWhollyVisible(chart(page, 'acceptor, now promised'));
  await expect(inspector).toContainText('untouched to promised, on prepare / promise');
  await expectAxeToFindNothing(page, '.sandbox-layout');
  await inspector.getByRole('button', { name: 'accepted' }).press('Enter');
  await expect(inspector.getByRole('list', { name: 'From accepted' })).toContainText(
    'ballot ≥ n_p',
  );
  await scope.button('Step back').press('Enter');
  await expect(chart(page, 'acceptor, now untouched')).toBeVisible();
});

test('the Inspector keeps the chosen role while stepping and when maximized', async ({ page }) => {
  const scope = await openWithPut(page);
  await roleChoice(page).selectOption('Proposer');
  await scope.step(2);
  await expect(scope.narration).toContainText(/^S[23]/);
  await expect(roleChoice(page)).toHaveValue('proposer');
  await scope.button('Statechart').click();
  await page.keyboard.press('f');
  await expect(scope.panel('Cluster')).toBeHidden();
  await expectWhollyVisible(chart(page, 'proposer, now preparing'));
});

test('on a phone, the states fit the width, and the chart opens in a dialog', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const scope = await openWithPut(page, 'basic', 'sandbox');
  const strip = scope.panel('State machines');
  await strip.scrollIntoViewIfNeeded();
  await expectWhollyVisible(strip.getByRole('listitem'));
  await strip.getByRole('button', { name: 'Proposer' }).click();
  await expectWhollyVisible(chart(page, 'proposer'));
  await expectWhollyVisible(page.getByRole('dialog').getByRole('button', { name: 'Close' }));
});

test('without Details, the strip follows the server that acts until one is chosen', {
  tag: '@ci',
}, async ({ page }) => {
  const scope = await openWithPut(page, 'basic', 'sandbox');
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
  await expectWhollyVisible(chart(page, 'acceptor, now promised'));
});

const chart = (page: Page, name: string): Locator =>
  page.getByRole('group', { name: `Statechart of the ${name}` });

test('on a laptop, a role’s chart opens in the row and follows the run', async ({ page }) => {
  const scope = await openWithPut(page, 'basic', 'sandbox');
  await scope.step();
  await scope.button('Proposer').click();
  await expectWhollyVisible(chart(page, 'proposer, now preparing'));
  await expect(scope.cell(/^S1, instance 0/)).toBeInViewport();
  await expectAxeToFindNothing(page, '.open-charts');
  await scope.toEnd();
  await expect(
    chart(page, 'proposer, now decided').locator('.machine-label[data-taken]'),
  ).toHaveText(['majority', 'accepted']);
  await scope.button('Share').click();
  const download = page.waitForEvent('download');
  await page.getByRole('combobox', { name: 'What to draw' }).selectOption('Log');
  await scope.button('Log as SVG').click();
  expect(await readFile(await (await download).path(), 'utf8')).toContain('>Store<');
  await page.keyboard.press('Escape');

  await scope.lane('S1').click();
  await expect(scope.panel('State machines')).toContainText('crashed');
  await page.mouse.move(2, 2);
  await page.keyboard.press('Escape');
  await expect(chart(page, 'proposer')).toBeHidden();
  await scope.button('Acceptor').click();
  await scope.button('Pseudo-code').click();
  await expect(page.getByRole('list', { name: 'Pseudo-code of the acceptor' })).toBeVisible();
});

test('a large window starts with the row, and opens all charts that fit', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  const scope = await openWithPut(page, 'basic', 'sandbox');
  const charts = chart(page, '');
  await expect(charts).toHaveCount(0);
  await scope.button('Acceptor').click();
  await expect(charts).toHaveCount(3);
  await expectWhollyVisible(charts);
  const places = await getBoxes(charts);
  await scope.toEnd();
  await expect(charts.locator('.machine-edge[data-taken]')).not.toHaveCount(0);
  expect(await getBoxes(charts)).toEqual(places);
  await expectAxeToFindNothing(page, '.open-charts');
  await scope.button('Fold').click();
  await expect(charts).toHaveCount(0);
});

test('the keyboard keeps its place when a chart opens and folds, and reaches its transitions', async ({
  page,
}) => {
  const scope = await openWithPut(page, 'basic', 'sandbox');
  await page.keyboard.press('Tab');
  await scope.button('Acceptor').press('Enter');
  await expect(chart(page, 'acceptor')).toBeVisible();
  await expect(scope.panel('State machines')).toContainText('XState');
  await expect(scope.button('Acceptor')).toBeFocused();
  await scope.button('Fold').press('Enter');
  await expect(scope.button('Acceptor')).toBeFocused();
  await page.keyboard.press('Enter');
  await scope.button('List the transitions').press('Enter');
  await expect(scope.panel('Inspector').getByRole('list', { name: /^From / })).toBeVisible();
  await expect(page.locator(':focus')).toHaveCount(1);
});

test('a chart that has no room in the row opens in the Inspector', async ({ page }) => {
  const scope = await openWithPut(page, 'basic', 'sandbox');
  await scope.select('Servers', '7');
  await scope.button('Acceptor').click();
  await expect(scope.panel('Inspector').locator(chart(page, 'acceptor'))).toBeVisible();
  await expect(scope.panel('Timeline')).toBeInViewport();
});

for (const [width, height] of [
  [1280, 720],
  [1440, 900],
  [1920, 1080],
  [2560, 1440],
])
  for (const [protocol, name] of PROTOCOLS)
    test(`at ${width}×${height}, Put and Play hold still for the charts of ${name}, and from 1440 for Details`, async ({
      page,
    }) => {
      await page.setViewportSize({ width, height });
      const scope = await openWithPut(page, protocol, 'sandbox');
      const getPlaces = () => getBoxes(scope.button('Put').or(scope.button('Play')));
      const places = await getPlaces();
      expect(places).toHaveLength(2);
      const roles = page.locator('.state-row-name');
      await roles.first().click();
      await expect(scope.button('Fold')).toBeVisible();
      for (const role of await roles.allTextContents()) {
        if (!(await chart(page, role).isVisible())) await scope.button(role).click();
        await expectWhollyVisible(chart(page, role));
        expect(await getPlaces(), role).toEqual(places);
      }
      if (width < 1440) return;
      await scope.openDetails();
      for (const tab of ['Inspector', 'Events', 'Requests', 'Safety', 'Bugs', 'Explore']) {
        await scope.tab(tab).click();
        await expect(scope.tab(tab)).toHaveAttribute('aria-selected', 'true');
        expect(await getPlaces(), tab).toEqual(places);
      }
    });

test('in PMMC the strip shows the roles that just acted', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const scope = await openWithPut(page, 'pmmc', 'sandbox');
  const strip = scope.panel('State machines');
  const acted = new Set<string>();
  while (!says.answered().test(await scope.narration.textContent())) {
    const before = await scope.position.inputValue();
    await scope.button('Next phase').click();
    await expect(scope.position).not.toHaveValue(before);
    await expect(strip.locator('.state-row')).toHaveCount(3);
    const names = await strip
      .locator('.state-row:has(.state-row-transition) .state-row-name')
      .allTextContents();
    for (const name of names) acted.add(name);
  }
  // The strip stays with the leader's server, where a commander that acts takes the replica's place.
  expect([...acted]).toEqual(expect.arrayContaining(['Leader', 'Commander', 'Acceptor']));
});

/** For each role, the state that is drawn above or beside the discs of S1, S2 and S3. */
const readDiscs = (strip: Locator): Promise<string[]> =>
  strip.locator('.state-row').evaluateAll(async (rows) => {
    await Promise.allSettled(
      rows.flatMap((row) => row.getAnimations({ subtree: true })).map(({ finished }) => finished),
    );
    return rows.map((row) =>
      [...row.querySelectorAll('.machine-disc')]
        .map((disc) => {
          const { x, y, width } = disc.getBoundingClientRect();
          const states = [...row.querySelectorAll('li')];
          return states.findLast((state) => {
            const { left, bottom } = state.getBoundingClientRect();
            return left < x + width && Math.abs(bottom - y) < 1.1 * width;
          }).textContent;
        })
        .join(' '),
    );
  });

test('the discs follow a race, and a click on one pins its server', async ({ page }) => {
  const scope = new Paxoscope(page);
  const strip = scope.panel('State machines');
  await page.goto('./#view=sandbox');
  await scope.button('Race two proposers').click();
  await expect(page.getByRole('combobox', { name: 'Client' })).toBeVisible();
  await scope.toEnd();
  await scope.button('Go to start').click();
  const seen: string[][] = [];
  while (seen.at(-1)?.[2] !== 'decided decided decided') {
    await scope.step();
    seen.push(await readDiscs(strip));
  }
  const proposers = seen.map(([proposer]) => proposer).join();
  expect(proposers).toMatch(
    /preparing idle preparing.*preempted idle accepting.*preempted idle decided/,
  );
  expect(seen.map(([, acceptor]) => acceptor)).toContain('promised promised promised');
  expect(seen.at(-1)[1]).toBe('accepted accepted accepted');

  await expect(strip.locator('[data-sliding="true"]')).toHaveCount(3);

  // S2 only learned the decision, so its disc among the proposers is pale.
  expect(seen.at(-1)[0]).toBe('decided decided decided');
  await expect(strip.getByRole('img', { name: 'S2: decided, did not propose' })).toBeVisible();
  await strip.getByRole('img', { name: 'S2: decided', exact: true }).click();
  await scope.button('Go to start').click();
  await expect(strip.locator('[data-sliding="true"]')).toHaveCount(0);
  await expect(strip.locator('[data-subject="true"]')).toHaveText(['S2', 'S2', 'S2']);
});
