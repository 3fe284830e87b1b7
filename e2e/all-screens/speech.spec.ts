import type { Locator, Page } from '@playwright/test';
import { Paxoscope } from '../support/paxoscope.ts';
import { listen } from '../support/speech.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const LIVE_REGION =
  ':is([aria-live], [role="status"], [role="alert"], [role="log"], output):not([aria-live="off"])';
const CONTROL = 'a[href], button, input, select, textarea, summary, [role="button"]';

const lesson = (name: string, slide: number): string =>
  `view=stage&scenario=course/${name}&slide=${slide}`;
const readWords = async (element: Locator): Promise<string> =>
  ((await element.textContent()) ?? '').replace(/\s+/g, ' ').trim();

/** Each screen's address, and the buttons that lead on to the state with the most to say. */
const SCREENS = {
  Home: ['view=home'],
  'a question': [lesson('01-first-customer', 12)],
  'an exercise': [lesson('01-first-customer', 4), 'Next'],
  'the sandbox': ['view=sandbox', 'Put', 'Crash server S2'],
  'a presented run': ['view=sandbox', 'Put', 'Present'],
  'a violation in Details': ['paused&scenario=bugs/keep-own-value', 'Go to end'],
  'a puzzle': ['view=sandbox&scenario=puzzles/ask-twice', 'Hint'],
  Practice: ['view=practice'],
  'the algorithm': ['view=reference'],
  'a checked log': ['view=check', 'Open a sample with a bug'],
  'the editor': ['view=write&scenario=lost-decision'],
  'a wrong address': ['scenario=lost-decisio'],
  Share: ['view=sandbox', 'Share'],
  Search: ['view=sandbox', 'Search'],
};

for (const [screen, [address, ...buttons]] of Object.entries(SCREENS))
  test(`no live region contains a control: ${screen}`, { tag: '@ci' }, async ({ page }) => {
    await page.goto(`./#${address}`);
    await expect(page.locator('.announcer')).toBeAttached();
    await expect(page.getByRole('main')).toBeVisible();
    for (const name of buttons) await new Paxoscope(page).button(name).click();
    await expect(page.locator(LIVE_REGION).locator(CONTROL)).toHaveCount(0);
    // Besides the announcer, only errors and dialogs speak.
    const others = page.locator(`${LIVE_REGION}:not([role="alert"], dialog *, .problem *)`);
    await expect(others).toHaveCount(0);
  });

test('each slide of a lesson is said whole and once, beginning with its caption', async ({
  page,
}) => {
  const speech = await listen(page);
  await page.goto(`./#${lesson('06-holes', 2)}`);
  const caption = page.locator('.presentation-caption');
  await expect(caption).toBeVisible();
  let said = '';
  for (let press = 0; press < 10; press++) {
    await expect(caption).not.toHaveText(said);
    said = await readWords(caption);
    await expect.poll(speech.text).toContain(said);
    const [announcement, ...others] = await speech.all();
    expect([announcement.startsWith(said), others]).toEqual([true, []]);
    await expect(page.getByText(said, { exact: true })).toHaveCount(1);
    await speech.forget();
    await page.keyboard.press('PageDown');
  }
});

test('a question is followed by its choices in order, and a choice by only its verdict', async ({
  page,
}) => {
  const speech = await listen(page);
  await page.goto(`./#${lesson('01-first-customer', 5)}`);
  await new Paxoscope(page).button('Next').click();
  await expect.poll(speech.text).toMatch(/Who gets the seat\? A Ann, .*\. B Bob, .*\. C Both/);
  await speech.forget();
  await page.getByRole('button', { name: /^C Both/ }).press('Enter');
  await expect.poll(speech.text).toMatch(/^Right\. You chose “Both of them”\. \w/);
  await page.keyboard.press('PageDown');
  await expect(new Paxoscope(page).button('Next')).toBeFocused();
});

test('a question’s choices are the next heading and the next controls after it', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(`./#${lesson('01-first-customer', 5)}`);
  const scope = new Paxoscope(page);
  await scope.button('Next').click();
  await expect(page.getByRole('heading', { level: 2 }).first()).toHaveText('Choices');
  const controls = page.locator('.presentation').getByRole('button');
  const terms = await scope.panel('Caption').getByRole('button').count();
  await expect(controls.nth(terms)).toHaveAccessibleName(/^A Ann/);
});

test('a glossary term is a button for Enter and Space, which keep the slide', async ({ page }) => {
  await page.goto(`./#${lesson('06-holes', 2)}`);
  const term = new Paxoscope(page).panel('Caption').getByRole('button').first();
  await term.focus();
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Tab');
  for (const key of ['Enter', 'Space'])
    for (const expanded of ['true', 'false']) {
      await page.keyboard.press(key);
      await expect(term).toHaveAttribute('aria-expanded', expanded);
    }
  await expect(page.getByRole('list', { name: /^Slide 2 of/ })).toBeVisible();
});

test('a log cell’s text has the state that its fill shows', async ({ page }) => {
  await page.goto('./#view=sandbox');
  const scope = new Paxoscope(page);
  await scope.button('Block garbage collection').click();
  await expect(scope.button('Pause')).toBeVisible();
  await page.keyboard.press('End');
  const cell = (slot: number) => page.getByRole('gridcell', { name: `S1, instance ${slot},` });
  await expect(cell(3)).toHaveText('a=4, forgotten');
  await expect(cell(4)).toHaveText('a=5, applied');
});

test('after an exercise, the focus goes to Next', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto(`./#${lesson('01-first-customer', 4)}`);
  const deliver = scope.panel('Exercise').getByRole('button', { name: /^Deliver/ });
  for (let move = 0; move < 2; move++) await deliver.first().press('Enter');
  await expect(scope.panel('Verdict')).toContainText('Solved');
  await page.keyboard.press('PageDown');
  await expect(scope.button('Next')).toBeFocused();
});

test('under Play, each caption of an experiment is said once and in order', async ({ page }) => {
  const speech = await listen(page);
  const scope = new Paxoscope(page);
  await page.clock.install();
  await page.goto('./#view=sandbox');
  await expect(scope.button('Put')).toBeVisible();
  await scope.stopClock();
  await scope.button('Make a hole').click();
  await scope.playUntil(scope.button('Pause'));
  const captions = new Set<string>();
  while (await scope.button('Pause').isVisible()) {
    await page.clock.runFor(400);
    captions.add(await readWords(scope.narration));
  }
  await page.clock.runFor(1000);
  expect(captions.size).toBeGreaterThan(4);
  const said = await speech.all();
  const heard = said.flatMap((words) => [...captions].filter((one) => words.includes(one)));
  expect(heard).toEqual([...captions]);
});

test('Practice says a verdict’s reason after its focused title', async ({ page }) => {
  const speech = await listen(page);
  await page.goto('./#view=practice&problem=change');
  await page.getByRole('button', { name: 'Safe', exact: true }).press('Enter');
  await expect(page.getByRole('heading', { name: /^(Right|Not quite)/ })).toBeFocused();
  const [firstWords] = /^[\w ]+/.exec(await readWords(page.locator('.verdict-box p')));
  await expect.poll(speech.text).toContain(firstWords);
  expect(await speech.text()).not.toMatch(/Right:|Not quite:/);
});

async function followSkipLink(page: Page, tabs: number): Promise<void> {
  await page.reload();
  await expect(page.locator('.announcer')).toBeAttached();
  await expect(page.getByRole('main')).toBeVisible();
  for (let press = 0; press < tabs; press++) await page.keyboard.press('Tab');
  await expect(page.locator('.skip-link:focus')).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Enter');
}

test('skip links lead to Put, the picture and Play within four presses', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await followSkipLink(page, 1);
  await expect(scope.button('Put')).toBeFocused();
  await followSkipLink(page, 2);
  await expect(scope.panel('Timeline').locator(':focus')).toHaveCount(1);
  await followSkipLink(page, 3);
  await expect(scope.button('Play')).toBeFocused();

  await page.goto(`./#${lesson('01-first-customer', 10)}`);
  await followSkipLink(page, 2);
  await expect(page.locator('main :focus')).toHaveCount(1);
  await followSkipLink(page, 3);
  await expect(scope.button('Next')).toBeFocused();
});

test('the timeline is read in the order of time, under its headings', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await scope.button('Make a hole').click();
  await scope.toEnd();
  await expect(scope.panel('Timeline')).toMatchAriaSnapshot(`
    - heading "Timeline" [level=2]
    - group /^Space-time diagram/:
      - group:
        - heading /^instance 2 tried/ [level=3]
        - button /request C1.3, C1 to S1/
        - button /^prepare 1.S1, S1 to S2/
        - 'img "S1: crashed"'
        - heading /^instance 3/ [level=3]
        - heading /^instance 2 again/ [level=3]
        - button /reply C1.3/
  `);
});

test('a retry and the marks of Ballots begin their names with their visible words', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#view=sandbox');
  await scope.button('Put').click();
  await scope.toEnd();
  await expect(scope.onTimeline(/^request a=x: request C1\.1/)).toBeAttached();
  await scope.onTimeline(/^reply ok: reply C1\.1/).press('Enter');
  await scope.toEnd();
  await expect(scope.onTimeline(/^retry C1\.1, C1 to S\d/).first()).toBeAttached();
  await scope.pictureChoice('Ballots').click();
  await expect(scope.onTimeline(/^promised: prepare 1\.S1, S1 to S2/)).toBeAttached();
  await expect(scope.onTimeline(/^accepted: accept 1\.S1, S1 to S2/)).toBeAttached();
});

test('a leader’s message is named by its label’s word', async ({ page }) => {
  await page.goto(`./#${lesson('10-takeover', 6)}`);
  const accept = new Paxoscope(page).onTimeline('accept 1.S1, S1 to S2, slot 1: X');
  await expect(accept).toHaveAccessibleName('accept 1.S1 slot 1: accept 1.S1, S1 to S2, slot 1: X');
  await expect(accept).toHaveAccessibleDescription(/^accept\. in flight/);
});

test('a highlighted arrow says so in the editor', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await scope.button('Put').click();
  await scope.toEnd();
  await scope.choose('More', 'Write a lesson');
  await page.getByRole('textbox', { name: 'Caption' }).fill('A caption');
  await page.keyboard.press('Enter');
  const reply = page.getByRole('button', { name: /^reply.*S1 to C1/ });
  await expect(reply).toHaveAttribute('aria-pressed', 'false');
  await reply.press('Enter');
  await expect(reply).toHaveAttribute('aria-pressed', 'true');
});

test('an unreadable log is an alert', async ({ page }) => {
  await page.goto('./#view=check');
  const file = { name: 'a.log', mimeType: 'text/plain', buffer: Buffer.from('hello\nworld\n') };
  await page.locator('input[type="file"]').first().setInputFiles(file);
  await expect(page.getByRole('alert')).toContainText('This log could not be read');
});
