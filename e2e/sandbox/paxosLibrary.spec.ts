import { says } from '../../src/testing/captions.testkit.ts';
import { expectAccessible } from '../support/axe.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { listen } from '../support/speech.ts';
import { expect, test } from '../support/test.ts';

const LIBRARY = 'Paxos library alone';
/** Opening the protocol menu and choosing the library. */
const CLICKS_TO_ENTER = 2;

async function openLibrary(page) {
  const scope = new Paxoscope(page);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#view=sandbox');
  await scope.select('Speed', 'Real time');
  await scope.select('Protocol', LIBRARY);
  const bar = scope.panel('Call the library');
  const caption = page.locator('.narration, .presentation-caption');
  const call = (name) => bar.getByRole('button', { name: new RegExp(`^${name}`) });

  /** Makes one click. A number is typed into Seq, which takes a click too. */
  async function click(step) {
    if (typeof step === 'number') await bar.getByRole('textbox', { name: 'Seq' }).fill(`${step}`);
    else if (/^(S\d|Start|Status|Done)$/.test(step)) await call(step).click();
    else
      await scope
        .button(step)
        .or(page.getByRole('switch', { name: step, exact: true }))
        .click();
    await expect(scope.button('Pause')).toBeHidden();
  }
  async function clickAll(steps) {
    for (const step of steps) await click(step);
  }
  return { scope, bar, caption, call, clickAll };
}

const CASES = {
  'instances are decided out of order': [
    [10, 'Start', 5, 'Start'],
    says.stillHoles({ slots: '0 to 4 and 6 to 9' }),
  ],
  'two servers start the same instance, and then a decided one': [
    ['Play after sending', 'Start', 'S2', 'Start', 'Play', 0, 'Start'],
    says.startIgnored(),
  ],
  'all call Done, and a Start below Min is ignored': [
    ['Start', 'Done', 'S2', 'Done', 'S3', 'Done', 'Start', 0, 'Start', 'Status'],
    says.statusReturns({ server: 'S3', seq: 0, fate: 'Forgotten' }),
  ],
  'S3 never calls Done': [
    ['Start', 'Done', 'S2', 'Done', 'Start'],
    says.doneNotCalled({ server: 'S3' }),
  ],
  'S3 is down for a decision': [
    ['Crash server S3', 'Start', 'Restart server S3', 'S3', 'Status'],
    says.statusReturns({ server: 'S3', seq: 0, fate: 'Pending' }),
  ],
};

for (const [title, [steps, point]] of Object.entries(CASES))
  test(`in at most 12 clicks, ${title}`, async ({ page }) => {
    const { caption, clickAll } = await openLibrary(page);
    await clickAll(steps);
    await expect(caption).toContainText(point);
    expect(CLICKS_TO_ENTER + steps.length).toBeLessThanOrEqual(12);
  });

test('the calls take the request’s place, and nothing below them moves', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  const place = await scope.button('Crash server S3').boundingBox();
  await scope.select('Protocol', LIBRARY);
  await expect(scope.panel('Call the library')).toContainText('Min 0 Max -1');
  expect(await scope.button('Crash server S3').boundingBox()).toEqual(place);
  await expectAccessible(page, ['dark']);
  await scope.select('Protocol', 'basic');
  await expect(scope.button('Put')).toBeVisible();
});

test('Status outlines its cell, also beyond the log and in Present', async ({ page }) => {
  const { scope, bar, caption, clickAll } = await openLibrary(page);
  await clickAll(['Start', 'S2', 9, 'Status']);
  const outlined = page.locator('.log-cell[data-lit="selection"]');
  await expect(outlined).toHaveAccessibleName(/^S2, instance 9,/);
  await scope.button('Present').click();
  await clickAll([0, 'Status']);
  await expect(caption).toContainText(
    says.statusReturns({ server: 'S2', seq: 0, fate: 'Decided' }),
  );
  await expect(outlined).toHaveAccessibleName(/^S2, instance 0,/);
  await expect(bar).toContainText('Min 0 Max 0');
});

test('a call that cannot be made says why, and keeps what was typed', async ({ page }) => {
  const { scope, bar, call, clickAll } = await openLibrary(page);
  const seq = bar.getByRole('textbox', { name: 'Seq' });
  await seq.fill('-1');
  await call('Status').click();
  await expect(bar.getByRole('alert')).toContainText('must be a whole number');
  await clickAll([4, 'Crash server S1', 'Start']);
  await expect(bar.getByRole('alert')).toHaveText('S1 is not running.');
  await expect(seq).toHaveValue('4');
  await expect(scope.position).toHaveValue('1');
  await clickAll(['Restart server S1']);
  await expect(bar.getByRole('alert')).toBeHidden();
});

/** Returns the texts of the controls and numbers in `selector` that are cut short or covered. */
const listObscured = (page, selector) =>
  page.locator(selector).evaluateAll((all) =>
    all
      .filter((one) => {
        const { left, right, top, bottom } = one.getBoundingClientRect();
        const isCovered = [left + 3, right - 3].some(
          (x) => !one.contains(document.elementFromPoint(x, (top + bottom) / 2)),
        );
        return isCovered || one.scrollWidth > one.clientWidth + 1;
      })
      .map((one) => one.textContent),
  );

const CONTROLS = '.call-bar button, .call-bounds > span, .keep-sending';

test('long numbers and a refusal leave every control of the sidebar readable', async ({ page }) => {
  const { bar, call, clickAll } = await openLibrary(page);
  await clickAll([1000, 'Start']);
  await expect(call('Status')).toHaveText('Status 1000');
  expect(await listObscured(page, `${CONTROLS}, [data-call] > span`)).toEqual([]);
  await clickAll([1_000_000_001, 'Start']);
  await expect(bar.getByRole('alert')).toContainText('1,000,000,000');
  expect(await listObscured(page, `${CONTROLS}, .server-buttons button`)).toEqual([]);
});

test('with five servers, the form runs into no other control', async ({ page }) => {
  const { scope, bar, clickAll } = await openLibrary(page);
  await scope.select('Servers', '5');
  await page.setViewportSize({ width: 1366, height: 768 });
  await clickAll(['Start', 'Details']);
  await expect.poll(() => listObscured(page, CONTROLS)).toEqual([]);
  await page.setViewportSize({ width: 1280, height: 720 });
  await scope.button('Present').click();
  await expect(scope.button('Exit')).toBeAttached();
  const max = await bar.getByText('Max 0').boundingBox();
  expect(max.x + max.width).toBeLessThan((await scope.button('Back').boundingBox()).x);
});

test('Status is announced each time', async ({ page }) => {
  const speech = await listen(page);
  const { clickAll } = await openLibrary(page);
  await clickAll(['Start']);
  for (let press = 0; press < 2; press++) {
    await speech.forget();
    await clickAll(['Status']);
    await expect
      .poll(speech.text)
      .toMatch(says.statusReturns({ server: 'S1', seq: 0, fate: 'Decided' }));
  }
});

test('at 400% zoom, an answer comes into view, and the form keeps its margin', async ({ page }) => {
  const { scope, bar, caption, call, clickAll } = await openLibrary(page);
  await page.setViewportSize({ width: 320, height: 256 });
  await clickAll(['Start']);
  for (const button of [call('Status'), call('Done')]) {
    await button.scrollIntoViewIfNeeded();
    await expect(caption).not.toBeInViewport();
    await button.click();
    await expect(caption).toBeInViewport();
  }
  for (const part of [call('Done'), bar.getByText('Max 0')]) {
    const { x, width } = await part.boundingBox();
    expect(x + width).toBeLessThanOrEqual(320 - 4);
  }
  await scope.button('Previous phase').click();
  await scope.button('Play').click();
  await expect(caption).toBeInViewport();
});

test('the calls work by keyboard', async ({ page }) => {
  const { bar, caption, call } = await openLibrary(page);
  await bar.getByRole('button', { name: 'S1' }).focus();
  for (const key of ['Tab', 'Enter', 'Tab', 'Tab', '3', 'Enter']) await page.keyboard.press(key);
  await expect(caption).toContainText(says.stillHoles());
  for (const key of ['Tab', 'Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(caption).toContainText(
    says.statusReturns({ server: 'S2', seq: 3, fate: 'Decided' }),
  );
  for (const key of ['Tab', 'Space']) await page.keyboard.press(key);
  await expect(caption).toContainText(says.doneCalled({ server: 'S2', seq: 3 }));
  await expect(call('Done')).toBeFocused();
});

test('Undo, Start over, a reload, a link and an embed keep the mode', async ({ page }) => {
  const { scope, bar, caption, call, clickAll } = await openLibrary(page);
  const protocol = page.getByRole('combobox', { name: 'Protocol' });
  const doneAtS2 = says.doneCalled({ server: 'S2', seq: 0 });
  await clickAll(['Start', 'S2', 'Done', 'S3']);
  await page.reload();
  await expect(caption).toContainText(doneAtS2);
  await expect(call('S3')).toHaveAttribute('aria-pressed', 'true');

  await scope.button('Make a hole').click();
  await expect(protocol).toHaveValue('basic');
  await scope.button('Start over').click();
  await expect(protocol).toHaveValue('library');
  await expect(caption).toContainText(says.libraryIntroduced());
  await scope.button('Undo').click();
  await expect(protocol).toHaveValue('basic');
  await scope.button('Undo').click();
  await expect(caption).toContainText(doneAtS2);

  await scope.button('Share').click();
  const link = page.getByRole('textbox', { name: 'Link to this moment' });
  await expect(link).toHaveValue(/run=/);
  const address = await link.inputValue();
  for (const options of ['', '&embed']) {
    await page.goto('about:blank');
    await page.goto(address + options);
    await expect(caption).toContainText(doneAtS2);
    await bar.getByRole('button', { name: 'Status 0' }).click();
    await expect(caption).toContainText(
      says.statusReturns({ server: 'S2', seq: 0, fate: 'Decided' }),
    );
  }
});

test('a phone has the fields, and a Min in each row', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const { caption, clickAll } = await openLibrary(page);
  await clickAll(['Start', 'Done', 'S2', 'Done', 'S3', 'Done', 1, 'Start']);
  await expect(caption).toContainText(says.everyDoneHeard({ server: 'S3' }));
  for (const name of ['S1, Min 0', 'S2, Min 0', 'S3, Min 1'])
    await expect(page.getByRole('gridcell', { name })).toBeInViewport();
});

for (const [place, hash] of [
  ['the figure of the lab’s layers', 'view=reference&part=layers'],
  ['the lesson on Done and Min', 'view=stage&scenario=course/08-garbage-collection&slide=999'],
])
  test(`${place} leads to the library`, async ({ page }) => {
    const scope = new Paxoscope(page);
    await page.goto(`./#${hash}`);
    await scope.button(LIBRARY).click();
    await expect(scope.panel('Call the library')).toBeVisible();
  });

test('Search shows Max in the log', async ({ page }) => {
  await openLibrary(page);
  await page.getByRole('button', { name: /^Search/ }).click();
  await page.getByRole('combobox', { name: /Search/ }).fill('max');
  await page.getByRole('option', { name: /Show Max in the log/ }).click();
  await expect(page.getByRole('columnheader', { name: /Max/ })).toBeVisible();
});
