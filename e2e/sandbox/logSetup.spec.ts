import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { asText, says } from '../../src/testing/captions.testkit.ts';
import { axe } from '../support/axe.ts';
import { LogSetup } from '../support/logSetup.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1280, height: 720 } });

const TAKEOVER_END = asText(
  'S3 adopted B in slot 2 from S2’s promise, and a ',
  says.noOpFilledHole({ place: 'slot 1' }),
  '.',
);

async function openSandbox(page: Page): Promise<LogSetup> {
  await page.goto('./#view=sandbox');
  return new LogSetup(page);
}

async function openTakeover(page: Page): Promise<Paxoscope> {
  const setup = await openSandbox(page);
  await setup.beginWithPreset('A takeover');
  return setup.scope;
}

for (const [preset, cells, ending] of [
  ['A takeover', 'S1, slot 1, accepted', TAKEOVER_END],
  [
    'Two holes',
    'S3, slot 4, decided',
    asText(
      'No-ops ',
      says.holesFilled({ slots: 'slots 2 and 3' }),
      ', ',
      says.couldBeApplied({ value: 'a+=2' }),
      '.',
    ),
  ],
])
  test(`four clicks play "${preset}" to its end`, async ({ page }) => {
    await page.clock.install();
    const { scope } = await openSandbox(page);
    for (const name of ['Set up a log…', preset, 'Begin here']) await scope.button(name).click();
    await expect(scope.narration).toContainText(asText(says.logIntroduced(), '.'));
    await expect(scope.cell(cells)).toBeVisible();
    await expect(scope.position).toHaveValue('0');
    await scope.stopClock();
    await scope.button('Play').click();
    await scope.playUntil(scope.narration.filter({ hasText: ending }));
  });

test('a log is typed, refused and mended by keyboard alone', async ({ page }) => {
  const setup = await openSandbox(page);
  const { keyboard } = page;
  await setup.scope.button('Set up a log…').press('Enter');
  await expect(setup.cell('S1, instance 0')).toBeFocused();
  for (const [text, key] of [
    ['A 1.s1', 'ArrowDown'],
    ['(A, 1.1)', 'ArrowRight'],
    ['put(a', 'Enter'],
  ]) {
    await keyboard.type(text);
    await keyboard.press(key);
  }
  await expect(setup.dialog.getByRole('alert')).toContainText('cannot be read');
  await expect(setup.cell('S2, instance 1')).toBeFocused();
  expect((await axe(page).analyze()).violations).toEqual([]);
  for (const key of ['Delete', 'ArrowLeft', 'ArrowDown', 'A', 'Tab', 'Space', 'Enter'])
    await keyboard.press(key);
  await expect(setup.dialog.getByRole('alert')).toContainText(
    'Paxoscope’s servers cannot reach it',
  );
  await setup.scope.button('Make this change').press('Enter');
  await keyboard.press('Enter');
  await expect(setup.scope.cell(/^S3, instance 0, (decided|applied)/)).toBeVisible();
});

test('pasted rows fill the grid, which Escape keeps and a reload of the run brings back', async ({
  page,
}) => {
  const setup = await openSandbox(page);
  await setup.open();
  await setup.paste('S1, instance 0', 'put(a, 1), ___, append(a, 2)\na=1\t\t-\n');
  await page.keyboard.press('Escape');
  await setup.open();
  await expect(setup.cell('S2, instance 0')).toHaveValue('a=1');
  await setup.begin();
  await page.reload();
  await setup.open();
  await expect(setup.cell('S1, instance 2')).toHaveValue('append(a, 2)');
});

test('an ambiguous paste changes nothing, and its text can be mended', async ({ page }) => {
  const setup = await openSandbox(page);
  await setup.open();
  await setup.cell('S1, instance 3').fill('old');
  await setup.paste('S1, instance 0', 'N1: red 3\nN2: red 3\nN3: blue 2');
  await expect(setup.dialog.getByRole('alert')).toContainText('“red 3” could be two slots');
  await expect(setup.cell('S1, instance 3')).toHaveValue('old');
  await expect(setup.cell('Pasted text')).toBeFocused();
  await expect(setup.cell('Pasted text')).toHaveValue(/^N1: red 3/);
  expect((await axe(page).analyze()).violations).toEqual([]);
  await setup.cell('Pasted text').fill('N1: red@3\nN2: red@3\nN3: blue@2');
  await setup.scope.button('Paste this text').click();
  await expect(setup.news).toContainText('N1 to N3 were read as S1 to S3.');
  await expect(setup.cell('S1, instance 3')).toHaveValue('');
  await setup.begin();
  await expect(page.getByText('uses the ballots 2.S3 and 3.S1 for your 2 and 3')).toBeVisible();
});

test('one server’s log is completed with one click', async ({ page }) => {
  const setup = await openSandbox(page);
  await setup.open();
  await setup.cell('S1, instance 0').fill('{1->red, 3->(blue, 2.1)}');
  await expect(setup.cell('S1, instance 2')).toHaveValue('(blue, 2.1)');
  await setup.dialog.getByRole('checkbox', { name: 'S1, instance 0, decided' }).check();
  await setup.scope.button('Begin here').click();
  await expect(setup.dialog.getByRole('alert')).toContainText('Empty rows count as servers');
  await setup.scope.button('Fill in empty rows').click();
  await expect(setup.cell('S2, instance 0')).toHaveValue('red');
  await setup.begin();
});

test('a screen reader is told of the rows, the instructions, a preset and a bad cell, each once', async ({
  page,
}) => {
  const setup = await openSandbox(page);
  await setup.open();
  const first = setup.cell('S1, instance 0');
  await expect(setup.dialog.getByRole('rowheader').first()).toHaveAccessibleName('S1');
  await expect(first).toHaveAccessibleDescription(/^Type a=1/);
  await page.keyboard.type('(');
  await page.keyboard.press('ArrowDown');
  await expect(setup.dialog.locator('[aria-live]')).toHaveText(
    /^S1, instance 0: This cannot be read.* S2, instance 0\.$/,
  );
  await page.keyboard.press('ArrowUp');
  await expect(first).toHaveAccessibleDescription(/^This cannot be read/);
  await page.keyboard.press('Enter');
  await expect(setup.dialog.getByRole('alert')).toContainText('This cannot be read');
  await expect(first).toHaveAccessibleDescription('');
  await setup.scope.button('A takeover').click();
  await expect(setup.news).toContainText('Multi-Paxos. S1 has crashed.');
});

test('at 400% zoom, the whole reason for a refusal scrolls into view', async ({ page }) => {
  const setup = await openSandbox(page);
  await setup.open();
  await page.setViewportSize({ width: 320, height: 256 });
  for (const [server, value] of [
    ['S1', 'a'],
    ['S2', 'b'],
  ]) {
    await setup.cell(`${server}, instance 0`).fill(value);
    await setup.dialog.getByRole('checkbox', { name: `${server}, instance 0, decided` }).check();
  }
  await page.keyboard.press('Enter');
  await expect(setup.dialog.getByRole('alert')).toBeInViewport({ ratio: 0.99 });
});

test('five servers and eight slots open with every slot as a cell', async ({ page }) => {
  const setup = await openSandbox(page);
  await setup.open();
  await setup.dialog.getByRole('combobox', { name: 'Servers' }).selectOption('5');
  const values = ['a=1', 'b+=2', 'get a', 'no-op', 'E', 'F', 'G', 'H'];
  for (const [i, value] of values.entries()) await setup.cell(`S5, instance ${i}`).fill(value);
  await setup.begin();
  for (const [i, value] of values.entries())
    await expect(setup.scope.cell(`S5, instance ${i}, accepted`)).toContainText(value);
});

test('Start over returns to the log, its notice leads to an empty run, and Undo comes back', async ({
  page,
}) => {
  const scope = await openTakeover(page);
  await scope.toEnd();
  await expect(scope.narration).toHaveText(TAKEOVER_END);
  await scope.button('Start over').click();
  await expect(scope.cell('S2, slot 2, accepted')).toBeVisible();
  await scope.button('Start with an empty log').click();
  await expect(scope.narration).toContainText('Press Put');
  await scope.button('Undo').click();
  await expect(scope.cell('S1, slot 1, accepted')).toBeVisible();
});

test('Branches says that the takeover keeps A if S1 promises', async ({ page }) => {
  const scope = await openTakeover(page);
  await scope.toEnd();
  await scope.position.press('Home');
  await scope.button('Restart server S1').click();
  await scope.toEnd();
  await page.getByRole('button', { name: /^Branches 2/ }).click();
  const list = page.getByRole('dialog', { name: 'Branches' });
  await expect(list).toContainText('slot 1: no-op instead of A');
  await expect(list).toContainText('Restarted S1');
  await list.getByRole('button', { name: 'Show main' }).click();
  await expect(list).toContainText('slot 1: A instead of no-op');
});

test('a link, an embed, a file and the slides hold the run', async ({ page, browser }) => {
  const scope = await openTakeover(page);
  await scope.toEnd();
  await scope.button('Share').click();
  const link = page.getByRole('textbox', { name: 'Link to this moment' });
  await expect(link).toHaveValue(/run=/);
  const other = new Paxoscope(await browser.newPage({ reducedMotion: 'reduce' }));
  await other.page.goto(await link.inputValue());
  await expect(other.narration).toHaveText(TAKEOVER_END);
  await other.page.goto('about:blank');
  await other.page.goto(`${await link.inputValue()}&embed`);
  await expect(other.page.getByRole('gridcell', { name: /^S1, slot 1, accepted/ })).toBeVisible();
  await other.page.close();

  async function download(name: string): Promise<Buffer> {
    const [file] = await Promise.all([page.waitForEvent('download'), scope.button(name).click()]);
    return readFile(await file.path());
  }
  expect(JSON.parse(String(await download('Save file'))).prelude.length).toBeGreaterThan(0);
  expect(String(await download('Save slides'))).toContain('ppt/slides/slide6.xml');
});

test('it can be presented and written up as a lesson, but not compared', async ({ page }) => {
  const scope = await openTakeover(page);
  await scope.button('More').click();
  await expect(page.getByRole('menuitem', { name: 'New run…' })).toBeVisible();
  await expect(page.getByRole('menuitem', { name: /^Compare protocols/ })).toHaveCount(0);
  await page.getByRole('menuitem', { name: /^Write a lesson/ }).click();
  await page.getByRole('textbox', { name: 'Caption', exact: true }).fill('Who knows of A?');
  await scope.button('Present lesson').click();
  await expect(page.getByText('Who knows of A?').first()).toBeVisible();
  await expect(page.getByRole('cell', { name: /^S1, slot 1, accepted/ })).toBeVisible();
});

test('Is it still safe? begins with the log', async ({ page }) => {
  const scope = await openTakeover(page);
  await scope.openDetails();
  await scope.tab('Explore').click();
  await scope.button('Is it still safe?').click();
  await expect(page.getByText(/^No violation in/)).toBeVisible({ timeout: 120_000 });
  await expect(page.getByText('Your run', { exact: true })).toBeVisible();
});

test('Search finds it, and it works on a phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const setup = await openSandbox(page);
  await setup.scope.button('Search').click();
  await page.getByRole('dialog').locator('input').first().fill('set up a log');
  await page.keyboard.press('Enter');
  await setup.scope.button('A takeover').click();
  await expect(setup.scope.button('Begin here')).toBeInViewport({ ratio: 1 });
  await setup.cell('S3, slot 8').fill('?');
  await setup.scope.button('Begin here').click();
  await expect(setup.dialog.getByRole('alert')).toBeInViewport({ ratio: 0.95 });
  await setup.cell('S3, slot 8').fill('');
  await setup.begin();
  await setup.scope.toEnd();
  await expect(setup.scope.narration).toHaveText(TAKEOVER_END);
});
