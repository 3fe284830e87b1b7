import { findDrawnTexts, waitForLayout } from '../support/drawnTexts.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';
import { Visitor } from '../support/visitor.ts';

const SIX_REQUESTS = ['a=1', 'b=2', 'a+=x', 'c=3', 'get a', 'b=7'];
/** Half of its picture holds those six. */
const LOW_WIDE_WINDOW = { width: 1460, height: 650 };

async function send(scope: Paxoscope, request: string): Promise<void> {
  const [key, value] = request.replace('get ', '').split(/\+?=/);
  await scope.page.getByRole('textbox', { name: 'Key' }).fill(key);
  if (value) await scope.page.getByRole('textbox', { name: 'Value' }).fill(value);
  const write = request.includes('+') ? 'Append' : 'Put';
  await scope.button(value ? write : 'Get').click();
}

/** What a row draws. The bar and the notch are read from where they end among the cells. */
function readRow({ page }: Paxoscope, server: number) {
  return page
    .locator('.log-server')
    .nth(server - 1)
    .evaluate((row) => {
      const cells = [...row.querySelectorAll<HTMLElement>('.log-cell')];
      const findCell = (mark: string, side: 'left' | 'right') => {
        const x = row.querySelector(mark)?.getBoundingClientRect().right;
        return Number(
          cells.find((cell) => Math.abs(cell.getBoundingClientRect()[side] - x) < 5)?.dataset.seq,
        );
      };
      const read = (selector: string) =>
        [...row.querySelectorAll(selector)].map((one) => one.textContent);
      return {
        forgotten: read('[data-state="forgotten"] .log-value'),
        applied: read('[data-state="applied"] .log-value'),
        waiting: read('[data-state="decided"] .log-value'),
        holes: read('[data-hole]').length,
        done: findCell('.log-bar', 'right'),
        min: findCell('.log-notch', 'left'),
        // Without the key that only a screen reader gets.
        store: read('[data-field="store"] b').map((text) => text.replace(/^\w+: /, '')),
      };
    });
}

test('the log grows, a crash holds Min, a no-op fills a hole, and a restart frees Min', {
  tag: '@ci',
}, async ({ page }) => {
  await page.setViewportSize(LOW_WIDE_WINDOW);
  const user = new Visitor(page, 'mouse');
  await user.enterSandbox();
  await user.select('Speed', '1');
  async function expectRow(server: number, expected: object): Promise<void> {
    await expect(async () => {
      await page.clock.fastForward(100);
      expect(await readRow(user, server)).toMatchObject(expected);
    }).toPass({ intervals: [0], timeout: 60_000 });
  }
  async function play(request: string): Promise<void> {
    await send(user, request);
    await user.playUntil(user.button('Play'));
  }
  const footer = page.locator('.log-footer');

  for (const request of SIX_REQUESTS) await play(request);
  await user.widenLog();
  const afterSix = { applied: ['b=7'], done: 5, min: 5, store: ['1x', '7', '3'] };
  for (const server of [1, 2, 3])
    await expectRow(server, { ...afterSix, forgotten: SIX_REQUESTS.slice(0, 5) });
  await expect(footer).toBeEmpty();
  await expect(page.locator('[data-holds-up]')).toHaveCount(0);
  await expect(user.cell('S2, Min 5')).toHaveAttribute('aria-description', /^S2’s Min is 4 \+ 1/);

  await user.lane('S3').click();
  await play('c=8');
  await expectRow(1, { applied: ['b=7', 'c=8'], done: 6, min: 5, store: ['1x', '7', '8'] });
  await expectRow(3, afterSix);
  // The note is there although the caption is about the request, and pointing adds the red label.
  await expect(footer).toContainText('waits for S3');
  await user.cell('S1, Min 5').hover();
  await expect(page.locator('[data-holds-up]')).toContainText(/Done 5,.*but S1 last heard 4/);
  await expect(page.locator('[data-holds-up] .log-bar')).toHaveCount(1);

  await user.cell(/^S1, instance 7/).click();
  await page.getByRole('dialog').getByRole('textbox', { name: 'Instance' }).fill('8');
  await user.button('Propose').click();
  await expectRow(1, { holes: 1, waiting: ['pear'], done: 6 });
  await user.playUntil(user.button('Play'));
  await user.cell(/^S1, instance 7/).click();
  await user.button('Fill with a no-op').click();
  await expectRow(1, {
    applied: ['b=7', 'c=8', 'no-op', 'pear'],
    done: 8,
    min: 5,
    store: ['1x', '7', '8'],
  });

  await user.lane('S3', 'restart').click();
  await expectRow(3, { done: 8 });
  await play('a=9');
  for (const server of [1, 2, 3])
    await expectRow(server, { applied: ['a=9'], done: 9, min: 9, store: ['9', '7', '8'] });
  await expect(page.locator('[data-holds-up]')).toHaveCount(0);
});

test.describe('at rest', () => {
  test.use({ viewport: LOW_WIDE_WINDOW, contextOptions: { reducedMotion: 'reduce' } });

  async function sendAll(scope: Paxoscope, requests: readonly string[]): Promise<void> {
    for (const request of requests) {
      await send(scope, request);
      await scope.toEnd();
    }
  }

  async function expectLegible({ page }: Paxoscope): Promise<void> {
    await waitForLayout(page);
    const texts = await findDrawnTexts(page, '.log');
    expect(texts.filter(({ problem }) => problem)).toEqual([]);
  }

  for (const protocol of ['basic', 'multi', 'pmmc'])
    test(`each window shows as many of six requests as fit in ${protocol}`, async ({ page }) => {
      const scope = new Paxoscope(page);
      await page.goto(`./#view=sandbox&protocol=${protocol}`);
      await sendAll(scope, SIX_REQUESTS);
      await scope.widenLog();
      const values = page.locator('.log-cell[data-server="2"] .log-value');
      for (const [width, height, count] of [
        // PMMC forgets nothing here, so none of its columns is narrow.
        // In Multi-Paxos, the label "First kept" takes a column after the last slot.
        [1366, 650, { basic: 5, multi: 4, pmmc: 3 }[protocol]],
        [1460, 650, protocol === 'multi' ? 5 : 6],
        [1920, 1080, { basic: 6, multi: 5, pmmc: 3 }[protocol]],
        [1024, 768, protocol === 'pmmc' ? 2 : 3],
        // On a phone, the store is under the cells. PMMC's other slots are chips.
        [390, 664, protocol === 'pmmc' ? 1 : 3],
      ]) {
        await page.setViewportSize({ width, height });
        await expect(async () => {
          await expectLegible(scope);
          expect(await values.count(), `at ${width} px`).toBeGreaterThanOrEqual(count);
        }).toPass({ timeout: 20_000 });
      }
    });

  test('the window of a larger screen shows no less of the log', async ({ page }) => {
    const scope = new Paxoscope(page);
    await page.goto('./#view=sandbox');
    await sendAll(scope, [...SIX_REQUESTS, 'a=8', 'a=9']);
    const counts = [];
    for (const [width, height] of [
      [1280, 650],
      [1440, 760],
      [1536, 730],
      [1920, 970],
      [2560, 1300],
    ]) {
      await page.setViewportSize({ width, height });
      await waitForLayout(page);
      counts.push(await page.locator('.log-cell[data-server="2"]').count());
    }
    expect(counts).toEqual(counts.toSorted((a, b) => a - b));
  });

  test('with Details open, a long log leaves the round its labels', async ({ page }) => {
    const scope = new Paxoscope(page);
    await page.goto('./#view=sandbox');
    await sendAll(scope, SIX_REQUESTS);
    await scope.button('Details').click();
    await expect(scope.panel('Inspector')).toBeVisible();
    await waitForLayout(page);
    const words = await page.locator('.timeline-label text').allTextContents();
    expect(words).toEqual(expect.arrayContaining(['prepare', 'promise', 'accept', 'accepted']));
  });

  test('a toast takes the place of the timeline’s key', async ({ page }) => {
    const scope = new Paxoscope(page);
    await page.clock.install();
    await page.goto('./#view=sandbox');
    await sendAll(scope, ['a=1']);
    await expect(page.locator('.timeline-axis')).toBeVisible();
    await scope.stopClock();
    await scope.lane('S3').click();
    await scope.playUntil(page.locator('.toast'));
    await expect(page.locator('.timeline-axis')).toBeHidden();
  });

  test('a toast stays off a log that has no room for a title', async ({ page }) => {
    const scope = new Paxoscope(page);
    await page.clock.install();
    await page.goto('./#view=sandbox');
    await scope.select('Servers', '9');
    await sendAll(scope, ['a=1']);
    await expect(page.locator('.log-title')).toHaveCount(0);
    await scope.stopClock();
    await scope.lane('S3').click();
    await scope.playUntil(page.locator('.toast'));
    const toast = await page.locator('.toast').last().boundingBox();
    expect(toast.x + toast.width).toBeLessThanOrEqual(
      (await scope.panel('Log').boundingBox()).x + 1,
    );
  });

  test('words are whole in the cells and in the store', async ({ page }) => {
    const scope = new Paxoscope(page);
    const requests = ['name=alice', 'city=paris', 'lang=go'];
    await page.goto('./#view=sandbox');
    await sendAll(scope, requests);
    await scope.widenLog();
    await expect(page.locator('.log-cell[data-server="1"] .log-value')).toHaveText(requests);
    expect((await readRow(scope, 1)).store).toEqual(['alice', 'paris', 'go']);
    await expectLegible(scope);
  });

  /** Opens a log of twelve entries, of which S3 has none, and returns the place of S1's fourth chip. */
  async function openLongLog(scope: Paxoscope) {
    await scope.page.goto('./#view=sandbox');
    await scope.lane('S3').press('Enter');
    await sendAll(
      scope,
      [...'abcdefghijkl'].map((value) => `a=${value}`),
    );
    await expectLegible(scope);
    const chip = await scope.page.locator('.log-strip[data-server="1"] > i').nth(3).boundingBox();
    return { x: chip.x + chip.width / 2, y: chip.y + chip.height / 2 };
  }

  const findSlotAt = ({ page }: Paxoscope, point: { x: number; y: number }) =>
    page.evaluate(
      ({ x, y }) => document.elementFromPoint(x, y).closest<HTMLElement>('.log-cell')?.dataset.seq,
      point,
    );

  test('a long log has chips, which say their entries and stay under the pointer when clicked', async ({
    page,
  }) => {
    const scope = new Paxoscope(page);
    const point = await openLongLog(scope);
    await expect(page.locator('.log')).toContainText('12 kept');
    await expect(page.locator('.log')).toContainText('12 missed');
    await page.mouse.move(point.x, point.y);
    await expect(page.locator('.reason-card')).toContainText('S1 knows that instance 3 holds a=d');
    await expect(page.locator('.log .click-label')).toHaveText('go there');
    await page.mouse.click(point.x, point.y);
    await expect(scope.cell(/^S1, instance 11,.*decided/)).toHaveCount(0);
    await expect(page.locator('.log-column[data-focus]')).toContainText('3');
    expect(await findSlotAt(scope, point)).toBe('3');
  });

  test('the arrow keys open each chip as a cell', async ({ page }) => {
    const scope = new Paxoscope(page);
    await openLongLog(scope);
    await scope.cell(/^S1, instance 11,/).focus();
    for (let slot = 10; slot >= 0; slot--) {
      await page.keyboard.press('ArrowLeft');
      await expect(scope.cell(new RegExp(`^S1, instance ${slot}, decided`))).toBeFocused();
    }
  });

  test('Earlier shows the whole log, and Newest returns to the cells', async ({ page }) => {
    const scope = new Paxoscope(page);
    await page.goto('./#view=sandbox');
    await sendAll(
      scope,
      [...'abcdefghijkl'].map((value) => `a=${value}`),
    );
    await expect(page.locator('.log-strip')).toHaveCount(0);
    await page.getByRole('button', { name: /earlier instances$/ }).press('Enter');
    await expect(
      scope.cell(/^S1, instances 0 to 10: 11 forgotten; 1 kept in the whole log$/),
    ).toBeVisible();
    await expect(scope.button('Newest')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page.locator('.log-strip')).toHaveCount(0);
  });

  test.describe('by touch', () => {
    test.use({ hasTouch: true });

    test('a tap opens a chip under the finger, and a second tap goes there', async ({ page }) => {
      const scope = new Paxoscope(page);
      const point = await openLongLog(scope);
      await page.touchscreen.tap(point.x, point.y);
      await expect(scope.cell(/^S1, instance 3, decided/)).toBeFocused();
      await expect(scope.cell(/^S1, instances? .*11/)).toHaveCount(1);
      expect(await findSlotAt(scope, point)).toBe('3');
      await scope.cell(/^S1, instance 3, decided/).tap();
      await expect(scope.cell(/^S1, instance 11,.*decided/)).toHaveCount(0);
      expect(await findSlotAt(scope, point)).toBe('3');
    });
  });
});

test('with two clients, the servers’ rows stay in place in the timeline’s three pictures', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  const user = new Paxoscope(page);
  await page.goto('#view=sandbox');
  await user.button('Race two proposers').click();
  await user.button('Go to end').click();
  const places = [];
  for (const name of ['Messages', 'Ballots', 'Instances']) {
    await page.getByRole('radio', { name }).check({ force: true });
    await waitForLayout(page);
    const tops = await page
      .locator('.log-server')
      .evaluateAll((rows) => rows.map((row) => row.getBoundingClientRect().top));
    places.push(tops.map(Math.round));
  }
  expect(places[0]).toHaveLength(3);
  expect(places).toEqual(Array(3).fill(places[0]));
});
