import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { Paxoscope } from '../support/paxoscope';
import { expect, test } from '../support/test';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const DROPPED = 'prepare 1.S1, S1 to S3, instance 0';

/** Drops a message of the opening and continues, giving a run that no script produces. */
async function interfere(page: Page): Promise<Paxoscope> {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  await scope.step();
  await scope.message(DROPPED).click();
  await scope.step(3);
  return scope;
}

/** The accessible names of all servers, messages and cells, which describe their full state. */
async function named({ page }: Paxoscope): Promise<string[]> {
  const labelledElements = page.locator(
    '[data-region="Cluster"] [aria-label], [data-region="Log"] [aria-label]',
  );
  const labels = await labelledElements.evaluateAll((all) =>
    all.map((one) => one.getAttribute('aria-label')),
  );
  return labels.map(String).sort();
}

async function linkOf(page: Page, scope: Paxoscope): Promise<string> {
  await scope.button('Share').click();
  const link = page.getByRole('textbox', { name: 'Link to this moment' });
  await expect(link).toHaveValue(/#view=\w+&run=/);
  return link.inputValue();
}

test('a link opens the same snapshot, with its dropped message, in another browser', {
  tag: '@ci',
}, async ({ page, browser }) => {
  const scope = await interfere(page);
  const link = await linkOf(page, scope);
  expect(link.length).toBeLessThan(2000);
  await expect(page.getByRole('img', { name: 'QR code of the link' })).toBeVisible();
  await page.keyboard.press('Escape');
  const [sentence, position] = [
    await scope.narration.textContent(),
    await scope.position.inputValue(),
  ];
  const names = await named(scope);

  const elsewhere = await browser.newContext({
    reducedMotion: 'reduce',
    viewport: { width: 1280, height: 720 },
  });
  const other = new Paxoscope(await elsewhere.newPage());
  await other.page.goto(link);
  await expect(other.position).toHaveValue(position);
  await expect(other.narration).toHaveText(sentence ?? '');
  await expect(other.onTimeline(`${DROPPED}, dropped`)).toBeVisible();
  await other.page.evaluate(() => document.fonts.ready);
  expect(await named(other)).toEqual(names);
  await elsewhere.close();
});

test('a damaged link is rejected with a reason, and the page still works', async ({ page }) => {
  const scope = await interfere(page);
  const link = await linkOf(page, scope);
  await page.goto('about:blank');
  await page.goto(link.replace(/(run=[^&]*)[^&]{12}/, '$1AAAAAAAAAAAA'));
  await expect(page.getByText('This link cannot be opened')).toBeVisible();
  await expect(scope.panel('Cluster')).toBeVisible();
});

test('manual actions are saved as a scenario file that replays them', async ({ page }) => {
  const scope = await interfere(page);
  const [sentence, position] = [
    await scope.narration.textContent(),
    await scope.position.inputValue(),
  ];
  await scope.button('Share').click();
  await page.getByRole('textbox', { name: 'Title of the scenario' }).fill('My lecture');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save file' }).click(),
  ]);
  expect(download.suggestedFilename()).toBe('paxoscope-my-lecture.json');
  const text = await readFile(await download.path(), 'utf8');
  expect(JSON.parse(text)).toMatchObject({ format: 'paxoscope/1', title: 'My lecture' });
  await page.keyboard.press('Escape');
  await page.locator('input[type="file"]').setInputFiles({
    name: 'lecture.json',
    mimeType: 'application/json',
    buffer: Buffer.from(text),
  });
  await expect(page.getByRole('combobox', { name: 'Scenario' })).toContainText('My lecture');
  await scope.step(Number(position));
  await expect(scope.onTimeline(`${DROPPED}, dropped`)).toBeVisible();
  await expect(scope.narration).toHaveText(sentence ?? '');
});

test('one key shows a full-screen QR code, dark on white even in the dark theme', async ({
  page,
}) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto('./#view=stage&scenario=multi/hole-takeover');
  await expect(page.locator('.presentation-caption')).toContainText('Three servers');
  await page.keyboard.press('q');
  const code = page.getByRole('img', { name: 'QR code of the link' });
  await expect(code).toBeVisible();
  expect((await code.boundingBox())?.height).toBeGreaterThan(0.8 * 720);
  await expect(code).toHaveCSS('background-color', 'rgb(255, 255, 255)');
  await expect(code).toHaveCSS('fill', 'rgb(0, 0, 0)');
  await page.keyboard.press('q');
  await expect(code).toBeHidden();
  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('list', { name: 'Slide 2 of' })).toBeVisible();
});
