import type { Locator, Page } from '@playwright/test';
import { launchOptions, recordedBrowser } from '../../scripts/browser/record.ts';
import { getExperiments } from '../../src/engine/session/experiments/experiments.ts';
import { PROTOCOL_NAMES } from '../../src/protocols/registry/protocols.ts';
import { anyOf, says } from '../../src/testing/captions.testkit.ts';
import { findDrawnTexts, waitForLayout } from '../support/drawnTexts.ts';
import { findLayoutProblems } from '../support/layoutProblems.ts';
import { listControlsUnderNotice } from '../support/notice.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

// The screens of a first visit, in the windows that visitors really have. The tour is in tour.spec.ts.

test.use({
  contextOptions: { reducedMotion: 'reduce' },
  // Playwright hides scrollbars, but on Windows they take room.
  launchOptions: { ...launchOptions(recordedBrowser()), ignoreDefaultArgs: ['--hide-scrollbars'] },
});

const WINDOWS = [
  { width: 1366, height: 650 },
  { width: 1536, height: 730 },
  { width: 1920, height: 950 },
  { width: 1024, height: 768 },
  { width: 820, height: 1100 },
  { width: 390, height: 664 },
];

const SMALLEST_WINDOWS = [
  { width: 360, height: 600 },
  { width: 750, height: 340 },
];

const PHASES = ['prepare', 'promise', 'accept', 'accepted', 'decided'];

/** Lists the texts that cannot be read even by scrolling. */
async function findDamagedTexts(page: Page, selector = 'body'): Promise<string[]> {
  await waitForLayout(page);
  const texts = await findDrawnTexts(page, selector);
  return texts
    .filter(({ problem }) => problem !== null && problem !== 'scrolled away')
    .map(({ text, problem }) => `${problem}: ${text}`);
}

async function readTexts(page: Page, selector: string): Promise<string[]> {
  const texts = await findDrawnTexts(page, selector);
  return texts.filter(({ problem }) => problem === null).map(({ text }) => text);
}

async function expectPhases(page: Page, phases = PHASES): Promise<void> {
  const words = (await readTexts(page, '.timeline-label')).flatMap((text) => text.split(' '));
  // The smallest windows have no room for the names of the replies.
  const isSmallest = SMALLEST_WINDOWS.some(({ width }) => width === page.viewportSize().width);
  const named = isSmallest ? phases.filter((one) => !/promise|accepted/.test(one)) : phases;
  expect.soft(words, 'the phases’ names').toEqual(expect.arrayContaining(named));
}

/** Each of the three servers must show its Done and this entry of its store, and its Min once something is forgotten. */
async function expectLogFields(page: Page, entry: string, hasForgotten = false): Promise<void> {
  const [key, value] = entry.split(': ');
  // On a phone, each store is a line under its row, which has the key beside the value.
  const hasLines = (await page.locator('.log-field[data-form="line"]').count()) > 0;
  if (!hasLines)
    expect.soft(await readTexts(page, '.log-head')).toEqual(expect.arrayContaining(['Store', key]));
  // Min is under each row, in a column of its own, or once above the log.
  const log = page.locator('.log');
  const min = log.getByText(/^Min \d/).or(log.locator('[data-field="min"] b').getByText(/^\d+$/));
  if (hasForgotten) await expect.soft(min.first()).toBeVisible();
  expect.soft(await readTexts(page, '[data-field="done"] b')).toHaveLength(3);
  await expect.soft(page.locator('.log-server .log-notch')).toHaveCount(hasForgotten ? 3 : 0);
  const values = await readTexts(page, '[data-field="store"] b');
  expect.soft(values.filter((text) => text === (hasLines ? entry : value))).toHaveLength(3);
}

async function getBoxes(locators: readonly Locator[]): Promise<unknown[]> {
  return Promise.all(locators.map((one) => one.boundingBox()));
}

async function put(scope: Paxoscope, key: string): Promise<void> {
  await scope.withControls(async () => {
    await scope.page.getByRole('textbox', { name: 'Key' }).fill(key);
    await scope.button('Put').click();
    await scope.button('Go to end').click();
  });
  await expect(scope.narration).toContainText(says.answered({ value: new RegExp(`${key}=.`) }));
}

/** Plays a request by `next` and drops its reply. Neither that nor its notice may move the screen. */
async function checkRequest(scope: Paxoscope, next: Locator, caption: Locator): Promise<void> {
  const { page } = scope;
  const steady = [next, scope.button('Put'), scope.panel('Timeline'), scope.panel('Log')];
  await waitForLayout(page);
  const boxes = await getBoxes(steady);
  async function playUntil(outcome: RegExp): Promise<void> {
    for (let sentence = ''; !outcome.test(sentence); sentence = await caption.textContent()) {
      const before = await caption.textContent();
      await next.click();
      await expect(caption).not.toHaveText(before);
      expect.soft(await findDamagedTexts(page), await caption.textContent()).toEqual([]);
      expect.soft(await getBoxes(steady)).toEqual(boxes);
    }
  }

  await scope.button('Put').click();
  await playUntil(says.answered());
  await expectPhases(page);
  await expectLogFields(page, 'a: x');

  await scope.onTimeline(/^reply/).press('Enter');
  await expect(scope.button('Undo this')).toBeInViewport({ ratio: 1 });
  expect(await getBoxes(steady)).toEqual(boxes);
  expect(await listControlsUnderNotice(page)).toEqual([]);
  const isLaptop = page.viewportSize().width >= 1280;
  if (isLaptop)
    for (const link of await page.getByRole('banner').locator('a:not(.skip-link)').all())
      await link.click({ trial: true });
  await playUntil(says.retried({ client: 'C1' }));
  await expectLogFields(page, 'a: x');

  await page.clock.fastForward(60_000);
  await expect(scope.button('Undo this')).toBeHidden();
  expect(await getBoxes(steady)).toEqual(boxes);
  expect(await findLayoutProblems(page)).toEqual([]);
}

/** Only the visitor's presses then move the run, and a notice stays until the test ends it. */
async function openSandbox(page: Page, options = ''): Promise<Paxoscope> {
  const scope = new Paxoscope(page);
  await page.clock.install();
  await page.goto(`./#view=sandbox${options}`);
  await expect(scope.button('Put')).toBeVisible();
  return scope;
}

const INTERFERENCES: Record<string, (scope: Paxoscope) => Promise<void>> = {
  'left alone': async () => {},
  'with a crash': (scope) =>
    scope
      .onTimeline(/: crash it$/)
      .last()
      .press('Enter'),
  async 'with a drop'(scope) {
    // The switch may have gone to a picture without arrows.
    await scope.pictureChoice('Messages').click();
    const arrows = scope.onTimeline(/S\d to S\d/);
    // A stop may only wait for a timer, and have no message yet.
    await expect(async () => {
      if ((await arrows.count()) === 0) await scope.button('Next phase').click();
      await arrows.first().press('Enter', { timeout: 5000 });
    }).toPass({ timeout: 60_000 });
  },
};

for (const viewport of [WINDOWS[0], WINDOWS.at(-1)])
  for (const protocol of PROTOCOL_NAMES)
    test(`every experiment ends whole: ${protocol}, ${viewport.width} px`, {
      tag: '@soak',
    }, async ({ page }) => {
      test.slow();
      await page.setViewportSize(viewport);
      const scope = await openSandbox(page, `&protocol=${protocol}`);
      for (const { title } of getExperiments(protocol))
        for (const [name, interfere] of Object.entries(INTERFERENCES)) {
          await scope.choose('Experiments', title);
          await scope.button('Next phase').click();
          await scope.button('Next phase').click();
          await interfere(scope);
          await scope.toEnd();
          const what = `${title}, ${name}`;
          expect.soft(await findDamagedTexts(page), what).toEqual([]);
          expect
            .soft(await page.locator('.app').innerText(), what)
            .not.toMatch(/script|Time advances/);
        }
    });

test('a bug’s run fits a laptop, and Start over brings the requests back', async ({ page }) => {
  await page.setViewportSize(WINDOWS[0]);
  const scope = await openSandbox(page);
  await scope.choose('Experiments', 'The proposer keeps its own value');
  await expect(scope.button('Put')).toBeHidden();
  await scope.toEnd();
  await expect(page.locator('.safety-status')).toContainText('Safety violated');
  await waitForLayout(page);
  const texts = await findDrawnTexts(page, '.sandbox');
  expect(texts.filter(({ problem }) => problem !== null)).toEqual([]);
  await scope.choose('Experiments', 'Start over');
  await put(scope, 'a');
  await expect(page.getByText('Bugs enabled')).toBeHidden();
});

for (const viewport of [...WINDOWS, ...SMALLEST_WINDOWS])
  test.describe(`${viewport.width}×${viewport.height}`, () => {
    test.use({ viewport });
    const isPhone = viewport.width < 540 || viewport.height < 420;

    test('Home starts in mid-round, and its messages can be dropped', async ({ page }) => {
      const scope = new Paxoscope(page);
      await page.clock.install();
      await page.goto('./');
      const accept = scope.onTimeline(/^accept 1\.S1, S1 to S3/);
      await expect(accept).toBeVisible();
      expect.soft(await findDamagedTexts(page, '.app-header, .hero')).toEqual([]);
      await expectPhases(page, ['prepare', 'promise', 'accept']);
      await expect(page.getByRole('list', { name: 'Chapters' })).toBeInViewport({ ratio: 1 });
      await expect(scope.panel('Timeline')).toBeInViewport({ ratio: 0.9 });
      if (isPhone) await scope.panel('State machines').scrollIntoViewIfNeeded();
      await expect(scope.panel('State machines')).toBeInViewport({ ratio: 1 });
      expect(await readTexts(page, '.machine-strip')).toContain(
        'S1 sends accepts: a majority promised',
      );

      await accept.click();
      await expect(scope.panel('Live cluster')).toContainText(says.stillMajority());
      if (isPhone) await scope.panel('Timeline').scrollIntoViewIfNeeded();
      await waitForLayout(page);
      await expectPhases(page);
      await scope.onTimeline(/^reply/).click();
      await expect(scope.panel('Live cluster')).toContainText(
        anyOf(says.retried({ client: 'C1' }), 'adopt'),
      );
      await expect(scope.onTimeline(/^reply .*S1 to C1, dropped/)).toBeAttached();
      expect.soft(await findDamagedTexts(page, '.hero')).toEqual([]);
      expect(await findLayoutProblems(page)).toEqual([]);

      // The search for layout problems has scrolled to the end of the page.
      await page.getByRole('heading', { level: 1 }).scrollIntoViewIfNeeded();
      await scope.stopClock();
      await scope.button('A server crashes').click();
      await scope.button('Pause').click();
      await page.clock.resume();
      if (isPhone) await scope.panel('State machines').scrollIntoViewIfNeeded();
      expect.soft(await findDamagedTexts(page, '.hero')).toEqual([]);
      await scope.panel('Log').scrollIntoViewIfNeeded();
      await expectLogFields(page, 'b: 2', true);
    });

    test('the sandbox shows a whole request, and holds still', async ({ page }) => {
      const scope = await openSandbox(page);
      await checkRequest(scope, scope.button('Next phase'), scope.narration);
      await scope.panel('State machines').scrollIntoViewIfNeeded();
      // Above a full chart, this is a sentence.
      const texts = await readTexts(page, '.machine-strip');
      expect(texts.join(' ')).toMatch(/S[12] promised 1\.S1, accepted a=x/);
    });

    test('Present shows a whole request, and holds still', async ({ page }) => {
      const scope = await openSandbox(page);
      if (isPhone) await scope.button('Controls').click();
      await scope.button('Present').click();
      await expect(scope.button('Next')).toBeVisible();
      await checkRequest(scope, scope.button('Next'), page.locator('.presentation-caption'));
      const controls = await page.locator('.presentation-controls').boundingBox();
      expect(controls.height).toBeLessThan(viewport.height / 4);
    });
  });

test.describe('an embed at 720×450', () => {
  test.use({ viewport: { width: 720, height: 450 } });

  for (const regions of ['', '&regions=cluster;timeline,log'])
    test(`the sandbox is whole, with its playback bar in one row${regions}`, async ({ page }) => {
      const scope = await openSandbox(page);
      await put(scope, 'a');
      await scope.button('Share').click();
      const link = new URL(await page.getByRole('textbox', { name: /link/i }).first().inputValue());
      await page.goto('about:blank');
      await page.goto(`${link}&embed${regions}`);
      await expect(scope.narration).toContainText(says.answered());
      // The panels are downloaded after the caption.
      await expect(scope.cell('S3, key/value store')).toBeVisible();
      expect.soft(await findDamagedTexts(page)).toEqual([]);
      await expectLogFields(page, 'a: x');
      const play = await scope.button('Play').boundingBox();
      const slider = await scope.position.boundingBox();
      expect(slider.y).toBeLessThan(play.y + play.height);
      expect(await findLayoutProblems(page)).toEqual([]);
    });
});

test('on a phone, the requests take one row, and their options are one press away', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const scope = await openSandbox(page);
  await scope.button('Controls').click();
  await put(scope, 'a');
  const key = await page.getByRole('textbox', { name: 'Key' }).boundingBox();
  expect((await scope.button('Get').boundingBox()).y).toBeLessThan(key.y + key.height);
  await scope.button('C1 Requests and clients').press('Enter');
  for (const name of ['C1 to S3', '+ Client', 'Send many requests…'])
    await expect(scope.button(name)).toBeInViewport({ ratio: 1 });
});

test('the empty sandbox asks for a request once, also with Details', async ({ page }) => {
  const scope = await openSandbox(page);
  const notes = page.getByText(/Nothing has been proposed|No requests yet/);
  await expect(scope.narration).toContainText(says.requestInvited());
  await expect(scope.cell('S3, key/value store')).toBeVisible();
  await expect(notes).toHaveCount(0);
  await scope.openDetails();
  await expect(notes).toHaveCount(0);
  await scope.button('C1 Requests and clients').click();
  await expect(notes).toHaveCount(1);
});

test('on a laptop, the header and the dock’s controls take one row each, with one black button', async ({
  page,
}) => {
  await page.setViewportSize(WINDOWS[0]);
  const scope = await openSandbox(page);
  await scope.stopClock();
  for (const width of [1366, 1280]) {
    await page.setViewportSize({ width, height: 650 });
    expect((await page.getByRole('banner').boundingBox()).height).toBeLessThan(50);
    expect((await page.getByRole('contentinfo').boundingBox()).height).toBeLessThan(84);
  }
  const black = page.locator(':is(main, footer) .button-primary');
  await expect(page.locator('.frame .button-primary')).toHaveAccessibleName('Put');
  await expect(black).toHaveAccessibleName('Send a first request');
  await scope.button('Put').click();
  await scope.playUntil(scope.button('Pause'));
  await expect(black).toHaveAccessibleName('Pause');
});

for (const protocol of PROTOCOL_NAMES)
  test(`a new run offers its experiments in the sidebar, or on the lanes until the first action: ${protocol}`, async ({
    page,
  }) => {
    const scope = await openSandbox(page, `&protocol=${protocol}`);
    for (const viewport of [{ width: 1280, height: 650 }, ...WINDOWS.slice(0, -1)]) {
      await page.setViewportSize(viewport);
      // The lanes and a low sidebar have room for three, and the menu has the others.
      const isLaptop = viewport.width >= 1280;
      const hasRoomForAll = isLaptop && viewport.height >= 720;
      // Only basic Paxos has a ninth entry, which is the first to move to the menu.
      const isListed = ({ id }) =>
        hasRoomForAll
          ? id !== 'duel' || viewport.height >= 900
          : ['race', 'hole', 'garbageCollection'].includes(id);
      for (const { title, summary } of getExperiments(protocol).filter(isListed)) {
        await expect(scope.button(title)).toBeInViewport({ ratio: 1 });
        await expect(scope.button(title)).toHaveAccessibleDescription(summary);
        if (isLaptop && viewport.height >= 768)
          await expect(page.getByText(summary)).toBeInViewport({ ratio: 1 });
      }
      expect.soft(await findDamagedTexts(page), `${viewport.width} px`).toEqual([]);
      expect.soft(await findLayoutProblems(page)).toEqual([]);
    }
    await scope.lane('S3').click();
    await expect(scope.button('Make a hole')).toBeHidden();
    await scope.choose('Experiments', 'Start over');
    await expect(scope.button('Make a hole')).toBeVisible();
  });

for (const viewport of [
  { width: 390, height: 664 },
  { width: 360, height: 600 },
  { width: 750, height: 340 },
  { width: 683, height: 325 },
])
  test(`at ${viewport.width}×${viewport.height} the picture gets half the screen, and the verdict is in sight`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    const scope = await openSandbox(page);
    await waitForLayout(page);
    const controls = page
      .locator('header, .sandbox-top, footer')
      .locator('a:not(.skip-link), button, select, input:not([type="radio"]), [role="radiogroup"]');
    expect(await controls.filter({ visible: true }).count()).toBeLessThanOrEqual(20);
    await put(scope, 'a');
    const picture = page.locator('.sandbox-picture');
    await expect(picture).toBeInViewport({ ratio: 1 });
    expect((await picture.boundingBox()).height).toBeGreaterThanOrEqual(viewport.height / 2);
    const first = await scope.lane('S1').boundingBox();
    const second = await scope.lane('S2').boundingBox();
    expect(second.y - first.y).toBeGreaterThanOrEqual(24);
    await expect(scope.lane('S3')).toBeInViewport({ ratio: 1 });
    expect.soft(await findDamagedTexts(page)).toEqual([]);
    expect.soft(await findLayoutProblems(page)).toEqual([]);

    await scope.choose('Experiments', 'The proposer keeps its own value');
    await expect(scope.button('Put')).toBeHidden();
    await scope.toEnd();
    await expect(page.locator('.safety-status')).toContainText('Safety violated');
    await expect(page.locator('.safety-status')).toBeInViewport({ ratio: 1 });
  });

test('the invitation stands beside a message until the first click, also after a reload', async ({
  page,
}) => {
  await page.setViewportSize(WINDOWS[0]);
  const scope = await openSandbox(page);
  const invitation = page.locator('button', { hasText: 'Click to drop it' });
  await expect(invitation).toHaveCount(0);
  await put(scope, 'a');
  const id = await invitation.getAttribute('data-beside');
  await invitation.click();
  const arrow = page.locator(`.timeline-arrow[data-message="${id}"]`);
  await expect(arrow).toHaveAttribute('data-status', 'dropped');
  await expect(invitation).toHaveCount(0);
  await page.reload();
  await put(scope, 'b');
  await expect(invitation).toHaveCount(0);
});

test('a lesson in the sandbox leaves the slider room in every window', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=stage&scenario=course/06-holes&slide=7');
  await scope.button('Open in sandbox').click();
  await expect(scope.button('Put')).toBeVisible();
  for (const [width, height] of [
    [1366, 650],
    [1200, 720],
    [700, 900],
    [750, 340],
    [390, 664],
  ]) {
    await page.setViewportSize({ width, height });
    await expect(scope.position).toBeInViewport({ ratio: 1 });
    expect((await scope.position.boundingBox()).width, `${width} px`).toBeGreaterThan(100);
  }
});

test('a run that was shared with Details open shows a phone the picture', async ({ page }) => {
  const scope = await openSandbox(page);
  await put(scope, 'a');
  await scope.button('Details').click();
  await scope.button('Share').click();
  const field = page.getByRole('textbox', { name: 'Link to this moment' });
  await expect(field).toHaveValue(/view=bench/);
  const link = await field.inputValue();
  await page.goto('about:blank');
  await page.setViewportSize(WINDOWS.at(-1));
  await page.goto(link);
  await expect(scope.cell('S3, key/value store: a: x')).toBeInViewport({ ratio: 1 });
  await expect(scope.panel('Timeline')).toBeInViewport({ ratio: 1 });
});

test('on a phone, the bar keeps three rows with an answer, a branch and two clients', async ({
  page,
}) => {
  await page.setViewportSize(WINDOWS.at(-1));
  const scope = await openSandbox(page);
  await scope.button('Controls').click();
  const bar = page.getByRole('toolbar', { name: 'Playback' });
  const box = await bar.boundingBox();
  expect(box.height).toBeLessThan(120);
  await scope.button('Get').click();
  await scope.toEnd();
  const answer = bar.getByText('no such key');
  await expect(answer).toBeInViewport({ ratio: 1 });
  expect(await answer.evaluate((one) => one.scrollHeight - one.clientHeight)).toBeLessThan(2);
  expect(await findDamagedTexts(page)).toEqual([]);
  await scope.onTimeline(/^reply/).press('Enter');
  await expect(page.getByRole('button', { name: /^Branches 2/ })).toBeVisible();
  expect(await bar.boundingBox()).toEqual(box);

  await scope.choose('Experiments', 'Race two proposers');
  await expect(scope.button('Controls')).toHaveAttribute('aria-expanded', 'false');
  await scope.button('Controls').click();
  await expect(page.getByRole('combobox', { name: 'Client' })).toBeVisible();
  expect(await bar.boundingBox()).toEqual(box);
  for (const name of ['Key', 'Value']) {
    const label = await bar.getByText(name, { exact: true }).boundingBox();
    const field = await page.getByRole('textbox', { name }).boundingBox();
    expect(field.x, name).toBeGreaterThanOrEqual(label.x + label.width);
  }
});

test('on a phone, the way back to a slide takes no height', async ({ page }) => {
  await page.setViewportSize(WINDOWS.at(-1));
  const scope = await openSandbox(page);
  const box = await scope.panel('Timeline').boundingBox();
  await page.getByRole('link', { name: 'Paxoscope' }).click();
  await page.getByRole('link', { name: 'Paxos in ten minutes', exact: true }).click();
  await expect(scope.button('Next')).toBeEnabled();
  await page.getByRole('link', { name: 'Sandbox', exact: true }).click();
  await expect.poll(() => scope.panel('Timeline').boundingBox()).toEqual(box);
  expect(await findLayoutProblems(page)).toEqual([]);
  const wayBack = scope.button('Back to slide 1');
  await scope.button('Controls').click();
  const toggle = await scope.button('Details').boundingBox();
  await scope.button('Details').click();
  await expect(scope.panel('Inspector')).toBeVisible();
  expect(await scope.button('Details').boundingBox()).toEqual(toggle);
  await wayBack.click();
  await expect(scope.button('Next')).toBeVisible();
});

for (const width of [1280, 390])
  test(`the keys of a store keep their order at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 844 });
    const scope = await openSandbox(page);
    await put(scope, 'a');
    for (const key of ['b', 'a']) {
      await put(scope, key);
      const entries = page.locator('[data-field="store"][data-server="1"] > b');
      await expect(entries).toHaveText([/^a: /, /^b: /]);
    }
  });

test('on a phone, a hole looks empty beside the decision that it blocks', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const scope = await openSandbox(page);
  await scope.choose('Experiments', 'Make a hole');
  const hole = page.locator('.log-cell[data-hole][data-state="promised"]').first();
  await expect(async () => {
    await scope.button('Next phase').click();
    expect(await hole.isVisible()).toBe(true);
  }).toPass({ intervals: [0] });
  await expect(scope.panel('Timeline')).toBeInViewport({ ratio: 1 });
  await expect(scope.cell(/^S2, instance 3, decided/)).toBeInViewport({ ratio: 1 });
  const fill = await page
    .locator('.picture-card')
    .evaluate((one) => getComputedStyle(one).backgroundColor);
  await expect(hole).toHaveCSS('background-color', fill);

  await scope.toEnd();
  await expect(scope.cell(/^S2, instance 2/)).toContainText('no-op');
  const chip = scope.cell(/^S2, instance 2/).locator('.log-value');
  expect(await chip.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
  expect(await findDamagedTexts(page, '.log')).toEqual([]);
});

test('the sweep finds text that is hidden, clipped, covered or overlapped', async ({ page }) => {
  const place = 'position: absolute; top: 0; left: 0';
  await page.setContent(`
    <p>whole</p>
    <p style="opacity: 0">transparent</p>
    <p style="clip-path: inset(50%)">for screen readers</p>
    <p style="overflow: hidden; width: 1em">long</p>
    <p style="overflow: scroll hidden; height: 1.4em">under a scrollbar</p>
    <p style="position: relative">behind<b style="${place}; width: 9em; height: 2em; background: red"></b></p>
    <p style="position: relative">one<b style="${place}">other</b></p>`);
  expect(await findDrawnTexts(page, 'body')).toEqual([
    { text: 'whole', problem: null },
    { text: 'long', problem: 'clipped' },
    { text: 'under a scrollbar', problem: 'clipped' },
    { text: 'behind', problem: 'covered' },
    { text: 'one', problem: 'overlapped' },
    { text: 'other', problem: 'overlapped' },
  ]);
  expect(await findDrawnTexts(page, 'b')).toEqual([{ text: 'other', problem: 'overlapped' }]);
});
