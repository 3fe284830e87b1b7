import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { FrameLocator, Page } from '@playwright/test';
import { axe } from '../support/axe.ts';
import { CHECKOUT_DIR } from '../support/installedPackage.ts';
import { findLayoutProblems } from '../support/layoutProblems.ts';
import { StaticHost } from '../support/staticHost.ts';
import { test as base, expect } from '../support/test.ts';

const LESSON = 'scenario=course/06-holes';
const EXERCISE = `${LESSON}-exercise`;

const require = createRequire(import.meta.url);
const HOST_FILES = {
  '/reveal.js': require.resolve('reveal.js'),
  '/reveal.css': require.resolve('reveal.js/reveal.css'),
  '/reveal-paxoscope.js': join(CHECKOUT_DIR, 'dist/reveal-paxoscope.js'),
};

const test = base.extend<{
  host(body: string): Promise<void>;
  frame(options: string): string;
  sitePath: string;
  site: StaticHost;
}>({
  sitePath: ['/paxos/', { option: true }],
  site: ({ sitePath }, use) => use(new StaticHost(sitePath)),
  /** Opens a page with this body on another origin. */
  async host({ page, misdeeds }, use) {
    let html = '';
    const server = createServer(({ url }, response) => {
      const file = HOST_FILES[url];
      if (file) response.end(readFileSync(file));
      else response.writeHead(200, { 'Content-Type': 'text/html; charset=utf-8' }).end(html);
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const address = `http://127.0.0.1:${server.address().port}/`;
    await use(async (body) => {
      html = `<!doctype html><title>Host</title>${body}`;
      await page.goto(address);
    });
    server.close().closeAllConnections();
    misdeeds.externalRequests = misdeeds.externalRequests.filter((url) => !url.startsWith(address));
  },
  frame: ({ baseURL }, use) =>
    use((options) => `<iframe src="${baseURL}#embed&${options}" width=720 height=450></iframe>`),
});
test.use({ contextOptions: { reducedMotion: 'reduce' } });

const createDeck = (...slides: string[]): string => createDeckWith('', ...slides);

const createDeckWith = (settings: string, ...slides: string[]): string => `
  <link rel="stylesheet" href="/reveal.css">
  <div class="reveal"><div class="slides">
    ${slides.map((slide, i) => `<section id="s${i}">${slide}</section>`).join('')}
  </div></div>
  <script>
    const answered = new Set();
    addEventListener('message', ({ source }) => answered.add(source));
  </script>
  <script src="/reveal.js"></script>
  <script src="/reveal-paxoscope.js"></script>
  <script>Reveal.initialize({ plugins: [RevealPaxoscope], transition: 'none', ${settings} });</script>`;

const waitForDeck = (page: Page, frames: number) =>
  expect.poll(() => page.evaluate('Reveal.isReady() && answered.size')).toBe(frames);

async function pressTo(page: Page, key: string, deckSlide: number): Promise<void> {
  await page.keyboard.press(key);
  await expect(page.locator('section.present')).toHaveId(`s${deckSlide}`);
}

const expectSlide = (frame: FrameLocator, slide: number) =>
  expect(frame.getByRole('list', { name: `Slide ${slide} of` })).toBeVisible();

const button = (scope: Page | FrameLocator, name: string) =>
  scope.getByRole('button', { name, exact: true });

test('an embed leaves the focus with its host', async ({ page, host, frame }) => {
  await host(`<input aria-label="Notes" autofocus>${frame(LESSON)}`);
  const lesson = page.frameLocator('iframe');
  await expectSlide(lesson, 1);
  await button(lesson, 'Next').dispatchEvent('click');
  await expectSlide(lesson, 2);
  await expect(page.getByLabel('Notes')).toBeFocused();
});

test('a clicker takes a reveal.js deck through a lesson, in both directions', async ({
  page,
  host,
  frame,
}) => {
  await host(createDeck('Before', frame(`${LESSON}&slides=3-4`), frame(EXERCISE), 'After'));
  await waitForDeck(page, 2);
  const [lesson, exercise] = [page.frameLocator('#s1 iframe'), page.frameLocator('#s2 iframe')];
  const question = lesson.getByRole('region', { name: 'Options:' });

  await pressTo(page, 'PageDown', 1);
  await expectSlide(lesson, 1);
  await page.keyboard.press('PageDown');
  // From here on, the keys go to the frame.
  await question.getByRole('button').first().click();
  await page.keyboard.press('PageDown');
  await expect(lesson.getByText('(your answer)')).toBeVisible();
  await pressTo(page, 'PageDown', 2);
  await page.keyboard.press('PageDown');
  await expect(exercise.getByText('Skip this exercise?')).toBeVisible();
  await pressTo(page, 'PageDown', 3);

  await pressTo(page, 'PageUp', 2);
  await pressTo(page, 'PageUp', 1);
  await expectSlide(lesson, 2);
  await page.keyboard.press('PageUp');
  await expect(question).toBeVisible();
  await page.keyboard.press('PageUp');
  await expect(question).toBeHidden();
  await pressTo(page, 'PageUp', 0);
});

test('the plugin follows the keyboard settings of the deck', async ({ page, host, frame }) => {
  const deck = createDeckWith("embedded: true, keyboardCondition: 'focused'", frame(LESSON));
  await host(`<h1>Notes</h1><div style="height: 600px">${deck}</div>`);
  await waitForDeck(page, 1);
  // The plugin stops the keys that it takes.
  await page.evaluate('passed = []; document.onkeydown = ({ key }) => void passed.push(key); 0');
  async function expectPassed(key: string): Promise<void> {
    await page.keyboard.press(key);
    expect(await page.evaluate('passed.splice(0)')).toEqual([key]);
  }
  const configure = (settings: string) => page.evaluate(`Reveal.configure({ ${settings} })`);

  await page.getByRole('heading', { name: 'Notes' }).click();
  await expectPassed('PageDown');
  await page.locator('.reveal').click({ position: { x: 5, y: 5 } });
  await page.keyboard.press('PageDown');
  await expectSlide(page.frameLocator('iframe'), 2);

  await configure('keyboardCondition: () => false');
  await expectPassed('PageUp');
  await configure('keyboardCondition: null, keyboard: false');
  await expectPassed('PageUp');
  await configure("keyboard: { 33: null, 38: 'prev' }");
  await expectPassed('PageUp');
  await page.keyboard.press('ArrowUp');
  await expectSlide(page.frameLocator('iframe'), 1);
});

test('the clicker plays a solution in a lazily loaded frame', async ({ page, host, frame }) => {
  await host(createDeck('Before', frame(EXERCISE).replace('src=', 'data-src='), 'After'));
  await waitForDeck(page, 0);
  await pressTo(page, 'PageDown', 1);
  await waitForDeck(page, 1);
  const exercise = page.frameLocator('iframe');
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageUp');
  await expect(exercise.getByRole('heading', { name: 'Solution' })).toBeVisible();
  const verdict = exercise.getByRole('region', { name: 'Verdict' }).getByRole('heading');
  const lastEvent = exercise.locator('.exercise-narration');
  while (!(await verdict.isVisible())) {
    const before = await lastEvent.innerText();
    await page.keyboard.press('PageDown');
    await expect(lastEvent).not.toHaveText(before);
  }
  await pressTo(page, 'PageDown', 2);
});

test('a broken frame or the sandbox never traps the clicker', async ({ page, host, frame }) => {
  const missing = frame(LESSON).replace('#', 'missing/#');
  await host(createDeck(missing, frame(`${LESSON}&slides=9-99`), frame('view=sandbox'), 'After'));
  await waitForDeck(page, 1);
  for (const [i, text] of ['no such file', 'The slides are numbered 1 to'].entries()) {
    await page.frameLocator(`#s${i} iframe`).getByText(text).click();
    await expect(page.locator('iframe:focus')).toHaveCount(0);
    await expect.poll(() => page.evaluate('document.activeElement.tagName')).toBe('BODY');
    await pressTo(page, 'PageDown', i + 1);
  }
  await page.frameLocator('#s2 iframe').getByRole('textbox', { name: 'Key' }).click();
  await pressTo(page, 'PageDown', 3);
  await pressTo(page, 'PageUp', 2);
  await pressTo(page, 'PageUp', 1);
});

test('the deck and the lesson ignore messages from other windows', async ({
  page,
  host,
  frame,
}) => {
  await host(createDeck(`${frame(LESSON)}<iframe name="other" srcdoc="Other"></iframe>`, 'After'));
  await waitForDeck(page, 1);
  await page.frame('other').evaluate(() => {
    parent.frames[0].postMessage({ paxoscope: 'last' }, '*');
    parent.postMessage({ paxoscope: 'after-last' }, '*');
  });
  await waitForDeck(page, 2);
  await pressTo(page, 'PageDown', 0);
  await expectSlide(page.frameLocator('iframe >> nth=0'), 2);
});

test('snippets from Share disturb neither each other, the host nor saved data', async ({
  page,
  host,
}) => {
  await page.setViewportSize({ width: 2200, height: 720 });
  await page.goto(`./#view=stage&${LESSON}`);
  await button(page, 'Next').click();
  await button(page, 'Share').click();
  const what = page.getByRole('combobox', { name: 'What to embed' });
  const html = page.getByRole('textbox', { name: 'HTML to embed' });
  const snippets = [await html.inputValue()];
  await what.selectOption('A range of slides');
  await page.getByLabel('First and last slide').fill('5-99');
  await expect(page.getByText('The slides are numbered 1 to')).toBeVisible();
  await page.getByLabel('First and last slide').fill('5-6');
  snippets.push(await html.inputValue());
  expect((await axe(page).analyze()).violations).toEqual([]);
  await what.selectOption('This run, in the sandbox');
  snippets.push(await html.inputValue());
  await expect.poll(() => page.evaluate("localStorage['paxoscope.session']")).toBeTruthy();

  // The host is on the same site, so that its frames get the storage of the page above.
  await host(
    `<input autofocus><p style="height: 2000px"></p><div style="display: flex">${snippets.join('')}</div>`,
  );
  const readSaved = async () => {
    const cdp = await page.context().newCDPSession(page);
    const securityOrigin = new URL(page.frames()[1].url()).origin;
    const read = (isLocalStorage: boolean) =>
      cdp.send('DOMStorage.getDOMStorageItems', { storageId: { securityOrigin, isLocalStorage } });
    return [await read(true), await read(false)].map(({ entries }) => Object.fromEntries(entries));
  };
  const readHistory = () => page.evaluate('[history.length, location.href]');
  const [whole, range, sandbox] = [0, 1, 2].map((i) => page.frameLocator(`iframe >> nth=${i}`));
  await expectSlide(whole, 1);
  await expect(range.getByRole('list', { name: 'Slide 1 of 2' })).toBeVisible();
  await expect(button(sandbox, 'Put')).toBeVisible();
  await expect(page.locator('input')).toBeFocused();
  expect(await page.evaluate('scrollY')).toBe(0);
  const [saved, history] = [await readSaved(), await readHistory()];
  expect(saved[0]['paxoscope.progress']).toBe(
    'read:course/06-holes: at:course/06-holes:1 started:course/06-holes',
  );
  expect(saved[0]['paxoscope.regions']).toBeUndefined();

  await page.evaluate('scrollTo(0, document.body.scrollHeight)');
  await button(whole, 'Next').click();
  await page.keyboard.press('End');
  await expect(button(whole, 'From the beginning')).toBeVisible();
  await expectSlide(range, 1);
  await button(range, 'Next').click();
  for (const key of ['PageDown', 'v', 'o', 't']) await page.keyboard.press(key);
  await expectSlide(range, 2);
  await expect(range.getByRole('dialog')).toHaveCount(0);
  await sandbox.getByRole('radio', { name: 'Ballots' }).click();
  await button(sandbox, 'Put').click();
  await page.reload();
  await expectSlide(whole, 1);
  expect([await readSaved(), await readHistory()]).toEqual([saved, history]);

  await page.evaluate('scrollTo(0, document.body.scrollHeight)');
  const opened = page.context().waitForEvent('page');
  await range.getByRole('link', { name: 'Open in Paxoscope' }).click();
  await expect((await opened).getByRole('navigation', { name: 'Main' })).toBeVisible();
});

test('Open in Paxoscope continues at the frame’s slide or run', async ({ page, host, frame }) => {
  await host(frame(`${LESSON}&slides=4-9`) + frame('view=sandbox'));
  const [lesson, sandbox] = [0, 1].map((i) => page.frameLocator(`iframe >> nth=${i}`));
  async function openTab(embed: FrameLocator): Promise<Page> {
    const opened = page.context().waitForEvent('page');
    await embed.getByRole('link', { name: 'Open in Paxoscope' }).click();
    return opened;
  }
  await button(lesson, 'Slide 2').click();
  await expectSlide(await openTab(lesson), 5);
  await button(sandbox, 'Put').click();
  await expect(
    (await openTab(sandbox)).getByRole('list', { name: 'Latest request' }),
  ).toContainText('a=x');
});

test('an embedded slide prints as it looks', async ({ page, host, frame }) => {
  await host(frame(`${LESSON}&slides=7`));
  const body = page.frameLocator('iframe').locator('.slide-body');
  await expect(body.locator('.timeline > svg')).toBeVisible();
  const onScreen = await body.boundingBox();
  await page.emulateMedia({ media: 'print' });
  await expect(body).toHaveCSS('print-color-adjust', 'exact');
  expect(await body.boundingBox()).toEqual(onScreen);
});

test('the snippet from Share fits a phone', async ({ page, host }) => {
  await page.goto(`./#view=stage&${LESSON}`);
  await button(page, 'Share').click();
  await page.getByRole('combobox', { name: 'What to embed' }).selectOption('A range of slides');
  await page.getByLabel('First and last slide').fill('3-4');
  await host(await page.getByRole('textbox', { name: 'HTML to embed' }).inputValue());
  await expect(page.locator('iframe')).toHaveCSS('height', '450px');

  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.locator('iframe')).toHaveCSS('height', '700px');
  await expect(page.frameLocator('iframe').getByRole('region', { name: 'Log' })).toBeVisible();
  await expect.poll(() => findLayoutProblems(page.frames()[1])).toEqual([]);
});

test('a released snippet, which stays 450 px high, fits a phone', async ({
  page,
  host,
  baseURL,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await host(
    `<iframe src="${baseURL}#embed&${LESSON}&slides=6-8" width="720" height="450" style="max-width: 100%"></iframe>`,
  );
  const log = page.frameLocator('iframe').getByRole('region', { name: 'Log' });
  await expect(log).toBeVisible();
  await expect.poll(() => findLayoutProblems(page.frames()[1])).toEqual([]);
  for (const row of ['S1', 'S2', 'S3'])
    await expect(log.locator('.log-name', { hasText: row })).toBeInViewport({ ratio: 0.99 });
});

test.describe('a static build in a frame on another site', () => {
  test.use({
    async baseURL({ site }, use) {
      // The surrounding page is on 127.0.0.1.
      await use((await site.start()).replace('127.0.0.1', 'localhost'));
      await site.stop();
    },
  });

  async function turnSlide(scope: Page | FrameLocator): Promise<void> {
    await button(scope, 'Next').click();
    await expect(scope.getByRole('list', { name: 'Slide 2 of' })).toBeVisible();
    await expect(scope.getByRole('alert')).toHaveCount(0);
  }

  test('opens without an error when storage is denied', async ({ page, host, frame }) => {
    await page.addInitScript(denyStorage);
    await page.setViewportSize({ width: 1600, height: 720 });
    await host(frame(LESSON) + frame(`${LESSON}&offline`));
    await turnSlide(page.frameLocator('iframe >> nth=0'));
    await turnSlide(page.frameLocator('iframe >> nth=1'));
    // Only the full page keeps progress, so only it has any to lose.
    await page.goto(`./#view=stage&${LESSON}`);
    await page.getByRole('button', { name: 'Next', exact: true }).click();
    await expect(page.getByRole('list', { name: 'Slide 2 of' })).toBeVisible();
    await expect(page.getByRole('alert')).toContainText('progress and scores are not saved');
  });

  test('makes an offline copy only if its address asks for one', async ({
    page,
    host,
    frame,
    site,
  }) => {
    const embed = page.frameLocator('iframe');
    await host(frame(LESSON));
    await turnSlide(embed);
    await page.waitForLoadState('networkidle');
    expect(site.requests).not.toContain('service-worker.js');

    await host(frame(`${LESSON}&offline`));
    await turnSlide(embed);
    const isDenied = await page.frames()[1].evaluate(() =>
      navigator.serviceWorker.getRegistration().then(
        () => false,
        () => true,
      ),
    );
    test.skip(isDenied, 'This browser blocks third-party storage, as Debian’s full Chromium does');
    await page
      .frames()[1]
      .waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');
    site.isOnline = false;
    await page.reload();
    await turnSlide(embed);
  });
});

/** What Chromium does where cookies are blocked. Its headless shell has no such setting. */
function denyStorage(): void {
  const deny = (): never => {
    throw new DOMException('The request was denied.', 'SecurityError');
  };
  for (const name of ['localStorage', 'sessionStorage'])
    Object.defineProperty(window, name, { get: deny, configurable: true });
  navigator.locks.request = async () => deny();
  navigator.serviceWorker.register = async () => deny();
  Object.defineProperty(navigator.serviceWorker, 'ready', { get: async () => deny() });
}

test('_headers lets static hosts be embedded', () => {
  const headers = readFileSync(join(CHECKOUT_DIR, 'dist/_headers'), 'utf8');
  expect(headers).toContain('Content-Security-Policy');
  expect(headers).not.toMatch(/frame/i);
});

test('a slow device opens the same slide as a fast one', async ({ page }) => {
  // Every frame's time for simulating is used up at once.
  await page.addInitScript(() => {
    let now = 0;
    performance.now = () => (now += 20);
  });
  await page.goto(`./#embed&${LESSON}&slides=3-4`);
  await expect(page.locator('.presentation-caption')).toContainText('S3 does learn instance 1');
});

test.describe('at 720x450', () => {
  test.use({ viewport: { width: 720, height: 450 } });

  for (const [name, options, presses, shown] of [
    ['a timeline', `${LESSON}&slides=2`, 0, 'Timeline'],
    ['a log and a question', `${LESSON}&slides=3-4`, 1, 'Options:'],
    ['a cluster', 'scenario=course/02-two-phases&slides=2', 0, 'Cluster'],
    ['an exercise', EXERCISE, 0, 'Exercise'],
    ['the sandbox', 'view=sandbox', 0, 'Timeline'],
  ] as const)
    test(`${name} fits, and axe finds nothing`, async ({ page }) => {
      await page.goto(`./#embed&${options}`);
      await expect(page.getByRole('link', { name: 'Open in Paxoscope' })).toBeVisible();
      for (let i = 0; i < presses; i++) {
        await expect(page.locator('.presentation-caption')).toBeVisible();
        await page.getByRole('button', { name: 'Next', exact: true }).click();
      }
      await expect(page.getByRole('region', { name: shown })).toBeInViewport({ ratio: 0.99 });
      expect(await page.evaluate('document.documentElement.scrollHeight')).toBe(450);
      await expect.poll(() => findLayoutProblems(page)).toEqual([]);
      expect((await axe(page).analyze()).violations).toEqual([]);
    });

  test('a sandbox is the one picture with a hint, unless the address asks for panels', async ({
    page,
  }) => {
    const hint = page.getByText('Click an arrow to drop it, or a server to crash it.');
    await page.goto('./#embed&view=sandbox');
    await expect(hint).toBeInViewport();
    await expect(page.getByRole('region', { name: 'Log' })).toBeInViewport({ ratio: 0.99 });
    await expect(page.getByRole('button', { name: 'Make a hole' })).toHaveCount(0);
    for (const [options, panel] of [
      ['view=bench', 'Inspector'],
      ['view=sandbox&regions=cluster;log', 'Cluster'],
    ]) {
      await page.goto('about:blank');
      await page.goto(`./#embed&${options}`);
      await expect(page.getByRole('region', { name: panel, exact: true })).toBeVisible();
      await expect(hint).toHaveCount(0);
    }
  });
});

test.describe('in a frame with a sandbox', () => {
  const DOCUMENTED = /`(allow-scripts [^`]+)`/.exec(
    readFileSync(join(CHECKOUT_DIR, 'docs/hosting.md'), 'utf8'),
  )[1];
  const sandbox = (iframe: string, withheld = '') =>
    iframe.replace(
      ' ',
      ` sandbox="${DOCUMENTED.split(' ')
        .filter((one) => one !== withheld)
        .join(' ')}" `,
    );

  async function openTab(page: Page): Promise<Page> {
    const opened = page.context().waitForEvent('page');
    await page.frameLocator('iframe').getByRole('link', { name: 'Open in Paxoscope' }).click();
    return opened;
  }

  async function printHandout(tab: Page): Promise<void> {
    await tab.getByRole('button', { name: 'Present' }).click();
    await tab.evaluate(() =>
      addEventListener('beforeprint', () => document.body.toggleAttribute('data-printed', true)),
    );
    await tab.getByRole('menuitem', { name: 'Handout' }).click();
    await tab.getByRole('dialog').getByRole('button', { name: 'Print' }).click();
  }

  test('the manual’s attribute lets a tab of the embed print', async ({ page, host, frame }) => {
    await host(sandbox(frame(LESSON)));
    const tab = await openTab(page);
    await printHandout(tab);
    await expect(tab.locator('body')).toHaveAttribute('data-printed');
    await expect(tab.getByText('sandbox attribute')).toHaveCount(0);
  });

  test('a tab that may not print names the cause', async ({ page, host, frame, baseURL }) => {
    await host(sandbox(frame(LESSON), 'allow-popups-to-escape-sandbox'));
    const tab = await openTab(page);
    await printHandout(tab);
    await expect(tab.getByRole('dialog').getByRole('alert')).toContainText(
      'allow-popups-to-escape-sandbox',
    );
    await tab.evaluate((address) => location.assign(address), `${baseURL}?again#view=reference`);
    await tab.getByRole('button', { name: 'Print' }).click();
    await expect(tab.getByText('allow-popups-to-escape-sandbox')).toBeVisible();
  });

  for (const [withheld, options, role, name] of [
    ['allow-popups', LESSON, 'link', 'Open in Paxoscope'],
    ['allow-forms', 'view=sandbox', 'button', 'Put'],
  ] as const)
    test(`a click that needs ${withheld} names it`, async ({ page, host, frame }) => {
      await host(sandbox(frame(options), withheld));
      const embed = page.frameLocator('iframe');
      await embed.getByRole(role, { name }).click();
      await expect(embed.getByText(`add ${withheld} to the frame’s sandbox`)).toBeVisible();
    });

  test('an embed that cannot start names the cause', async ({ page, host, frame }) => {
    await host(sandbox(frame(LESSON), 'allow-same-origin'));
    await expect(page.frameLocator('iframe').getByText('allow-same-origin')).toBeVisible();
    await expect(page.frameLocator('iframe').getByText('npm start')).toBeHidden();
  });
});
