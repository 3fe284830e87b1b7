import type { Page } from '@playwright/test';
import { says } from '../../src/testing/captions.testkit.ts';
import { expectAccessible } from '../support/axe.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** A point of an arrow on the screen, from 0 at its sender to 1 at its tip. */
async function findPoint(page: Page, arrow: RegExp, share: number) {
  const id = await new Paxoscope(page).onTimeline(arrow).first().getAttribute('data-arrow');
  return page
    .locator(`.timeline-arrow[data-arrow="${id}"] .timeline-line`)
    .evaluate((line: SVGGeometryElement, along) => {
      const point = line.getPointAtLength(line.getTotalLength() * along);
      const { x, y } = point.matrixTransform(line.getScreenCTM() ?? undefined);
      return { x, y };
    }, share);
}

/** Points until the label says what a click would do, and then clicks. */
async function click(page: Page, arrow: RegExp, label: string, share = 0.8, offset = 0) {
  await expect(async () => {
    const { x, y } = await findPoint(page, arrow, share);
    // An arrow's line ends short of the lane, which takes clicks only nearby.
    const lanes = await page
      .locator('.timeline-lane-controls')
      .evaluateAll((names) =>
        names
          .map((name) => name.getBoundingClientRect())
          .map(({ top, height }) => top + height / 2),
      );
    const laneY = lanes.find((one) => Math.abs(one - y) < 20) ?? y;
    await page.mouse.move(x + offset, offset === 0 ? y : laneY);
    await expect(page.locator(':is(.timeline-pointer, .reason-card) .click-label')).toHaveText(
      label,
      { timeout: 1000 },
    );
  }).toPass({ timeout: 15_000 });
  await page.mouse.down();
  await page.mouse.up();
}

const drop =
  (kind: string, from: string, to: string, { id = '\\S+', slot = '' } = {}) =>
  async (page: Page) => {
    const name = `^${kind} ${id}, ${from} to ${to}, ${slot}`;
    await click(page, new RegExp(`${name}.*received`), 'drop it');
    await expect(
      new Paxoscope(page).onTimeline(new RegExp(`${name}.*dropped`)).first(),
    ).toBeAttached();
  };

/** Clicks the receiver's lane a little to the right of an arrow's tip. */
const crashAfter = (kind: string, from: string, to: string) => (page: Page) =>
  click(page, new RegExp(`^${kind} \\S+, ${from} to ${to}, `), `crash ${to} here`, 1, 30);

/** In the order of the series. Break Paxos has none. */
const SOLUTIONS = {
  'Make C1 ask twice': [drop('reply', 'S1', 'C1')],
  'Force a second ballot': [drop('prepare', 'S1', 'S2'), drop('promise', 'S3', 'S1')],
  'Chosen, but unknown': [drop('accepted', 'S2', 'S1'), drop('accepted', 'S3', 'S1')],
  'Make S3 adopt': [drop('accept', 'S1', 'S2'), drop('accept', 'S1', 'S3')],
  'Make pear win': [
    drop('accept', 'S1', 'S2'),
    drop('accept', 'S1', 'S3'),
    drop('prepare', 'S3', 'S1'),
  ],
  'Choose two values': [drop('decided', 'S1', 'S3')],
  'Break Paxos': null,
  'Log a no-op': [crashAfter('request', 'C1', 'S1')],
  'Log a request twice': [crashAfter('promise', 'S3', 'S1')],
  'Append three times': [drop('reply', 'S1', 'C1'), drop('reply', 'S2', 'C1')],
  'Read a stale value': [
    drop('decided', 'S1', 'S2'),
    drop('request', 'C1', 'S1', { id: 'C1\\.2' }),
  ],
  'Keep Min at 0': [
    (page: Page) => click(page, /^promise \S+, S3 to S1, /, 'crash S3 here', 0, -80),
  ],
  'Have two leaders': [drop('prepare', 'S2', 'S1'), drop('accept', 'S2', 'S1')],
  'Finish the old slot': [drop('heartbeat', 'S1', 'S2'), drop('heartbeat', 'S1', 'S3')],
  'Lose a command': [
    drop('accept', 'S1', 'S2', { slot: 'slot 1' }),
    drop('accept', 'S1', 'S3', { slot: 'slot 1' }),
    (page: Page) => click(page, /^accept \S+, S1 to S2, slot 2/, 'crash S1 here', 0, 30),
  ],
  'Use a forgotten vote': [
    drop('accept', 'S1', 'S3'),
    drop('accepted', 'S2', 'S1'),
    drop('prepare', 'S3', 'S1'),
  ],
};

async function giveUpOnPaxos(page: Page): Promise<void> {
  const scope = new Paxoscope(page);
  await scope.button('Give up').click();
  await expect(scope.panel('Puzzle')).toContainText('It cannot be done');
  await expect(page.locator('.narration')).toContainText('S3 learned that before');
  await scope.button('Show why not').click();
  await expect(page.locator('.narration')).toContainText('S2 is in both');
  await page.getByRole('link', { name: 'Lesson 3 proves it' }).click();
  await expect(
    page.getByRole('complementary', { name: 'Lesson' }).locator('[aria-current]'),
  ).toContainText('Why it is safe');
  await scope.button('Back to the puzzle').click();
  await expect(scope.button('3 drops')).toBeVisible();
}

test('the whole series is played with clicks, and the user’s own run is still there afterwards', async ({
  page,
}) => {
  test.slow();
  await page.setViewportSize({ width: 1366, height: 768 });
  const scope = new Paxoscope(page);
  const bar = scope.panel('Puzzle');
  const current = page.getByRole('list', { name: 'Puzzles' }).locator('[aria-current]');
  await page.goto('./#view=sandbox');
  await page.getByRole('textbox', { name: 'Value' }).fill('mine');
  await scope.button('Put').click();
  await scope.button('Go to end').click();
  await expect(scope.cell(/^S1, instance 0, .*mine/)).toBeVisible();

  await page.getByRole('link', { name: 'Try to break it' }).click();
  await expect(bar).toContainText('C1 sends its request twice');
  await expect(scope.button('Put')).toHaveCount(0);
  await expect(scope.button('Undo')).toBeDisabled();
  await expectAccessible(page, ['dark']);

  await drop('accept', 'S1', 'S2')(page);
  await expect(bar).toContainText('Not solved');
  await expect(bar).toContainText('Now: 1 request message was sent');
  await expect(page.locator('.narration')).toContainText(says.stillMajority());
  await scope.button('Hint').click();
  await expect(bar).toContainText('Hint: C1 sends its request again');
  await scope.button('Undo').click();
  await expect(bar).not.toContainText('Not solved');
  await expect(scope.button('Undo')).toBeDisabled();

  for (const [title, clicks] of Object.entries(SOLUTIONS)) {
    if (title !== 'Make C1 ask twice') await scope.button('Next puzzle').click();
    await expect(current).toContainText(title);
    if (!clicks) {
      await giveUpOnPaxos(page);
      continue;
    }
    const picture = await scope.panel('Timeline').boundingBox();
    for (const [index, perform] of clicks.entries()) {
      if (title === 'Make pear win' && index === 2) {
        await page.reload();
        await expect(scope.button('2 drops')).toBeVisible();
      }
      await perform(page);
    }
    await expect(bar, title).toContainText(/Solved with \d \w+, the fewest possible/);
    expect(await scope.panel('Timeline').boundingBox(), title).toMatchObject({
      y: picture?.y,
      height: picture?.height,
    });
    if (title === 'Log a no-op') await expectAccessible(page, ['dark']);
  }

  await expect(page.locator('.puzzle-sidebar [aria-description="Solved"]')).toHaveCount(16);
  await scope.button('Back to the sandbox').click();
  await expect(bar).toHaveCount(0);
  await expect(scope.cell(/^S1, instance 0, .*mine/)).toBeVisible();
});

test('Home leads to the first unsolved puzzle, which is played by keyboard and in Present', {
  tag: '@ci',
}, async ({ page }) => {
  const scope = new Paxoscope(page);
  const bar = scope.panel('Puzzle');
  await page.addInitScript(() => localStorage.setItem('paxoscope.puzzles', 'puzzles/ask-twice'));
  await page.goto('./#view=home');
  await page.getByRole('link', { name: 'Try to break it' }).click();
  await expect(bar).toContainText('Force a second ballot');
  await scope.onTimeline(/^prepare 1.S1, S1 to S2/).press('Enter');
  await expect(scope.button('1 drop')).toBeVisible();

  await scope.button('Present').click();
  await expect(page.locator('.presentation > .puzzle-bar')).toContainText('Not solved');
  await expect(scope.button('Put')).toHaveCount(0);
  await drop('prepare', 'S1', 'S3')(page);
  await expect(bar).toContainText('Solved with 2 drops');
  await scope.button('Next puzzle').click();
  await expect(page.locator('.presentation > .puzzle-bar')).toContainText('Chosen, but unknown');
});

test('on a phone, a fault that the picture has no room for is taken back from the score’s menu', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox&scenario=puzzles/ask-twice');
  await scope.choose('Puzzle 1', '8. Log a no-op');
  await expect(scope.panel('Puzzle')).toContainText('A no-op is chosen');
  await scope.button('Hint').click();
  await scope.button('Hint').click();
  await scope.button('Show a solution').click();
  await expect(scope.button('Next puzzle')).toBeInViewport({ ratio: 1 });
  await scope.choose('1 fault', 'Crash of S1');
  await expect(scope.button('Try again')).toBeDisabled();
});

test('Try again takes back each kind of fault', { tag: '@ci' }, async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox&scenario=puzzles/no-op');
  const crashAtEnd = () => scope.button('S1 in the timeline: crash it').click();
  for (const makeFault of [
    drop('accept', 'S1', 'S2'),
    crashAfter('request', 'C1', 'S1'),
    crashAtEnd,
  ]) {
    await makeFault(page);
    await expect(scope.button('1 fault')).toBeVisible();
    await scope.button('Try again').click();
    await expect(scope.button('1 fault')).toHaveCount(0);
    await expect(scope.button('S1 in the timeline: crash it')).toBeVisible();
  }
});

test('a double click on the last hint shows no solution, and a shown one earns no tick', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  const bar = scope.panel('Puzzle');
  await page.goto('./#view=sandbox&scenario=puzzles/ask-twice');
  await scope.button('Hint').dblclick();
  await expect(bar).toContainText('Hint: C1 sends');
  await scope.button('Show a solution').click();
  await expect(bar).toContainText('Solve it yourself to tick it');
  await expect(page.locator('.puzzle-sidebar [aria-description="Solved"]')).toHaveCount(0);
});

test.describe('with a finger', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  test('a tap anywhere on a lane offers its crash', async ({ page }) => {
    await page.goto('./#view=sandbox&scenario=puzzles/no-op');
    const first = await findPoint(page, /^prepare \S+, S1 to S2, /, 0);
    const last = await findPoint(page, /^decided \S+, S1 to S2, /, 0);
    for (const share of [0.1, 0.3, 0.5, 0.7, 0.9]) {
      await page.touchscreen.tap(first.x + share * (last.x - first.x), first.y);
      await expect(page.locator('.click-label:visible')).toHaveText('crash S1 here');
      await page.locator('.narration').tap();
    }
  });
});

test('pointing and the context menu offer only the puzzle’s moves', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('./#view=sandbox&scenario=puzzles/two-leaders');
  const prepare = /^prepare 1\.S2, S2 to S1/;
  await expect(async () => {
    const { x, y } = await findPoint(page, prepare, 0.5);
    await page.mouse.move(x, y);
    await expect(page.locator('.reason-card')).toContainText('drop it', { timeout: 1000 });
  }).toPass({ timeout: 15_000 });
  await expect(page.locator('.reason-card')).not.toContainText('hold');

  await page.mouse.down({ button: 'right' });
  await page.mouse.up({ button: 'right' });
  await expect(page.getByRole('menuitem')).toHaveText(['Drop it', 'Go to this moment']);
  await page.getByRole('menuitem', { name: 'Drop it' }).click();
  await expect(new Paxoscope(page).button('1 drop')).toBeVisible();
});
