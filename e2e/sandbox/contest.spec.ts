import { readFileSync } from 'node:fs';
import { inOrder, says } from '../../src/testing/captions.testkit.ts';
import { axe } from '../support/axe.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

// The whiteboard's examples of competing ballots, built by clicks.

test.use({ contextOptions: { reducedMotion: 'reduce' }, actionTimeout: 20_000 });

/** Only the outcome of a contest says this. */
const S5_ADOPTS_X = says.hadToAdopt({ server: 'S5', wanted: 'Y', value: 'X' });
const OUTCOME = /is chosen (in \w+ \d+, )?in (ballot|both)|was chosen/;

/** Works in Present, where every action waits for Next. */
class Whiteboard extends Paxoscope {
  get caption() {
    return this.page.locator('.presentation-caption');
  }

  async begin(protocol, servers, clients = 1) {
    await this.page.goto(`./#view=sandbox&protocol=${protocol}`);
    await this.page.getByRole('combobox', { name: 'Servers' }).selectOption(String(servers));
    if (clients > 1) {
      await this.button('C1 Requests and clients').click();
      await this.button('+ Client').click();
      await this.page.keyboard.press('Escape');
    }
    await this.button('Present').click();
    await expect(this.caption).toBeVisible();
  }

  async change(act) {
    const getState = () => this.position.getAttribute('aria-valuetext');
    const before = await getState();
    await act();
    await expect.poll(getState).not.toBe(before);
  }

  async nextUntil(pattern) {
    for (let i = 0; i < 20 && !pattern.test(await this.caption.textContent()); i++)
      await this.change(() => this.page.keyboard.press('PageDown'));
    await expect(this.caption).toHaveText(pattern);
  }

  async submitProposal(value) {
    await this.page.getByRole('dialog').getByRole('textbox', { name: 'Value' }).fill(value);
    await this.change(() => this.button('Propose').click());
  }

  async propose(server, value) {
    await this.cell(new RegExp(`^${server}, instance 0`)).click();
    await this.submitProposal(value);
  }

  /** Points at a message's mark, or along its arrow until that, and not one that crosses it, is the target. */
  async point(name) {
    const arrow = this.onTimeline(new RegExp(`^${name}`)).last();
    if (await arrow.evaluate((element) => element.matches('.column-mark'))) {
      const { x, y, width, height } = await arrow.boundingBox();
      await this.page.mouse.move(x + width / 2, y + height / 2);
      await expect(arrow).toHaveAttribute('data-pointed');
      return [x + width / 2, y + height / 2];
    }
    const line = this.page.locator(
      `.timeline-arrow[data-arrow="${await arrow.getAttribute('data-arrow')}"]`,
    );
    for (const share of [0.9, 0.8, 0.7, 0.6, 0.5, 0.4, 0.3]) {
      const at = await line.locator('.timeline-hit').evaluate((hit, part) => {
        const { x, y } = hit
          .getPointAtLength(part * hit.getTotalLength())
          .matrixTransform(hit.getScreenCTM());
        return [x, y];
      }, share);
      await this.page.mouse.move(...at);
      if ((await line.getAttribute('data-pointed')) !== null) return at;
    }
    throw new Error(`${name} cannot be clicked`);
  }

  /** Also checks that no drop moves the next one's target. */
  async drop(message, ...receivers) {
    const targets = [];
    for (const receiver of receivers) targets.push(await this.point(`${message} to ${receiver}`));
    for (const [index, receiver] of receivers.entries()) {
      const at = await this.point(`${message} to ${receiver}`);
      const [x, y] = targets[index];
      expect(Math.hypot(at[0] - x, at[1] - y), `the move of ${receiver}’s target`).toBeLessThan(12);
      await this.change(() => this.page.mouse.click(...at));
    }
  }

  async onArrow(name, item) {
    await this.page.mouse.click(...(await this.point(name)), { button: 'right' });
    await this.change(() => this.page.getByRole('menuitem', { name: item }).click());
  }

  crash(server) {
    return this.change(() => this.button(`${server} in the timeline: crash it`).click());
  }

  /** Their accessible names, in the order in which they are drawn. */
  async expectColumns(...names) {
    const listNames = () =>
      this.page.locator('.column-body').evaluateAll((all) => all.map((one) => one.ariaLabel));
    await expect
      .poll(async () => (await listNames()).filter((name) => names.includes(name)))
      .toEqual(names);
  }

  async expectLabels(...patterns) {
    for (const hasText of patterns)
      await expect(this.page.locator('.timeline-label', { hasText }).first()).toBeInViewport({
        ratio: 0.99,
      });
  }
}

async function proposeX(page, servers) {
  const board = new Whiteboard(page);
  await board.begin('basic', servers);
  await board.pictureChoice('Ballots').click();
  await board.propose('S1', 'X');
  await board.nextUntil(/sends accept/);
  return board;
}

test('a second proposer finds a value that is already chosen', { tag: '@ci' }, async ({ page }) => {
  const board = await proposeX(page, 5);
  await board.drop('accept .*S1', 'S4', 'S5');
  await board.nextUntil(says.nowChosen({ value: 'X' }));
  await board.crash('S1');
  await board.propose('S5', 'Y');
  await board.nextUntil(inOrder(S5_ADOPTS_X, ' 1.S1'));
  await board.expectColumns(
    'accept 1.S1, own X, ★ chosen',
    'S1 crashed',
    'prepare 1.S5, wants Y, majority',
    'accept 1.S5, adopts X, ★ again',
  );
  expect((await axe(page).analyze()).violations).toEqual([]);

  await board.onArrow('prepare 1.S5, S5 to S2', 'Crash S2 just after it');
  await expect(board.button('S2 in the timeline: restart it')).toBeVisible();
  await board.expectColumns('S1 crashed', 'S2 crashed');
});

test('a mark drops its request or its reply, a cross takes that back, and the proposer’s own opens the menu', async ({
  page,
}) => {
  const board = await proposeX(page, 3);
  const label = page.locator(':is(.timeline-pointer, .reason-card) .click-label');
  await board.point('prepare .*S1 to S3');
  await expect(label).toHaveText('drop it');
  await board.drop('prepare .*S1', 'S3');
  const cross = await board.point('prepare .*S1 to S3.*dropped');
  await expect(label).toHaveText('let it arrive');
  await board.change(() => page.mouse.click(...cross));
  await expect(board.onTimeline(/dropped/)).toHaveCount(0);

  await board.nextUntil(/sends accept/);
  await board.onArrow('prepare .*S1 to S2', 'Drop its reply');
  await expect(board.onTimeline(/^prepare .*S1 to S2/)).toHaveAccessibleDescription(
    /the reply was lost/,
  );

  await board.onTimeline('S1 promised its own prepare 1.S1').click();
  await expect(page.getByRole('menuitem', { name: 'Crash S1 here' })).toBeVisible();
});

test('a second proposer sees a value that is not chosen', async ({ page }) => {
  const board = await proposeX(page, 5);
  await board.drop('accept .*S1', 'S2', 'S4', 'S5');
  await board.propose('S5', 'Y');
  await board.drop('prepare .*S5', 'S1', 'S2');
  await board.nextUntil(inOrder(S5_ADOPTS_X, ' 1.S5'));
  await board.expectColumns('accept 1.S1, own X, 2 of 5', 'accept 1.S5, adopts X, ★ chosen');
});

test('a second proposer does not see a value, whose accept then comes too late', async ({
  page,
}) => {
  const board = await proposeX(page, 5);
  await board.onArrow('accept .*S1 to S3', /^Hold/);
  await board.drop('accept .*S1', 'S4', 'S5');
  await board.propose('S5', 'Y');
  await board.drop('prepare .*S5', 'S1', 'S2');
  await board.nextUntil(says.acceptSent({ value: 'Y' }));
  await board.onArrow('accept .*S1 to S3', /^Release/);
  await board.nextUntil(/Y (is|was) chosen/);
  // S3 rejects X before it votes for Y, so that vote is late too.
  await board.expectColumns(
    'accept 1.S5, own Y, ★ chosen',
    'accept 1.S1, late X, 1.S5 is higher',
    'accept 1.S5, arrives Y',
  );
  await expect(page.locator('.column-delay')).toHaveCount(2);
});

test('two proposers duel', async ({ page }) => {
  const board = await proposeX(page, 3);
  await board.onArrow('accept .*S1 to S2', /^Hold/);
  await board.drop('accept .*S1', 'S3');
  await board.propose('S3', 'Y');
  await board.drop('prepare .*S3', 'S1');
  await board.nextUntil(says.acceptSent({ value: 'Y' }));
  await board.onArrow('accept .*S3 to S2', /^Hold/);
  await board.drop('accept .*S3', 'S1');
  await board.onArrow('accept .*S1 to S2', /^Release/);
  await board.nextUntil(/must propose/);
  await board.onArrow('accept 1.S3.*S3 to S2', /^Release/);
  await board.nextUntil(OUTCOME);
  await expect(page.getByRole('img', { name: /^accept .*★ chosen/ })).toHaveCount(1);
});

test('a lane’s menu starts a rival in the past', async ({ page }) => {
  const board = new Whiteboard(page);
  await board.begin('basic', 3);
  await board.propose('S1', 'X');
  await page.keyboard.press('End');
  const name = await board.button('S3 in the timeline: crash it').boundingBox();
  const [x] = await board.point('prepare .*S1 to S2');
  await page.mouse.click((name.x + name.width + x) / 2, name.y + name.height / 2, {
    button: 'right',
  });
  await page.getByRole('menuitem', { name: 'Propose here…' }).click();
  await board.submitProposal('Y');
  await board.nextUntil(OUTCOME);
  await expect(board.pictureChoice('Messages')).toBeChecked();
  await board.button('Show in Ballots').press('Enter');
  await expect(board.pictureChoice('Ballots')).toBeChecked();
  await expect(board.pictureChoice('Ballots')).toBeFocused();
  await expect(board.button('Show in Ballots')).toBeHidden();
  await board.expectColumns('prepare 1.S1, wants X, majority', 'prepare 1.S3, wants Y, majority');
});

test('a new leader fills one slot and adopts the next, and Ballots shows either', async ({
  page,
}) => {
  const board = new Whiteboard(page);
  await board.begin('multi', 3, 2);
  await board.pictureChoice('Ballots').click();
  await board.change(() => board.button('Put').click());
  await board.nextUntil(says.proposes({ value: 'a=x' }));
  await board.drop('accept .*S2', 'S1', 'S3');
  await page.getByRole('combobox', { name: 'Client' }).selectOption({ label: 'C2' });
  await board.change(() => board.button('Append').click());
  await board.nextUntil(/proposes a\+=y/);
  await board.drop('accept .*S2', 'S3');
  await board.nextUntil(says.nowChosen());
  await board.crash('S2');
  await board.nextUntil(/adopts a\+=y in slot 2 and fills slot 1 with a no-op/);
  await page.keyboard.press('End');
  await board.pictureChoice('Slots').click();
  await board.onTimeline(/^Slot 2: a\+=y/).press('Enter');
  await board.pictureChoice('Ballots').click();
  await board.expectColumns('accept 1.S2, new a+=y, ★ chosen', 'accept 2.S1, adopts a+=y, ★ again');
  await board.pictureChoice('Slots').click();
  await board.onTimeline(/^Slot 1: no-op/).press('Enter');
  await board.pictureChoice('Ballots').click();
  await board.expectColumns('accept 1.S2, new a=x, 1 of 3', 'accept 2.S1, no-op, ★ chosen');
});

test('an old leader’s late accept is rejected', async ({ page }) => {
  const board = new Whiteboard(page);
  await board.begin('multi', 3);
  await board.change(() => board.button('Put').click());
  await board.nextUntil(says.proposes({ value: 'a=x' }));
  await board.onArrow('accept .*S2 to S1', /^Hold/);
  await board.drop('accept .*S2', 'S3');
  await board.crash('S2');
  await board.nextUntil(says.elected());
  await board.onArrow('accept .*S2 to S1', /^Release/);
  await page.keyboard.press('End');
  await board.pictureChoice('Ballots').click();
  await board.expectColumns('accept 1.S2, late a=x, 2.S1 is higher');
});

for (const [width, height, pictureWidth] of [
  [1280, 720, 1020],
  [1024, 768, 976],
  [820, 1100, null],
])
  test(`at ${width}×${height}, a dropped reply leaves the phases, Done and the store in view`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    const board = new Whiteboard(page);
    await page.goto('./#view=sandbox');
    await board.button('Put').click();
    await board.button('Go to end').click();
    await board.drop('reply .*S1', 'C1');
    await board.button('Go to end').click();
    await expect(board.narration).toContainText(says.retried({ client: 'C1' }));
    await board.expectLabels(/prepare/, /promise/, /accept(?!ed)/, /accepted/);
    await expect(page.locator('.log-headings')).toContainText('Store');
    await expect(board.cell('S3, Done 0')).toBeInViewport();
    await expect(board.cell(/^S3, instance 2/)).toBeInViewport();
    if (pictureWidth)
      expect((await page.locator('.timeline-with-log > div').boundingBox()).width).toBe(
        pictureWidth,
      );
  });

test('an exported timeline has the marks and their key', async ({ page }) => {
  // In a narrower window, the eight columns have only short words.
  await page.setViewportSize({ width: 1920, height: 800 });
  const board = await proposeX(page, 3);
  await board.propose('S3', 'Y');
  await board.nextUntil(OUTCOME);
  await board.button('Exit').click();
  await board.button('Share').click();
  const download = page.waitForEvent('download');
  await page.getByRole('combobox', { name: 'What to draw' }).selectOption('Timeline');
  await board.button('Timeline as SVG').click();
  const svg = readFileSync(await (await download).path(), 'utf8');
  for (const text of [/promised/, /adopts/, /★ chosen/, /accepted/, OUTCOME])
    expect(svg).toMatch(text);
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true });

  test('dragging the timeline reaches the first marks of a long duel', async ({ page }) => {
    const board = await proposeX(page, 3);
    for (const [loser, rival, value] of [
      ['S1', 'S3', 'Y'],
      ['S3', 'S2', 'Z'],
    ]) {
      await board.drop(`accept .*${loser}`, ...['S1', 'S2', 'S3'].filter((one) => one !== loser));
      await board.propose(rival, value);
      await board.nextUntil(/sends accept|must propose|beats/);
    }
    await board.nextUntil(OUTCOME);
    await board.button('Exit').click();
    await page.setViewportSize({ width: 320, height: 664 });
    await expect(page.locator('.column-fold').first()).toBeVisible();

    const first = board.onTimeline('S1 promised its own prepare 1.S1');
    await expect(first).toBeHidden();
    const input = await page.context().newCDPSession(page);
    const y = (await page.locator('.timeline').boundingBox()).y + 60;
    await expect(async () => {
      for (const x of [80, 130, 180, 230]) {
        const type = x === 80 ? 'touchStart' : 'touchMove';
        await input.send('Input.dispatchTouchEvent', { type, touchPoints: [{ x, y }] });
      }
      await input.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
      expect(await first.isVisible()).toBe(true);
    }).toPass();
  });
});
