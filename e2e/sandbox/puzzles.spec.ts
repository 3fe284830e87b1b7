import type { Page } from '@playwright/test';
import { expectAccessible } from '../support/axe';
import { Paxoscope } from '../support/paxoscope';
import { expect, test } from '../support/test';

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

const drop = (kind: string, from: string, to: string) => async (page: Page) => {
  const name = `^${kind} \\S+, ${from} to ${to}, `;
  await click(page, new RegExp(`${name}.*received`), 'drop it');
  await expect(
    new Paxoscope(page).onTimeline(new RegExp(`${name}.*dropped`)).first(),
  ).toBeAttached();
};

/** Clicks the receiver's lane a little to the right of an arrow's tip. */
const crashAfter = (kind: string, from: string, to: string) => (page: Page) =>
  click(page, new RegExp(`^${kind} \\S+, ${from} to ${to}, `), `crash ${to} here`, 1, 30);

const SOLUTIONS = {
  'Make C1 ask twice': [drop('reply', 'S1', 'C1')],
  'Force a second ballot': [drop('prepare', 'S1', 'S2'), drop('promise', 'S3', 'S1')],
  'Chosen, but unknown': [drop('accepted', 'S2', 'S1'), drop('accepted', 'S3', 'S1')],
  'Log a no-op': [crashAfter('request', 'C1', 'S1')],
  'Log a request twice': [crashAfter('promise', 'S3', 'S1')],
  'Keep Min at 0': [
    (page: Page) => click(page, /^promise \S+, S3 to S1, /, 'crash S3 here', 0, -80),
  ],
  'Make S3 adopt': [drop('accept', 'S1', 'S2'), drop('accept', 'S1', 'S3')],
  'Make pear win': [
    drop('accept', 'S1', 'S2'),
    drop('accept', 'S1', 'S3'),
    drop('prepare', 'S3', 'S1'),
  ],
  'Append three times': [drop('reply', 'S1', 'C1'), drop('reply', 'S2', 'C1')],
  'Choose two values': [drop('decided', 'S1', 'S3')],
};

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
  await expect(bar).toContainText('Make C1 send its request a second time');
  await expect(scope.button('Put')).toHaveCount(0);
  await expect(scope.button('Undo')).toBeDisabled();
  await expectAccessible(page, ['dark']);

  await drop('accept', 'S1', 'S2')(page);
  await expect(bar).toContainText('Not solved');
  await expect(page.locator('.narration')).toContainText('still a majority');
  await scope.button('Hint').click();
  await expect(bar).toContainText('Hint: C1 sends its request again');
  await scope.button('Undo').click();
  await expect(bar).not.toContainText('Not solved');
  await expect(scope.button('Undo')).toBeDisabled();

  for (const [title, clicks] of Object.entries(SOLUTIONS)) {
    await expect(current).toContainText(title);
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
    await scope.button('Next puzzle').click();
  }

  await expect(current).toContainText('Break Paxos');
  await scope.button('Give up').click();
  await expect(bar).toContainText('It cannot be done');
  await expect(page.locator('.narration')).toContainText('S3 learned that before');
  await scope.button('Show why not').click();
  await expect(page.locator('.narration')).toContainText('S2 is in both');
  await scope.button('See the proof').click();
  await expect(
    page.getByRole('complementary', { name: 'Lesson' }).locator('[aria-current]'),
  ).toContainText('Why it is safe');
  await scope.button('Back to the puzzle').click();
  await expect(scope.button('3 drops')).toBeVisible();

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
  await expect(bar).toContainText('Make S1 start over');
  await scope.onTimeline(/^prepare 1.S1, S1 to S2/).press('Enter');
  await expect(scope.button('1 drop')).toBeVisible();

  await scope.button('Present').click();
  await expect(page.locator('.presentation > .puzzle-bar')).toContainText('Not solved');
  await expect(scope.button('Put')).toHaveCount(0);
  await drop('prepare', 'S1', 'S3')(page);
  await expect(bar).toContainText('Solved with 2 drops');
  await scope.button('Next puzzle').click();
  await expect(page.locator('.presentation > .puzzle-bar')).toContainText('yet make S1 start over');
});

test('on a phone, a fault that the picture has no room for is taken back from the score’s menu', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox&scenario=puzzles/ask-twice');
  await scope.choose('Puzzle 1', '4. Log a no-op');
  await expect(scope.panel('Puzzle')).toContainText('Get a no-op');
  await scope.button('Hint').click();
  await scope.button('Hint').click();
  await scope.button('Show a solution').click();
  await expect(scope.button('Next puzzle')).toBeInViewport({ ratio: 1 });
  await scope.choose('1 fault', 'Crash of S1');
  await expect(scope.button('Try again')).toBeDisabled();
});
