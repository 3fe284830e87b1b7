import { execFileSync, spawnSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { axe } from '../support/axe.ts';
import { downloadText } from '../support/mainFlows.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Slides from two lessons; two of the slides are consecutive. */
const LECTURE = JSON.stringify({
  format: 'paxoscope-order/1',
  title: 'Lecture 5',
  beats: [
    { scenario: 'introduction', beat: 2, notes: 'Ask who has used a lock service.' },
    { scenario: 'introduction', beat: 3 },
    { scenario: 'multi/hole-takeover', beat: 5 },
  ],
});

async function openLesson(page: Page, lesson = 'introduction'): Promise<void> {
  await page.goto(`./#view=stage&scenario=${lesson}`);
  await expect(page.getByRole('list', { name: /^Slide 1 of/ })).toBeVisible();
}

async function openLecture(page: Page): Promise<void> {
  await openLesson(page);
  await page.getByRole('button', { name: 'Start here: how three servers agree' }).click();
  await page.locator('input[type="file"]').setInputFiles({
    name: 'lecture.json',
    mimeType: 'application/json',
    buffer: Buffer.from(LECTURE),
  });
  await expect(at(page, 1, 3)).toBeVisible();
}

const at = (page: Page, slide: number, of: number) =>
  page.getByRole('list', { name: `Slide ${slide} of ${of}`, exact: true });
const caption = (page: Page) => page.locator('.presentation-caption');

async function openSpeaker(page: Page): Promise<Page> {
  const [speaker] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')]);
  await expect(now(speaker)).toBeVisible();
  return speaker;
}

const now = (speaker: Page) => speaker.getByRole('region', { name: 'Now' });

/** Waits for the windows to reconnect after a reload. */
async function found(speaker: Page): Promise<void> {
  await expect(now(speaker)).toBeVisible();
  await expect(speaker.getByText('Looking for the presentation')).toBeHidden();
}

test('a playlist is presented across its lessons, also after a reload', async ({ page }) => {
  await openLecture(page);
  await expect(page.getByRole('button', { name: 'Lecture 5' })).toBeVisible();
  await expect(caption(page)).toContainText('asks for a promise');
  // A question between two consecutive slides is included.
  await page.keyboard.press('PageDown');
  await expect(caption(page)).toContainText('What can S1 do?');
  await page.keyboard.press('PageDown');
  await expect(caption(page)).toContainText('Two of three have promised');
  await page.keyboard.press('PageDown');
  await expect(at(page, 3, 3)).toBeVisible();
  await expect(caption(page)).toContainText('S1 crashes before it hears of that');
  await new Paxoscope(page).sessionKept();
  await page.reload();
  await expect(at(page, 3, 3)).toBeVisible();
  await expect(caption(page)).toContainText('S1 crashes before it hears of that');
  await page.keyboard.press('PageUp');
  await expect(caption(page)).toContainText('Two of three have promised');
  await page.keyboard.press('g');
  await page.keyboard.type('3');
  await page.keyboard.press('Enter');
  await expect(at(page, 3, 3)).toBeVisible();
});

test('an invalid playlist is rejected with the location and reason', async ({ page }) => {
  await openLecture(page);
  await page.getByRole('button', { name: 'Lecture 5' }).click();
  await page.locator('input[type="file"]').setInputFiles({
    name: 'lecture.json',
    mimeType: 'application/json',
    buffer: Buffer.from(LECTURE.replace('"beat":5', '"beat":50')),
  });
  await expect(page.getByText(/^\/beats\/2\/beat: .* 1 to 12, found 50/)).toBeVisible();
  await expect(at(page, 1, 3)).toBeVisible();
});

test('the speaker window follows and controls the presentation, and they reconnect after a reload', async ({
  page,
}) => {
  await openLecture(page);
  const speaker = await openSpeaker(page);
  await expect(now(speaker)).toContainText('slide 1 of 3');
  await expect(speaker.getByRole('region', { name: 'Notes' })).toHaveText(
    'Ask who has used a lock service.',
  );
  await expect(speaker.getByRole('region', { name: 'Question' })).toContainText(
    'Go on, once S2 has promised',
  );
  await page.keyboard.press('End');
  await expect(now(speaker)).toContainText('slide 3 of 3');
  await speaker.keyboard.press('PageUp');
  await expect(at(page, 2, 3)).toBeVisible();

  await new Paxoscope(page).sessionKept();
  await page.reload();
  await expect(at(page, 2, 3)).toBeVisible();
  await found(speaker);
  await speaker.keyboard.press('Home');
  await expect(at(page, 1, 3)).toBeVisible();
  await expect(now(speaker)).toContainText('slide 1 of 3');

  await speaker.reload();
  await expect(now(speaker)).toContainText('slide 1 of 3');
  await speaker.getByRole('list', { name: 'Slides' }).getByRole('button').nth(2).click();
  await expect(at(page, 3, 3)).toBeVisible();
  await speaker.getByRole('button', { name: 'Blank' }).click();
  await expect(page.getByRole('button', { name: /^Blank screen/ })).toBeVisible();
  await speaker.getByRole('button', { name: 'Blank' }).click();
  await expect(page.getByRole('button', { name: /^Blank screen/ })).toBeHidden();
});

test('the speaker window may be a tab, opened by its address', async ({ page, context }) => {
  await openLesson(page);
  const speaker = await openSpeaker(page);
  const tab = await context.newPage();
  await tab.goto(speaker.url());
  await speaker.close();
  await expect(now(tab)).toContainText('slide 1 of 8');
  await tab.keyboard.press('PageDown');
  await expect(at(page, 2, 8)).toBeVisible();
});

test('without a shared channel, the windows connect through their opener', async ({
  page,
  context,
}) => {
  await context.addInitScript(() => {
    Reflect.deleteProperty(window, 'BroadcastChannel');
  });
  await openLesson(page);
  const speaker = await openSpeaker(page);
  await speaker.keyboard.press('PageDown');
  await expect(at(page, 2, 8)).toBeVisible();
  await expect(now(speaker)).toContainText('slide 2 of 8');
  await new Paxoscope(page).sessionKept();
  for (const reloaded of [page, speaker]) {
    await reloaded.reload();
    await expect(at(page, 2, 8)).toBeVisible();
    await found(speaker);
    await expect(now(speaker)).toContainText('slide 2 of 8');
    await speaker.keyboard.press('PageUp');
    await expect(at(page, 1, 8)).toBeVisible();
    await speaker.keyboard.press('PageDown');
    await expect(at(page, 2, 8)).toBeVisible();
  }
});

test('two lectures in one browser do not mix, nor does a copy of a tab', async ({
  page,
  context,
}) => {
  await openLesson(page);
  const speaker = await openSpeaker(page);
  const other = await context.newPage();
  await openLesson(other, 'multi/hole-takeover');
  const otherSpeaker = await openSpeaker(other);
  await speaker.keyboard.press('PageDown');
  await expect(at(page, 2, 8)).toBeVisible();
  await expect(at(other, 1, 12)).toBeVisible();
  await expect(now(otherSpeaker)).toContainText('slide 1 of 12');

  const copy = await context.newPage();
  const pair = await page.evaluate(() => sessionStorage.getItem('paxoscope.speaker'));
  await copy.addInitScript((kept) => {
    sessionStorage.setItem('paxoscope.speaker', String(kept));
  }, pair);
  await openLesson(copy, 'lost-decision');
  await copy.waitForFunction(() => sessionStorage.getItem('paxoscope.speaker') === null);
  await speaker.keyboard.press('Home');
  await expect(at(page, 1, 8)).toBeVisible();
  await expect(now(speaker)).toContainText('slide 1 of 8');
});

test.describe('a hidden presentation window', () => {
  test.use({ contextOptions: { reducedMotion: 'no-preference' } });

  test('follows the speaker window without animation frames', async ({ page }) => {
    await openLesson(page);
    const speaker = await openSpeaker(page);
    await page.evaluate(() => {
      window.requestAnimationFrame = () => 0;
      Object.defineProperty(document, 'hidden', { get: () => true });
    });
    await speaker.keyboard.press('PageDown');
    await expect(at(page, 2, 8)).toBeVisible();
    await expect(now(speaker)).toContainText('slide 2 of 8');
  });
});

test('the overview opens a slide and builds a playlist for a file and a link', async ({
  page,
  context,
}) => {
  await openLesson(page);
  await page.keyboard.press('t');
  const overview = page.getByRole('dialog');
  await expect(overview.getByRole('list', { name: 'Slides' }).getByRole('button')).toHaveCount(8);
  await overview.getByRole('button', { name: /^3 Two of three/ }).click();
  await expect(at(page, 3, 8)).toBeVisible();

  await new Paxoscope(page).choose('Present', 'Overview');
  await overview.getByRole('button', { name: 'Arrange' }).click();
  for (let i = 0; i < 5; i++)
    await overview.getByRole('button', { name: 'Remove slide 1' }).click();
  await overview.getByLabel('Lesson to add from').selectOption('multi/hole-takeover');
  await overview.getByRole('button', { name: /^Add: S1 crashes/ }).click();
  await overview.getByRole('button', { name: 'Move slide 4 up' }).click();
  await overview.getByRole('textbox', { name: 'Notes for slide 3' }).fill('Breathe.');
  await overview.getByRole('textbox', { name: 'Playlist title' }).fill('Mine');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    overview.getByRole('button', { name: 'Save file' }).click(),
  ]);
  expect(JSON.parse(await readFile(await download.path(), 'utf8'))).toEqual({
    format: 'paxoscope-order/1',
    title: 'Mine',
    beats: [
      { scenario: 'introduction', beat: 6 },
      { scenario: 'introduction', beat: 7 },
      { scenario: 'multi/hole-takeover', beat: 5, notes: 'Breathe.' },
      { scenario: 'introduction', beat: 8 },
    ],
  });

  await overview.getByRole('button', { name: 'Copy link' }).click();
  const link = overview.getByRole('textbox', { name: 'Link to the playlist' });
  await expect(link).toHaveValue(/#view=stage&order=/);
  const elsewhere = await context.newPage();
  await elsewhere.goto(await link.inputValue());
  await expect(at(elsewhere, 1, 4)).toBeVisible();
  await elsewhere.keyboard.press('End');
  await elsewhere.keyboard.press('PageUp');
  await expect(caption(elsewhere)).toContainText('S1 crashes before it hears of that');
});

test('axe finds nothing in the overview, the playlist editor or the speaker window', async ({
  page,
}) => {
  async function faults(of: Page): Promise<string[]> {
    const { violations } = await axe(of).analyze();
    return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' | ')}`);
  }
  await openLecture(page);
  expect(await faults(await openSpeaker(page))).toEqual([]);
  await page.keyboard.press('t');
  await expect(page.getByRole('dialog')).toBeVisible();
  expect(await faults(page)).toEqual([]);
  await page.getByRole('button', { name: 'Arrange' }).click();
  await expect(page.getByRole('button', { name: /^Add:/ })).toHaveCount(12);
  expect(await faults(page)).toEqual([]);
});

/** Opens the handout's dialog, and returns a function that counts the pages of its PDF. */
async function openHandout(page: Page): Promise<() => Promise<number>> {
  await page.keyboard.press('Control+p');
  await expect(page.getByRole('button', { name: 'Print' })).toBeFocused();
  return async () => {
    const pdf = await page.pdf({ preferCSSPageSize: true });
    return pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length ?? 0;
  };
}

test('in a handout a question ends its page, and the answers are at the end', async ({ page }) => {
  await openLecture(page);
  const countPages = await openHandout(page);
  // The slide with the question, the other two, and the answers.
  expect(await countPages()).toBe(3);
  await page.getByRole('checkbox', { name: /^Questions/ }).uncheck();
  expect(await countPages()).toBe(1);
  await page.getByRole('checkbox', { name: /^Questions/ }).check();
  await page.evaluate(() => {
    window.print = () => document.body.toggleAttribute('data-printed');
  });
  await page.getByRole('button', { name: 'Print' }).click();
  await expect(page.locator('body')).toHaveAttribute('data-printed');

  await page.emulateMedia({ media: 'print' });
  const sheet = page.getByRole('article', { name: 'Handout' });
  await expect(sheet.getByRole('heading', { name: 'Lecture 5' })).toBeVisible();
  await expect(sheet.locator('.slide-thumbnail')).toHaveCount(3);
  for (const picture of await sheet.locator('.slide-thumbnail').all())
    await expect(picture).toBeVisible();
  await expect(sheet).toContainText('Question 1. The message to S3 is lost. What can S1 do?');
  await expect(sheet.locator('section').last()).toContainText('1. B: Go on, once S2 has promised');
  await expect(page.getByRole('button', { name: 'Present' })).toBeHidden();
});

test('a compact handout takes far fewer pages', async ({ page }) => {
  await openLesson(page, 'course/01-first-customer');
  const countPages = await openHandout(page);
  const compact = await countPages();
  await page.getByRole('checkbox', { name: /^Compact/ }).uncheck();
  expect(compact).toBeLessThanOrEqual(0.6 * (await countPages()));
  await expect(page.locator('.handout-answers')).toContainText('Not A:');
});

for (const lesson of ['01-first-customer', '07-at-most-once', '13-roles', '14-neighbours'])
  test(`the default handout of ${lesson} prints its labels at 8 pt or more`, async ({ page }) => {
    test.skip(spawnSync('pdftotext', ['-v']).error !== undefined, 'Poppler is not installed');
    await openLesson(page, `course/${lesson}`);
    await openHandout(page);
    await expect(page.locator('.handout')).toContainText(/It can be done in \d+ actions?\./);
    // Only the title and the diagrams are printed, in a font whose size Poppler can read.
    await page.locator('.handout').evaluate((handout) => {
      handout.style.visibility = 'hidden';
      for (const part of handout.querySelectorAll<HTMLElement>(':scope > h1, .slide-thumbnail'))
        part.style.visibility = 'visible';
      for (const part of handout.querySelectorAll<HTMLElement>('*'))
        part.style.fontFamily = 'Arial, "Liberation Sans", "DejaVu Sans"';
    });
    const input = await page.pdf({ preferCSSPageSize: true });
    const xml = execFileSync('pdftotext', ['-bbox', '-', '-'], {
      input,
      encoding: 'utf8',
      stdio: 'pipe',
    });
    const [title, ...labels] = [
      ...xml.matchAll(/yMin="([\d.]+)" xMax="[\d.]+" yMax="([\d.]+)">([\w.]+)</g),
    ].map(([, top, bottom, word]) => ({ word, height: Number(bottom) - Number(top) }));
    // The title is set at 17 pt.
    const sizes = labels.map(({ word, height }) => ({ word, pt: (17 * height) / title.height }));
    expect(sizes.length).toBeGreaterThan(100);
    expect(sizes.filter(({ pt }) => pt < 8)).toEqual([]);
  });

test('a lesson downloads the overview and the handout only after some input', async ({ page }) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  await openLesson(page);
  await page.waitForLoadState('networkidle');
  expect(requested.join()).not.toContain('assets/lecture-');
  await page.keyboard.press('PageDown');
  await expect.poll(() => requested.join()).toContain('assets/lecture-');
});

test('several slides or a whole lesson are moved and removed, with undo', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const box = (slide: number) => page.getByLabel(`Select slide ${slide}`, { exact: true });
  const rows = page.locator('.playlist-editor-slide');
  const [first, second, third] = [/asks for a promise/, /Two of three/, /S1 crashes/];
  await page.setViewportSize({ width: 1280, height: 900 });
  await openLecture(page);
  await page.keyboard.press('t');
  await button('Arrange').click();

  await box(3).click();
  await box(1).click({ modifiers: ['Shift'] });
  await expect(box(2)).toBeChecked();
  await expect(button('Remove')).toBeDisabled();
  await box(1).click();
  await rows
    .nth(1)
    .locator('[draggable]')
    .dragTo(rows.first(), { targetPosition: { x: 99, y: 9 } });
  await expect(rows).toHaveText([second, third, first]);
  await page.getByLabel('Where to move them').selectOption('At the end');
  await button('Move').press('Enter');
  await expect(rows).toHaveText([first, second, third]);

  await page.getByLabel('Selected slides').selectOption('Start here: how three servers agree');
  await button('Remove').click();
  await expect(rows).toHaveText([third]);
  await page.keyboard.press('Control+z');
  await expect(rows).toHaveText([first, second, third]);
  await button('Redo').click();
  await expect(rows).toHaveText([third]);

  // The history outlives the dialog.
  await page.keyboard.press('Escape');
  await page.keyboard.press('t');
  await button('Arrange').click();
  await button('Undo').click();
  await button('Move slide 1 down').click();
  await page.keyboard.press('Enter');
  await expect(rows).toHaveText([second, third, first]);
  await page.keyboard.press('Delete');
  await expect(rows).toHaveText([second, third]);
});

test('in a what-if the speaker window keeps its slide and notes', async ({ page }) => {
  await openLesson(page, 'course/01-first-customer');
  const speaker = await openSpeaker(page);
  await speaker.getByRole('button', { name: /^13 ?In phase 2/ }).click();
  await expect(now(speaker)).toContainText('slide 13 of');
  const notes = speaker.getByRole('region', { name: 'Notes' });
  const before = await notes.textContent();
  await page.getByRole('button', { name: /^accept .*S2.*: drop it$/ }).click();
  await expect(now(speaker)).toContainText('What if');
  await speaker.keyboard.press('PageDown');
  await speaker.keyboard.press('PageDown');
  await expect(now(speaker)).toContainText('slide 13 of');
  await expect(notes).toHaveText(before);
});

test('a part of the course opens as a playlist, which takes new slides and whole lessons', async ({
  page,
}) => {
  await openLesson(page);
  await page.getByRole('link', { name: 'Course' }).click();
  await page.getByRole('button', { name: 'Lecture playlist: One value' }).click();
  await expect(page.getByRole('main')).toContainText('Paxos: agreeing on one value');
  await new Paxoscope(page).choose('Present', 'Overview');
  await page.getByRole('button', { name: 'Arrange' }).click();
  await page.getByLabel('Where to add slides').selectOption('Before slide 2');
  await page.getByRole('button', { name: 'Add Text slide' }).click();
  await page.keyboard.type('Today');
  await page.getByLabel('Text of slide 2', { exact: true }).fill('- Holes');
  await page.getByLabel('Lesson to add from').selectOption('course/06-holes');
  await expect(page.getByRole('button', { name: 'Add: Holes and no-ops' })).toBeVisible();
  await page.getByRole('button', { name: 'Add whole lesson' }).click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save file' }).click(),
  ]);
  const { beats } = JSON.parse(await readFile(await download.path(), 'utf8'));
  expect(beats.slice(1, 4)).toEqual([
    { heading: 'Today', text: '- Holes' },
    { lesson: 'course/06-holes', only: 'title' },
    { scenario: 'course/06-holes', beat: 1 },
  ]);
  expect(beats).toContainEqual({ lesson: 'course/06-holes', only: 'recap' });
  // Only the thumbnails on the screen are drawn.
  expect(await page.locator('.playlist-editor .slide-diagrams').count()).toBeLessThan(20);
});

test('printing from the browser menu gives the handout, with notes if asked for', async ({
  page,
}) => {
  await openLesson(page, 'course/04-dueling-proposers');
  await new Paxoscope(page).choose('Present', 'Handout');
  await page.getByRole('checkbox', { name: /^Speaker notes/ }).check();
  await page.keyboard.press('Escape');
  // The browser prints what is there when its listeners return.
  const printed = await page.evaluate(() => {
    window.dispatchEvent(new Event('beforeprint'));
    return {
      text: document.querySelector('.handout')?.textContent,
      diagrams: [...document.querySelectorAll('.handout .slide-diagrams > *')].map(
        ({ textContent }) => textContent,
      ),
    };
  });
  for (const part of ['Notes.', 'New run', 'Trying an idea', 'Exercise 1.', 'Hint 3:', 'Recap'])
    expect(printed.text).toContain(part);
  expect(printed.diagrams.length).toBeGreaterThan(10);
  for (const diagram of printed.diagrams) expect(diagram).toContain('S1');
});

test('the speaker window waits while the sandbox leads back to the slide', async ({ page }) => {
  await page.goto('./#view=stage&scenario=course/06-holes&slide=7');
  const slide = page.getByRole('list', { name: 'Slide 7 of' });
  await expect(slide).toBeVisible();
  const speaker = await openSpeaker(page);
  for (const goBack of [
    () => page.getByRole('button', { name: 'Back to slide 7' }).click(),
    () => page.goBack(),
  ]) {
    await page.getByRole('button', { name: 'Open in sandbox' }).click();
    await expect(page.getByRole('group', { name: 'Slides' })).toHaveText(/^Slide\s+7 of/);
    await expect(now(speaker)).toContainText('Waiting for you to go back to slide 7');
    await goBack();
    await expect(slide).toBeVisible();
    await expect(now(speaker)).not.toContainText('Waiting');
  }
  await page.getByRole('button', { name: 'Open in sandbox' }).click();
  await page.getByRole('button', { name: 'Race two proposers' }).click();
  await page.getByRole('button', { name: 'Back to slide 7' }).click();
  await expect(slide).toBeVisible();
});

test('a playlist’s title is erased and undone like any text, and a copied link goes with an edit', async ({
  page,
}) => {
  await openLesson(page);
  await page.keyboard.press('t');
  const button = (name: string) =>
    page.getByRole('dialog').getByRole('button', { name, exact: true });
  await button('Arrange').click();
  const title = page.getByRole('textbox', { name: 'Playlist title' });
  const link = page.getByRole('textbox', { name: 'Link to the playlist' });
  await title.fill('Oops');
  await button('Remove slide 1').click();
  await button('Copy link').click();
  await expect(link).toHaveValue(/order=/);
  await title.press('End');
  for (const _ of 'Oops') await title.press('Backspace');
  await expect(title).toHaveValue('');
  await expect(page.getByRole('dialog', { name: 'Untitled playlist' })).toBeVisible();
  await expect(link).toHaveValue('');
  await title.pressSequentially('Week 5');
  await expect(title).toHaveValue('Week 5');
  await button('Undo').click();
  await expect(title).toHaveValue('Oops');
  await expect(page.getByRole('checkbox', { name: /^Select slide/ })).toHaveCount(7);
  await button('Redo').click();
  await expect(title).toHaveValue('Week 5');
});

test('an edited playlist is listed as a draft, and Continue resumes it', async ({ page }) => {
  await page.goto('./#view=stage&scenario=course/06-holes&slide=7');
  await expect(page.getByRole('list', { name: 'Slide 7 of' })).toBeVisible();
  await page.keyboard.press('t');
  await page.getByRole('button', { name: 'Arrange' }).click();
  await page.getByRole('textbox', { name: 'Playlist title' }).fill('Week 5');
  await expect(page.getByRole('dialog')).toContainText(/about \d+ min · Saved in this browser/);
  await page.getByRole('button', { name: 'Close', exact: true }).click();
  await page.getByRole('link', { name: 'Course', exact: true }).click();
  await page.reload();
  const resume = page.getByRole('button', { name: 'Continue', exact: true });
  await expect(resume).toHaveAccessibleDescription('Playlist, slide 7: Week 5');
  await page.getByRole('button', { name: 'Reset progress' }).click();
  await expect(resume).toBeHidden();
  await page.getByRole('button', { name: 'Undo reset' }).click();
  await resume.click();
  await expect(page.getByRole('list', { name: 'Slide 7 of' })).toBeVisible();
  await page.getByRole('button', { name: 'Search' }).click();
  await page.getByRole('button', { name: /^Week 5 Playlist of \d+ slides/ }).click();
  await expect(page.getByRole('list', { name: 'Slide 1 of' })).toBeVisible();
  await expect(page).toHaveTitle('Week 5 · Paxoscope');
});

test('Share saves an image of a slide that has no run', async ({ page }) => {
  await openLesson(page, 'course/06-holes');
  await page.keyboard.press('End');
  await page.getByRole('button', { name: 'Share' }).click();
  const svg = await downloadText(page, 'Slide as SVG');
  expect(svg).toContain('>Recap<');
  expect(svg).not.toMatch(/Copy link|Open in sandbox/);
});

test('a resting pointer offers nothing until it moves', async ({ page }) => {
  await page.goto('./#view=stage&scenario=introduction&slide=2');
  const label = page.locator('.cluster-label:has(.click-action + .click-action)').first();
  const offer = label.locator('.click-action + .click-action');
  await label.hover();
  await expect(offer).toHaveCSS('opacity', '1');
  await page.keyboard.press('Home');
  await expect(at(page, 1, 8)).toBeVisible();
  for (const key of ['2', 'Enter']) await page.keyboard.press(key);
  await expect.poll(() => label.evaluate((element) => element.matches(':hover'))).toBe(true);
  await expect(offer).toHaveCSS('opacity', '0');
  const { x, y, width, height } = await label.boundingBox();
  await page.mouse.move(x + width / 2 + 2, y + height / 2);
  await expect(offer).toHaveCSS('opacity', '1');
});
