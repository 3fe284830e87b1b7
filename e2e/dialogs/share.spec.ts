import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { expectAccessible } from '../support/axe.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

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
    '.cluster-table [aria-label], [data-region="Log"] [aria-label]',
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
  await expect(scope.cluster).toBeVisible();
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

test.describe('at 1280×720', () => {
  async function expectToFit(page: Page, buttons: (string | RegExp)[]): Promise<void> {
    const dialog = page.getByRole('dialog', { name: 'Share' });
    await expect(dialog.getByRole('textbox', { name: 'HTML to embed' })).toBeVisible();
    await expectAccessible(page, ['dark', 'projector'], 'dialog');
    for (const theme of ['projector', 'light']) {
      await page.locator('html').evaluate((html, name) => (html.dataset.theme = name), theme);
      await expect(dialog).toBeInViewport({ ratio: 1 });
      const overflow = await dialog.evaluate((box) => [
        box.scrollWidth - box.clientWidth,
        box.scrollHeight - box.clientHeight,
      ]);
      expect(overflow, theme).toEqual([0, 0]);
      const boxes = await Promise.all(
        buttons.map((name) => dialog.getByRole('button', { name, exact: true }).boundingBox()),
      );
      const columns = new Set(boxes.map(({ x, width }) => `${x}, ${width}`));
      expect(columns.size, `the buttons' columns in the ${theme} theme`).toBe(1);
    }
  }

  test('Share needs no scrolling, and has its buttons in one column', async ({ page }) => {
    const scope = new Paxoscope(page);
    await page.goto('./#view=sandbox');
    await scope.button('Put').click();
    await linkOf(page, scope);
    await expect(page.getByRole('img', { name: 'QR code of the link' })).toBeVisible();
    // It has the longest remark.
    await page.getByRole('combobox', { name: 'Format' }).selectOption('Jepsen history (JSON)');
    await expectToFit(page, ['Copy link', 'Copy HTML', 'Save slides', 'Save file', 'Export']);
  });

  test('a lesson’s Share needs no scrolling, also with a range of slides', async ({ page }) => {
    await page.goto('./#view=stage&scenario=course/06-holes');
    await new Paxoscope(page).button('Share').click();
    await page.getByRole('combobox', { name: 'What to embed' }).selectOption('A range of slides');
    await expectToFit(page, ['Copy link', 'Copy HTML']);
  });

  test('a link that is too long says so in the QR code’s place', async ({ page }) => {
    const scope = new Paxoscope(page);
    await scope.openPaused();
    // Hashes do not compress.
    const hash = (i) => createHash('sha256').update(String(i)).digest('base64');
    const script = Array.from({ length: 40 }, (_, i) => ({ say: hash(i) }));
    await page.locator('input[type="file"]').setInputFiles({
      name: 'long.json',
      mimeType: 'application/json',
      buffer: Buffer.from(
        JSON.stringify({
          format: 'paxoscope/1',
          title: 'Long',
          cluster: { protocol: 'basic', peers: 3 },
          script,
        }),
      ),
    });
    await expect(page.getByRole('combobox', { name: 'Scenario' })).toContainText('Long');
    await linkOf(page, scope);
    await expect(page.getByText(/^This link has [\d\s]+ characters/)).toBeVisible();
    await expect(scope.button('Enlarge the QR code')).toHaveCount(0);
    await expectToFit(page, ['Copy link', 'Copy HTML', 'Save file', 'Export']);
  });
});

test('closing Share leaves a run that stood still at its event', async ({ page }) => {
  await page.goto('./#view=sandbox');
  const scope = new Paxoscope(page);
  for (let count = 0; count < 2; count++) {
    await scope.button('Put').click();
    await scope.toEnd();
  }
  await page
    .getByRole('button', { name: /^Go to the outcome of/ })
    .first()
    .click();
  await expect(scope.position).toHaveValue('24');
  await scope.button('Share').click();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(scope.button('Play')).toBeVisible();
  await expect(scope.position).toHaveValue('24');
});
