import { readFile } from 'node:fs/promises';
import AxeBuilder from '@axe-core/playwright';
import type { Page } from '@playwright/test';
import { Paxoscope } from './paxoscope';
import { expect, test } from './test';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const FIRST = 'S1 asks the others for a promise.';
const SECOND = 'S2 has promised.';

/** Page object for the lesson editor. */
class Writing extends Paxoscope {
  readonly words = this.page.getByRole('textbox', { name: 'Words for this moment' });
  readonly slides = this.page
    .getByRole('list', { name: 'Slides of the lesson' })
    .getByRole('button');

  /** Creates a three-server run in which S1 proposes, from within the editor. */
  async begin(): Promise<void> {
    await this.openPaused();
    await this.button('New run…').click();
    const form = this.page.getByRole('dialog', { name: 'New run' });
    await form.getByRole('combobox', { name: 'Servers' }).selectOption('3');
    await form.getByRole('button', { name: 'Begin' }).click();
    await this.button('Write a lesson').click();
    await this.button('Make things happen').click();
    await this.server('S1, up').hover();
    await this.button('Start… at S1').click();
    const start = this.page.getByRole('dialog');
    await start.getByRole('textbox', { name: 'Value' }).fill('pear');
    await start.getByRole('button', { name: 'Start' }).click();
    await this.button('Point at things').click();
  }

  async writeTwoSlides(): Promise<void> {
    await this.words.fill(FIRST);
    await this.page.getByRole('button', { name: 'S1: point at it' }).click();
    await this.step();
    await this.words.fill(SECOND);
    await this.page.getByRole('button', { name: /^promise 1\.S1.*: point at it$/ }).click();
    await this.page.getByRole('textbox', { name: 'Title of the lesson' }).fill('My pear');
  }

  async openFile(text: string): Promise<void> {
    await this.page.locator('input[type="file"]').setInputFiles({
      name: 'story.json',
      mimeType: 'application/json',
      buffer: Buffer.from(text),
    });
  }
}

/** Checks the presentation's caption and highlight. */
async function expectSlide(page: Page, caption: string, lit: RegExp): Promise<void> {
  await expect(page.locator('.st-caption')).toHaveText(caption);
  await expect(page.locator('[data-light="lit"]')).toHaveCount(1);
  await expect(page.locator('[data-light="lit"]')).toHaveAttribute('aria-label', lit);
}

test('a lesson written in the editor keeps its slide and caption as a file, an edited file, a link and after a reload @slow', async ({
  page,
  browser,
}) => {
  test.slow();
  const writing = new Writing(page);
  await writing.begin();
  await writing.writeTwoSlides();
  await expect(writing.slides).toHaveText([`1${FIRST}`, `2${SECOND}`]);

  const [download] = await Promise.all([
    page.waitForEvent('download'),
    writing.button('Save file').click(),
  ]);
  expect(download.suggestedFilename()).toBe('paxoscope-my-pear.json');
  const text = await readFile(await download.path(), 'utf8');
  expect(JSON.parse(text)).toMatchObject({ title: 'My pear', playback: { step: 'beats' } });

  // The first slide follows the first event and is shown first.
  await writing.openFile(text);
  await expect(writing.words).toHaveValue(FIRST);
  const other = 'S2 has promised, and says so.';
  await writing.openFile(text.replace(SECOND, other));
  await expect(writing.slides).toHaveText([`1${FIRST}`, `2${other}`]);

  await writing.button('Copy link').click();
  const link = await page.getByRole('textbox', { name: 'Link to the lesson' }).inputValue();
  const elsewhere = await browser.newContext({
    reducedMotion: 'reduce',
    viewport: { width: 1280, height: 720 },
  });
  const presentation = await elsewhere.newPage();
  await presentation.goto(link);
  await expectSlide(presentation, FIRST, /^S1/);
  await presentation.keyboard.press('ArrowRight');
  await expectSlide(presentation, other, /^promise 1\.S1/);
  await new Paxoscope(presentation).sessionKept();
  await presentation.reload();
  await expectSlide(presentation, other, /^promise 1\.S1/);
  await elsewhere.close();
});

test('a draft survives a reload and appears in the presentation', async ({ page }) => {
  const writing = new Writing(page);
  await writing.begin();
  await writing.writeTwoSlides();
  await writing.sessionKept();
  await page.reload();
  await expect(writing.slides).toHaveText([`1${FIRST}`, `2${SECOND}`]);
  await expect(writing.words).toHaveValue(SECOND);
  await writing.slides.first().click();
  await writing.words.fill('S1 begins.');
  await writing.button('Tell it').click();
  await expectSlide(page, 'S1 begins.', /^S1/);
});

test('a slide is moved, deleted and restored @slow', async ({ page }) => {
  // Axe scans the whole page.
  test.slow();
  const writing = new Writing(page);
  await writing.begin();
  await writing.writeTwoSlides();
  await writing.button('Earlier').click();
  await expect(writing.position).toHaveValue('1');
  await writing.button('Earlier').click();
  await expect(writing.slides).toHaveText([`1${SECOND}`, `2${FIRST}`]);
  await writing.button('Delete slide').click();
  await expect(writing.slides).toHaveText([`1${FIRST}`]);
  await writing.button('Put it back').click();
  await expect(writing.slides).toHaveText([`1${SECOND}`, `2${FIRST}`]);
  const { violations } = await new AxeBuilder({ page }).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html)}`)).toEqual([]);
});
