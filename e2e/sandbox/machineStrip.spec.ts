import { readFile } from 'node:fs/promises';
import type { Locator } from '@playwright/test';
import { ROLE_SUMMARIES } from '../../src/protocols/basic/inspector/roleSummaries.ts';
import { says } from '../../src/testing/captions.testkit.ts';
import { axe } from '../support/axe.ts';
import { openMachinesLesson } from '../support/machinesLesson.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const WINDOWS = [
  { width: 1366, height: 650 },
  { width: 1024, height: 768 },
  { width: 900, height: 700 },
  { width: 820, height: 1100 },
  { width: 390, height: 664 },
];

const ROLES = {
  basic: ['Proposer', 'Acceptor', 'Learner'],
  multi: ['Leader', 'Acceptor', 'Learner'],
  pmmc: ['Leader', 'Replica', 'Acceptor'],
};

/** The texts that are cut short, or that reach out of their role's row. */
const findClippedTexts = (strip: Locator): Promise<string[]> =>
  strip.locator('.state-row :is(span, li):visible').evaluateAll((all) =>
    all
      .filter((one) => {
        const row = one.closest('.state-row').getBoundingClientRect();
        const isCut = one.scrollWidth > one.clientWidth + 1;
        const isOutside = one.getBoundingClientRect().right > row.right + 1;
        return one.textContent && (isCut || isOutside);
      })
      .map((one) => one.textContent),
  );

/** Runs in the page, since no short run gives a role all of its reasons. */
function showReason(head: Element, reason: string): void {
  const shown = head.querySelector('.state-row-transition') ?? document.createElement('span');
  shown.className = 'state-row-transition';
  shown.textContent = reason;
  head.replaceChildren(shown);
}

for (const [protocol, roles] of Object.entries(ROLES))
  test(`Present shows the machines of ${protocol} in every window, and opens each chart`, async ({
    page,
  }) => {
    const scope = new Paxoscope(page);
    const strip = scope.panel('State machines');
    const caption = page.locator('.presentation-caption');
    await page.goto(`./#view=sandbox&protocol=${protocol}`);
    await scope.button('Present').click();
    await scope.button('Machines').click();
    await expect(strip.getByRole('button')).toHaveText(roles);

    for (const size of WINDOWS) {
      await page.setViewportSize(size);
      await scope.button('Put').click();
      await expect(caption).not.toContainText(says.replyReceived());
      const { height } = await strip.boundingBox();
      const reasons: string[] = [];
      while (!says.replyReceived().test(await caption.textContent())) {
        const before = await scope.position.inputValue();
        await scope.button('Next').click();
        await expect(scope.position).not.toHaveValue(before);
        await expect(strip).toBeInViewport({ ratio: 1 });
        expect(await findClippedTexts(strip), `at ${size.width}`).toEqual([]);
        expect((await strip.boundingBox()).height).toBeCloseTo(height, 1);
        reasons.push(...(await strip.locator('.state-row-transition:visible').allTextContents()));
      }
      expect(reasons.join()).toContain('a majority accepted');
      await expect(strip).toContainText(/promised \d\.S\d, accepted a=/);
    }

    for (const role of roles) {
      await scope.button(role).click();
      await expect(page.getByRole('group', { name: `Statechart of the ${role}` })).toBeInViewport();
      await expect(page.getByText('This is the XState machine')).toBeInViewport();
      await expect(page.getByRole('dialog')).toContainText(
        `src/protocols/${protocol}/${role.toLowerCase()}.ts`,
      );
      await page.keyboard.press('Escape');
      await expect(scope.button(role)).toBeFocused();
    }
    await scope.withControls(() => scope.button('Machines').click());
    await expect(strip).toBeHidden();
  });

test('Home has the machines above the fold, and downloads a chart on a click', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.setViewportSize(WINDOWS[0]);
  await page.clock.install();
  await page.goto('./');
  await expect(scope.panel('State machines')).toContainText('a majority promised');
  await scope.stopClock();
  await scope.button('Play').click();
  await scope.playUntil(scope.panel('State machines').getByText('a majority accepted'));
  await scope.button('Pause').click();
  await page.clock.resume();
  await expect(scope.panel('State machines')).toBeInViewport({ ratio: 1 });
  const download = page.waitForRequest(/RoleChart-.*\.js/);
  await scope.button('Acceptor').click();
  await download;
  await expect(page.getByRole('dialog', { name: /^S\d’s acceptor/ })).toContainText('XState');
  expect((await axe(page).analyze()).violations).toEqual([]);
});

test.describe('without a service worker', () => {
  test.use({ serviceWorkers: 'block' });

  test('Home says so if a chart cannot be downloaded', async ({ page, context }) => {
    await page.goto('./', { waitUntil: 'networkidle' });
    const learner = new Paxoscope(page).button('Learner');
    // On a slow machine, the network is also idle while the page is still starting.
    await expect(learner).toBeVisible();
    await context.setOffline(true);
    await learner.click();
    await expect(page.getByRole('alert')).toContainText('could not be downloaded');
  });
});

test('each slide shows what its server did, and the diagrams stay in place', async ({ page }) => {
  const scope = new Paxoscope(page);
  const strip = scope.panel('State machines');
  await openMachinesLesson(page);
  await expect(strip).toBeHidden();
  const diagrams = await page.locator('.slide-diagrams').boundingBox();
  for (const [server, ...reasons] of [
    ['S2', 'the highest ballot yet'],
    ['S1', 'a majority promised', 'it has no higher promise'],
    ['S1', 'a majority accepted', 'told of the decision'],
    ['S1', 'a majority accepted', 'told of the decision'],
  ]) {
    await scope.button('Next').click();
    await expect(strip).toContainText(`${server}’s state machines`);
    await expect(strip.locator('.state-row-transition')).toHaveText(reasons);
    expect(await page.locator('.slide-diagrams').boundingBox()).toEqual(diagrams);
  }

  await scope.button('Share').click();
  const download = page.waitForEvent('download');
  await page.getByRole('dialog').getByRole('button', { name: 'SVG' }).first().click();
  const image = await readFile(await (await download).path(), 'utf8');
  for (const text of ['Proposer', 'preparing', 'stroke-linecap="round"', 'told of the decision'])
    expect(image).toContain(text);
});

for (const { width, height, textSize } of [
  { width: 1280, height: 720, textSize: 18 },
  { width: 390, height: 664, textSize: 14 },
])
  test(`at ${width}×${height}, a slide's strip has ${textSize} px text and room for every reason`, async ({
    page,
  }) => {
    const scope = new Paxoscope(page);
    const strip = scope.panel('State machines');
    await openMachinesLesson(page);
    await page.setViewportSize({ width, height });
    for (let slide = 0; slide < 3; slide++) await scope.button('Next').click();
    await expect(strip).toContainText('told of the decision');
    const sizes = await strip
      .locator(':is(b, span, button, li):visible')
      .evaluateAll((all) => all.map((one) => Number.parseFloat(getComputedStyle(one).fontSize)));
    expect(Math.min(...sizes)).toBeGreaterThanOrEqual(textSize);

    for (const [role, { reasons, routineReasons }] of Object.entries(ROLE_SUMMARIES))
      for (const reason of Object.values({ ...reasons, ...routineReasons })) {
        await strip.locator(`[data-role="${role}"] .state-row-words`).evaluate(showReason, reason);
        expect(await findClippedTexts(strip)).toEqual([]);
      }
  });

test('the editor switches the machines of a slide on and off', async ({ page }) => {
  const scope = new Paxoscope(page);
  await openMachinesLesson(page);
  await scope.choose('Present', 'Edit these slides');
  await scope.choose('Draw', 'S1’s machines');
  await expect(scope.panel('State machines')).toContainText('it has a value to propose');
  await scope.choose('Draw', 'S1’s machines');
  await expect(scope.panel('State machines')).toBeHidden();
});

for (const [form, viewport, selector] of [
  ['row', { width: 1440, height: 900 }, '.state-row-words'],
  ['full charts', { width: 1920, height: 1080 }, '.live-chart-sentence'],
])
  test(`the reasons of the ${form} rest while Keep sending plays, and pausing restores them`, async ({
    page,
  }) => {
    const scope = new Paxoscope(page);
    await page.setViewportSize(viewport);
    await page.clock.install();
    await page.goto('./#view=sandbox');
    const machines = scope.panel('State machines');
    const reasons = machines.locator(selector).filter({ hasText: /\S/ });
    if (form === 'full charts') await scope.button('Proposer').click();
    await scope.button('Put').click();
    await expect(reasons.first()).toBeVisible();

    await scope.stopClock();
    await page.getByRole('switch', { name: 'Keep sending' }).click();
    for (let look = 0; look < 4; look++) {
      await page.clock.runFor(500);
      await expect(scope.button('Pause')).toBeVisible();
      await expect(reasons).toHaveCount(0);
    }
    const place = await machines.boundingBox();
    await scope.button('Pause').click();
    await page.clock.resume();
    await expect(reasons.first()).toBeVisible();
    expect(await machines.boundingBox()).toEqual(place);
  });
