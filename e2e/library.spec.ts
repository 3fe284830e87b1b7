import { fileURLToPath } from 'node:url';
import AxeBuilder from '@axe-core/playwright';
import type { Locator, Page } from '@playwright/test';
import { Paxoscope } from './paxoscope';
import { expect, test } from './test';

const SLIDES = 8;
/** This slide is followed by a question, which takes an extra key press. */
const ASKED_AFTER = 2;
const PHONE = { width: 390, height: 844 };

const sheet = (page: Page) => page.getByRole('dialog', { name: 'What would you like to see?' });
const chosen = (page: Page) => sheet(page).getByRole('option', { selected: true });
const slide = (page: Page, nth: number) => page.getByRole('list', { name: `Slide ${nth} of` });

/** Steps through the introduction from first slide to last, using `press`. */
async function playToLastSlide(page: Page, press: (next: Locator) => Promise<void>): Promise<void> {
  const next = page.getByRole('button', { name: 'Next', exact: true });
  for (let nth = 1; nth < SLIDES; nth++) {
    await expect(slide(page, nth)).toBeVisible();
    await press(next);
    if (nth !== ASKED_AFTER) continue;
    await expect(page.getByText('What can S1 do?')).toBeVisible();
    await press(next);
  }
  await expect(page.getByText('Any two majorities share a server')).toBeVisible();
}

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

test('a first-time visitor sees the introduction, followed by three options', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./');
  await expect(page.getByText('Three servers have to agree on one value')).toBeVisible();
  await playToLastSlide(page, (next) => next.click());
  await expect(scope.button('Next')).toHaveCount(0);
  await expect(scope.button('Lessons')).toBeFocused();
  await scope.button('Your own lab').click();
  await expect(sheet(page).getByRole('heading', { name: 'Your own lab' })).toBeInViewport();
  await page.keyboard.press('Escape');
  await scope.button('Try it yourself').click();
  await expect(scope.panel('Timeline')).toBeVisible();
  await expect(scope.button('Play')).toBeVisible();
  await expect(scope.position).toHaveValue('0');
});

test('reloading the presentation restores its slide, and a new tab opens the sandbox', async ({
  page,
  context,
}) => {
  await page.goto('./');
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await expect(slide(page, 2)).toBeVisible();
  await new Paxoscope(page).sessionKept();
  await page.reload();
  await expect(slide(page, 2)).toBeVisible();
  const other = new Paxoscope(await context.newPage());
  await other.page.goto('./');
  await expect(other.position).toBeVisible();
});

test('typing searches, arrows move, Enter opens: a lesson in the presentation, a test in the sandbox', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await page.goto('./#scenario=introduction&view=stage');
  const title = scope.button('Start here: how three servers agree');
  await title.focus();
  await page.keyboard.press('o');
  await expect(chosen(page)).toContainText('Start here: how three servers agree');
  await page.keyboard.press('Escape');
  await expect(sheet(page)).toHaveCount(0);
  await expect(title).toBeFocused();

  await title.click();
  await page.keyboard.type('multi/duel');
  await expect(sheet(page).getByRole('option')).toHaveCount(3);
  await page.keyboard.press('ArrowDown');
  await expect(chosen(page)).toContainText('A duel with pauses');
  await expect(chosen(page)).toContainText('4 slides');
  await page.keyboard.press('Enter');
  await expect(sheet(page)).toHaveCount(0);
  await expect(scope.button('A duel with pauses')).toBeVisible();

  await page.keyboard.press('o');
  await expect(sheet(page).getByRole('group', { name: 'Recent' })).toContainText('A duel');
  await page.keyboard.type('mit-paxos basic');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('combobox', { name: 'Scenario' })).toHaveValue(
    'mit-paxos/t-p01-basic',
  );
});

test('a lesson is followed by the next one in the course', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#scenario=lost-decision&view=stage');
  const next = scope.button('Next');
  await expect(next).toBeVisible();
  const on = scope.button('Next lesson A hole, and the no-op that fills it');
  await expect(async () => {
    if (await next.isVisible()) await next.click();
    await expect(on).toBeVisible({ timeout: 50 });
  }).toPass();
  await on.click();
  await expect(scope.button('A hole, and the no-op that fills it')).toBeVisible();
  await expect(slide(page, 1)).toBeVisible();
});

test('in the sandbox, a button beside the picker opens the library and regains focus @slow', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  await scope.button('Browse scenarios').click();
  await sheet(page).getByRole('button', { name: 'Bug lab' }).click();
  await expect(sheet(page).getByRole('group', { name: /break safety/ })).toBeInViewport();
  await sheet(page).getByRole('button', { name: 'Close' }).click();
  await expect(scope.button('Browse scenarios')).toBeFocused();
  await scope.step();
  await page.keyboard.press('o');
  await sheet(page).getByRole('option', { name: 'Who may forget' }).click();
  await expect(page.getByRole('combobox', { name: 'Scenario' })).toHaveValue('who-may-forget');
});

test('a user’s file can be opened, pasted, or previewed with a sample', async ({ page }) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  const trace = page.getByRole('button', { name: 'Back to the cluster' });
  for (const open of [
    () => sheet(page).getByRole('button', { name: 'See a trace with a mistake in it' }).click(),
    async () => {
      const asked = page.waitForEvent('filechooser');
      await sheet(page).getByRole('button', { name: 'Open a file…' }).click();
      await (await asked).setFiles(
        fileURLToPath(new URL('../public/foreign/right.jsonl', import.meta.url)),
      );
    },
  ]) {
    await scope.button('Browse scenarios').click();
    await open();
    await expect(sheet(page)).toHaveCount(0);
    await trace.click();
  }
  await scope.button('Browse scenarios').click();
  await sheet(page)
    .getByRole('combobox', { name: 'Search' })
    .evaluate((field) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', '{"format":"paxoscope/9"}');
      field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
    });
  await expect(page.getByText('This scenario cannot be opened')).toBeVisible();
  await expect(sheet(page)).toHaveCount(0);
});

test('each view loads without the code of the other', async ({ page }) => {
  const loaded: string[] = [];
  page.on('request', (request) => loaded.push(new URL(request.url()).pathname));
  const parts = () =>
    loaded.filter((path) => /\/(Presentation|Sandbox)-[^/]*\.js$/.test(path)).join();
  const scope = new Paxoscope(page);
  await page.goto('./#view=stage&scenario=introduction');
  await expect(scope.button('Next')).toBeVisible();
  expect(parts()).toMatch(/^\/assets\/Presentation-[^,]*$/);
  await scope.button('Open in sandbox').click();
  await expect(scope.position).toBeVisible();
  expect(parts()).toMatch(/^\/assets\/Presentation-[^,]*,\/assets\/Sandbox-[^,]*$/);
  loaded.length = 0;
  await page.goto('about:blank');
  await scope.openPaused();
  expect(parts()).toMatch(/^\/assets\/Sandbox-[^,]*$/);
});

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true });

  test('the introduction and the library work by tapping, and nothing is clipped @slow', async ({
    page,
  }) => {
    await page.goto('./');
    await playToLastSlide(page, (next) => next.tap());
    const doors = page.getByRole('button', { name: /^(Lessons|Try it yourself|Your own lab)$/ });
    await expect(doors).toHaveCount(3);
    for (const door of await doors.all()) await expect(door).toBeInViewport({ ratio: 1 });
    await doors.first().tap();
    await sheet(page).getByRole('button', { name: 'Tests' }).tap();
    await sheet(page).getByRole('button', { name: 'Lessons' }).tap();
    const lesson = sheet(page).getByRole('option', { name: 'A lost decision' });
    await expect(lesson).toBeInViewport({ ratio: 1 });
    await lesson.tap();
    await expect(page.getByRole('button', { name: 'A lost decision, told again' })).toBeVisible();
  });
});

for (const theme of ['light', 'dark', 'projector'])
  test(`axe finds nothing in the library, ${theme} @slow`, async ({ page }) => {
    await page.goto(`./#scenario=introduction&view=stage&theme=${theme}`);
    await page.getByRole('button', { name: 'Start here' }).click();
    await expect(chosen(page)).toBeVisible();
    const { violations } = await new AxeBuilder({ page }).include('dialog').analyze();
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
  });
