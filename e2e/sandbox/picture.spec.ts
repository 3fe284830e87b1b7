import { createSandboxScenario } from '../../src/engine/session/sandbox/newRun.ts';
import { describeMessage } from '../../src/protocols/registry/presenters.ts';
import { says } from '../../src/testing/captions.testkit.ts';
import { describeRun, digestOfLiveRun } from '../../src/testing/engine/liveRun.testkit.ts';
import { createTestSession } from '../../src/testing/engine/session/session.testkit.ts';
import { openSessionLink } from '../../src/web/services/url/sessionLink.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

// The joined timeline and log of the sandbox, and clicks on the past of a finished Put.

const PROTOCOLS = ['basic', 'multi', 'pmmc'];

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** The run is paused at its end, so that a click waits for Go to end. */
async function finishPut(page, protocol, servers = 3) {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await page.getByRole('combobox', { name: 'Protocol' }).selectOption(protocol);
  await page.getByRole('combobox', { name: 'Servers' }).selectOption(String(servers));
  await scope.button('Put').click();
  await scope.toEnd();
  await expect(scope.narration).toContainText(says.answered({ value: 'a=x' }));
  await scope.picture();
  return scope;
}

/** The page's run, replayed here from its link. */
async function readRun(scope) {
  await scope.button('Share').click();
  const field = scope.page.getByRole('textbox', { name: 'Link to this moment' });
  await expect(field).toHaveValue(/run=/);
  const link = new URLSearchParams(new URL(await field.inputValue()).hash.slice(1)).get('run');
  await scope.page.keyboard.press('Escape');
  const run = createTestSession(createSandboxScenario());
  expect(await openSessionLink(run.session, link, null)).toBeNull();
  return describeRun(run);
}

const pointerLabel = (page) => page.locator(':is(.timeline-pointer, .reason-card) .click-label');

const getArrows = (page) =>
  page.locator('.timeline-arrow[data-clickable] .timeline-line').evaluateAll((lines) =>
    lines.map((line) => ({
      id: Number(line.parentElement.dataset.arrow),
      points: [0.5, 0.65, 0.35, 0.8, 0.2, 0.9, 0.1, 1].map((share) => {
        const point = line.getPointAtLength(share * line.getTotalLength());
        const { x, y } = point.matrixTransform(line.getScreenCTM());
        return { x, y };
      }),
    })),
  );

/** An arrow that ends at a star stops short of its lane, so its line is extended. */
function getXAt(points, y) {
  const [middle] = points;
  const tip = points.at(-1);
  return tip.x + ((tip.x - middle.x) * (y - tip.y)) / (tip.y - middle.y);
}

/** Moves the mouse over the points until it shows what is wanted, and returns that point. */
async function pointAt(page, points, wanted) {
  for (const point of points) {
    await page.mouse.move(point.x, point.y);
    await page.evaluate(() => new Promise(requestAnimationFrame));
    if ((await wanted.count()) > 0) return point;
  }
  throw new Error(`the mouse does not reach ${wanted}`);
}

async function pointAtArrow(page, { id, points }) {
  await pointAt(page, points, page.locator(`[data-arrow="${id}"][data-pointed]`));
  await expect(pointerLabel(page)).toHaveText('drop it');
}

/** @param share of the lane's length. The mouse goes on from there until no arrow is close. */
async function pointAtLane(page, server, share) {
  const lanes = await page.locator('.timeline-lane').boundingBox();
  const name = await page.locator(`[data-lane="${server}"]`).boundingBox();
  const points = Array.from({ length: 30 }, (_, i) => ({
    x: lanes.x + share * lanes.width + 3 * i,
    y: name.y + name.height / 2,
  }));
  return pointAt(page, points, pointerLabel(page).filter({ hasText: `crash S${server} here` }));
}

/** Clicks where the mouse is, checks the run against a live one, and undoes it. Returns the fault. */
async function clickAndUndo(scope, before) {
  const arrows = await getArrows(scope.page);
  await scope.page.mouse.down();
  await scope.page.mouse.up();
  await scope.toEnd();
  const after = await readRun(scope);
  expect(after.actions).toHaveLength(before.actions.length + 1);
  expect(digestOfLiveRun(after)).toBe(after.digest);
  await scope.button('Undo').click();
  expect((await readRun(scope)).digest).toBe(before.digest);
  await scope.picture();
  expect(await getArrows(scope.page)).toEqual(arrows);
  return after.actions.find(({ event }) => event.type !== 'call');
}

for (const protocol of PROTOCOLS) {
  // The mouse must reach every target. `whatIf.test.ts` checks what each click does in every protocol.
  const clicksEverything = protocol === 'basic';

  for (const isSample of clicksEverything ? [false] : [true, false])
    test(`${isSample ? 'the reply' : 'every arrow'} of a finished Put can be dropped: ${protocol}`, {
      // `mainJob.spec.ts` drops the reply of basic Paxos in the fast tier.
      tag: isSample ? '@ci' : [],
    }, async ({ page }) => {
      test.slow();
      const scope = await finishPut(page, protocol);
      const before = await readRun(scope);
      const isReply = ({ id }) =>
        describeMessage(before.trace.messages[id - 1].message).category === 'reply';
      const arrows = await getArrows(page);
      expect(arrows.length).toBeGreaterThan(5);
      for (const arrow of isSample ? [arrows.find(isReply)] : arrows) {
        await pointAtArrow(page, arrow);
        const isClicked = isSample || clicksEverything || arrow === arrows[0];
        if (!isClicked) continue;
        const { event } = await clickAndUndo(scope, before);
        expect(event).toMatchObject({ type: 'drop', wire: arrow.id });
      }
    });

  for (const server of [1, 2, 3])
    test(`the lane of S${server} offers a crash at five points, and a click makes it there: ${protocol}`, async ({
      page,
    }) => {
      const scope = await finishPut(page, protocol);
      const before = await readRun(scope);
      const arrivals = (await getArrows(page)).flatMap(({ id, points }) => {
        const { to, endEventIndex } = before.trace.messages[id - 1];
        return to === server && endEventIndex ? { points, endEventIndex } : [];
      });
      for (const share of [0.1, 0.3, 0.5, 0.7, 0.85]) {
        const point = await pointAtLane(page, server, share);
        const isClicked = clicksEverything || share === 0.5;
        if (!isClicked) continue;
        const { at, event } = await clickAndUndo(scope, before);
        expect(event).toMatchObject({ type: 'crash', node: server });
        for (const { points, endEventIndex } of arrivals)
          expect(endEventIndex < at, 'what arrived before the crash').toBe(
            getXAt(points, point.y) < point.x,
          );
      }
    });
}

for (const protocol of PROTOCOLS) {
  for (const servers of [3, 5])
    test(`${servers} servers fit at 1280×720, in text of 14 px: ${protocol}`, async ({ page }) => {
      const scope = await finishPut(page, protocol, servers);
      for (const name of ['Timeline', 'Log', 'Key/value', 'State machines'])
        await expect(scope.panel(name)).toBeInViewport({ ratio: 0.99 });
      const parts = page.locator('.timeline-label, .log-heading, .state-row li:visible');
      for (const part of await parts.all()) await expect(part).toBeInViewport({ ratio: 0.99 });
      const sizes = await page
        .locator('.timeline-label, .log-heading')
        .evaluateAll((all) => all.map((one) => Number.parseFloat(getComputedStyle(one).fontSize)));
      expect(Math.min(...sizes)).toBeGreaterThanOrEqual(14);
      // Beside the sidebar, the picture keeps 72 em.
      const box = await page.locator('.timeline-with-log').evaluate((picture) => {
        const { paddingLeft, paddingRight } = getComputedStyle(picture);
        const padding = Number.parseFloat(paddingLeft) + Number.parseFloat(paddingRight);
        return { width: picture.clientWidth - padding };
      });
      expect(box.width).toBeCloseTo(1012, -1);
    });
}

test('a drag never acts, and the keyboard reaches an arrow and a moment', async ({ page }) => {
  const scope = await finishPut(page, 'basic');
  const { x, y } = await pointAtLane(page, 3, 0.5);
  await page.mouse.down();
  await page.mouse.move(x - 40, y, { steps: 4 });
  await page.mouse.up();
  expect((await readRun(scope)).actions).toHaveLength(1);

  await scope.onTimeline(/^prepare 1.S1, S1 to S2/).press('Enter');
  await scope.toEnd();
  await scope.onTimeline('S3 in the timeline').focus();
  await page.keyboard.press('ArrowUp');
  await expect(pointerLabel(page)).toContainText('crash S3 here');
  await page.keyboard.press('Enter');
  const { actions } = await readRun(scope);
  expect(actions.map(({ event }) => event.type)).toEqual(['call', 'drop', 'crash']);
});

test.describe('on a touch screen', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('the first tap shows the label, and the second acts', async ({ page }) => {
    const scope = new Paxoscope(page);
    await page.goto('./#view=sandbox');
    await scope.button('Put').tap();
    await scope.toEnd();
    await scope.panel('Timeline').scrollIntoViewIfNeeded();
    await scope.picture();
    const [{ points }] = await getArrows(page);
    for (const count of [1, 2]) {
      await page.touchscreen.tap(points[0].x, points[0].y);
      await expect(pointerLabel(page)).toHaveText(count === 1 ? ['drop it'] : []);
      await expect(page.locator('.run-marks [data-kind="fault"]')).toHaveCount(count - 1);
    }
  });
});
