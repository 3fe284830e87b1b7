import { readFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import type { Download, Page } from '@playwright/test';
import { Paxoscope } from '../support/paxoscope.ts';
import { type FrameClock, installFrameClock } from '../support/slideFrames.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

async function take(page: Page, name: string): Promise<{ file: Download; path: string }> {
  const [what] = name.split(' as ');
  await page.getByRole('combobox', { name: 'What to draw' }).selectOption(what);
  const started = page.waitForEvent('download');
  await page.getByRole('dialog', { name: 'Share' }).getByRole('button', { name }).click();
  const file = await started;
  const path = test.info().outputPath(file.suggestedFilename());
  await file.saveAs(path);
  return { file, path };
}

/** Reports how a file parses and any external references in it. */
async function inspect(page: Page, text: string) {
  return page.evaluate((source) => {
    const picture = new DOMParser().parseFromString(source, 'image/svg+xml');
    const elements = [...picture.querySelectorAll('*')];
    const values = elements.flatMap((element) =>
      element.getAttributeNames().map((name) => [name, element.getAttribute(name) ?? ''] as const),
    );
    return {
      wellFormed: picture.querySelector('parsererror') === null,
      root: picture.documentElement.localName,
      active: elements.filter(({ localName }) =>
        /^(script|foreignObject|a|use|image|animate|set)$/.test(localName),
      ).length,
      reaching: values.filter(
        ([name, value]) => /^(on|href|xlink|src|class)/.test(name) || /url\((?!#)/.test(value),
      ).length,
      addresses: [
        ...(picture.querySelector('style')?.textContent ?? '').matchAll(/url\(([^)]{0,15})/g),
      ].map(([, address]) => address),
      messages: picture.querySelectorAll('[data-message]').length,
      texts: [...picture.querySelectorAll('text')].map((element) => element.textContent ?? ''),
    };
  }, text);
}

for (const theme of ['light', 'dark'] as const) {
  test(`timeline and log as SVG and PNG, ${theme}`, async ({ page, context }) => {
    test.slow();
    const scope = new Paxoscope(page);
    await page.emulateMedia({ colorScheme: theme });
    await scope.openPaused();
    await scope.step(8);
    await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
    const sentence = (await scope.narration.textContent()) ?? '';
    const drawn = await scope.panel('Timeline').locator('.timeline-arrow').count();
    expect(drawn).toBeGreaterThan(4);
    const cells = await scope.panel('Log').locator('.log-cell .log-value').allTextContents();

    // The files must also be harmless and complete on a page without the security policy.
    const alone = await context.newPage();
    const asked: string[] = [];
    alone.on('request', (request) => asked.push(request.url()));

    await scope.button('Share').click();
    const timeline = await take(page, 'Timeline as SVG');
    expect(timeline.file.suggestedFilename()).toMatch(/^paxoscope-timeline-[a-z-]+-step-008\.svg$/);
    const found = await inspect(alone, await readFile(timeline.path, 'utf8'));
    expect(found).toMatchObject({ wellFormed: true, root: 'svg', active: 0, reaching: 0 });
    // The font is embedded.
    expect(new Set(found.addresses)).toEqual(new Set(['data:font/woff2']));
    expect(found.messages).toBe(drawn);
    expect(found.texts.join(' ')).toContain(sentence);
    expect(found.texts).toContain('S1');

    const log = await take(page, 'Log as SVG');
    const grid = await inspect(alone, await readFile(log.path, 'utf8'));
    expect(grid).toMatchObject({ wellFormed: true, root: 'svg', active: 0, reaching: 0 });
    for (const text of ['S1', 'promised', '1.S1', ...cells]) expect(grid.texts).toContain(text);
    // Each row has a Min for screen readers too, but only the labels are drawn.
    const labels = await page.locator('.log-label[data-kind="boundary"]').allTextContents();
    expect(labels).toContain('Min 0');
    expect(grid.texts.filter((text) => text.startsWith('Min'))).toEqual(labels);

    // Opened directly, the file must be self-contained.
    for (const { path } of [timeline, log]) {
      await alone.goto(pathToFileURL(path).href);
      expect(await alone.evaluate(() => document.documentElement.localName)).toBe('svg');
      expect(await alone.evaluate(() => document.fonts.check('12px "Inter Variable"'))).toBe(true);
      await alone.screenshot({ path: `${path}.png` });
    }
    await alone.goto('about:blank');
    for (const [name, vector] of [
      ['Timeline as PNG', timeline],
      ['Log as PNG', log],
    ] as const) {
      const { path } = await take(page, name);
      const bytes = await readFile(path);
      expect(bytes.subarray(1, 4).toString()).toBe('PNG');
      const width = Number(/ width="(\d+)"/.exec(await readFile(vector.path, 'utf8'))?.[1]);
      expect(bytes.readUInt32BE(16)).toBe(2 * width);
      const { ground, inks } = await coloursIn(alone, bytes.toString('base64'));
      expect(ground).toBe(theme === 'light' ? '255,255,255' : '20,23,29');
      expect(inks).toBeGreaterThan(20);
    }
    expect(asked.filter((url) => !/^(file|data):/.test(url))).toEqual([]);
  });
}

test('on a phone, a panel out of view catches up when exported, scrolled to or left alone', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await page.setViewportSize({ width: 390, height: 600 });
  await page.addInitScript(installFrameClock);
  await scope.openPaused('opening&regions=cluster,inspector,log,timeline');
  await scope.button('Controls').click();
  const timeline = scope.panel('Timeline');
  await expect(timeline).not.toBeInViewport();
  const getArrows = () =>
    timeline.locator('.timeline-arrow').evaluateAll((all) => all.map((one) => one.outerHTML));
  const advanceFrames = (count: number) =>
    page.evaluate((count) => {
      for (let i = 0; i < count; i++) (window as unknown as FrameClock).advanceFrame(16);
    }, count);
  async function stepUnseen(): Promise<string[]> {
    const before = await getArrows();
    await scope.step(4);
    expect(await getArrows()).toEqual(before);
    return before;
  }
  // From here on, no frame passes unless the test says so.
  await advanceFrames(1);

  let stale = await stepUnseen();
  await advanceFrames(30);
  await expect.poll(getArrows).not.toEqual(stale);

  stale = await stepUnseen();
  await scope.button('Share').click();
  const svg = await readFile((await take(page, 'Timeline as SVG')).path, 'utf8');
  expect(await getArrows()).not.toEqual(stale);
  expect(svg.match(/ data-message=/g)).toHaveLength((await getArrows()).length);
  await page.keyboard.press('Escape');

  stale = await stepUnseen();
  await timeline.scrollIntoViewIfNeeded();
  await expect.poll(getArrows).not.toEqual(stale);
});

test('presentation and cluster export at slide size, with or without the caption', async ({
  page,
  context,
}) => {
  const scope = new Paxoscope(page);
  await scope.openPaused('multi/hole-takeover');
  await scope.button('Next slide').click();
  await expect(page.locator('.caption')).toContainText('have promised');
  await scope.button('Share').click();
  const alone = await context.newPage();
  const presentation = await take(page, 'Presentation as SVG');
  const found = await inspect(alone, await readFile(presentation.path, 'utf8'));
  expect(found).toMatchObject({ wellFormed: true, root: 'svg', active: 0, reaching: 0 });
  expect(found.texts.join(' ')).toContain('have promised');
  // The heading of the log's numbers.
  expect(found.texts).toContain('slot');
  expect(found.texts).not.toContain('…');

  const bytes = await readFile((await take(page, 'Presentation as PNG')).path);
  expect([bytes.readUInt32BE(16), bytes.readUInt32BE(20)]).toEqual([2560, 1440]);

  await page.getByRole('checkbox', { name: 'with the caption' }).uncheck();
  const cluster = await inspect(
    alone,
    await readFile((await take(page, 'Cluster as SVG')).path, 'utf8'),
  );
  expect(cluster.texts).toContain('S3');
  expect(cluster.texts.join(' ')).not.toContain('have promised');
  expect(cluster.texts).not.toContain('slot');
});

/** The corner's colour and the number of distinct colours. */
function coloursIn(page: Page, base64: string): Promise<{ ground: string; inks: number }> {
  return page.evaluate(async (data) => {
    const image = new Image();
    image.src = `data:image/png;base64,${data}`;
    await image.decode();
    const canvas = document.createElement('canvas');
    canvas.width = image.width;
    canvas.height = image.height;
    const context = canvas.getContext('2d') as CanvasRenderingContext2D;
    context.drawImage(image, 0, 0);
    const { data: dots } = context.getImageData(0, 0, image.width, image.height);
    const colours = new Set<string>();
    for (let i = 0; i < dots.length; i += 4)
      colours.add(`${dots[i]},${dots[i + 1]},${dots[i + 2]}`);
    return { ground: `${dots[0]},${dots[1]},${dots[2]}`, inks: colours.size };
  }, base64);
}

test('an image of a slide has its banner', async ({ page }) => {
  await page.goto('./#view=stage&scenario=course/01-first-customer');
  await page.getByRole('button', { name: 'Slide 6', exact: true }).click();
  await expect(page.locator('.slide-banner')).toBeVisible();
  const scope = new Paxoscope(page);
  await scope.button('Open in sandbox').click();
  await expect(scope.button('Step back')).toBeVisible();
  await scope.button('Share').click();
  const { path } = await take(page, 'Presentation as SVG');
  const { texts } = await inspect(page, await readFile(path, 'utf8'));
  expect(texts.join(' ')).toMatch(/Safety violated\.\s+Two values:\s+Ann\s+and\s+Bob\s*\./);
});

test('the image of an opened column has the screen’s caption and text widths', async ({
  page,
  context,
}) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  for (const operation of ['Put', 'Get']) {
    await scope.button(operation).click();
    await expect(scope.button('Pause')).toBeVisible();
    await scope.toEnd();
  }
  await scope.pictureChoice('Instances').click();
  await scope
    .panel('Timeline')
    .getByRole('button', { name: /^Instance 0/ })
    .press('Enter');
  await expect(scope.narration).toContainText('chosen in instance 0');
  const caption = await scope.narration.textContent();
  const measureBallot = (shown: Page) =>
    shown
      .locator('text', { hasText: /^1\.S1$/ })
      .first()
      .evaluate(async (text: SVGTextElement) => {
        await document.fonts.ready;
        return text.getComputedTextLength();
      });
  const width = await measureBallot(page);

  await scope.button('Share').click();
  const { path } = await take(page, 'Timeline as SVG');
  const alone = await context.newPage();
  await alone.goto(pathToFileURL(path).href);
  expect((await alone.locator('text').allTextContents()).join(' ')).toContain(caption);
  expect(await measureBallot(alone)).toBeCloseTo(width, 0);
});

test('an exported log cuts a long value where the screen does', async ({ page, context }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: 'Real time' });
  await page.getByRole('textbox', { name: 'Value' }).fill('W'.repeat(200));
  await scope.button('Put').click();
  await expect(page.getByRole('gridcell', { name: /instance 0, decided/ })).toHaveCount(3);
  await expect(scope.button('Play')).toBeVisible();
  await expect(
    scope.panel('Log').locator('[data-spare-line] > .log-value', { hasText: 'WW' }),
  ).toHaveCount(3);

  await scope.button('Share').click();
  const { path } = await take(page, 'Log as SVG');
  const { texts } = await inspect(await context.newPage(), await readFile(path, 'utf8'));
  const laterLines = texts.filter((text) => text.startsWith('W'));
  expect(laterLines).toEqual(Array(3).fill(expect.stringMatching(/^W+…$/)));
});

for (const [form, [key, newKey], marks] of [
  ['a list', ['city', 'name'], ['(old)', 'name', '(missing)']],
  ['a table', ['a', 'b'], ['old', '–', 'old']],
])
  test(`an exported log marks a stale store that is ${form}`, async ({ page, context }) => {
    const scope = new Paxoscope(page);
    await page.goto('./#view=sandbox');
    async function put(name, value) {
      await page.getByRole('textbox', { name: 'Key' }).fill(name);
      await page.getByRole('textbox', { name: 'Value' }).fill(value);
      await scope.button('Put').click();
      await scope.toEnd();
    }
    await put(key, 'x');
    await scope.button('Crash server S3').click();
    await put(key, 'y');
    await put(newKey, 'z');
    await scope.button('Share').click();
    const { path } = await take(page, 'Log as SVG');
    const alone = await context.newPage();
    await alone.goto(pathToFileURL(path).href);
    const stale = await alone.locator('text[font-style="italic"]').allTextContents();
    expect(stale.slice(stale.indexOf('x'))).toEqual(['x', ...marks]);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('gridcell', { name: 'S3, key/value' })).toHaveText(`${key}: x`);
  });

test('without its embedded font, no text of a picture collides or is cut off', async ({
  page,
  context,
}) => {
  const scope = new Paxoscope(page);
  const alone = await context.newPage();
  const hasArial = await alone.evaluate(() => {
    const canvas = document.createElement('canvas').getContext('2d');
    canvas.font = '20px Arial, Helvetica, "Liberation Sans", monospace';
    return canvas.measureText('i').width < canvas.measureText('m').width;
  });
  test.skip(!hasArial, 'This machine has neither Arial nor a font of its widths.');
  await page.goto('./#view=sandbox');
  for (const experiment of ['Make a hole', 'Race two proposers', 'Block garbage collection']) {
    await scope.button(experiment).click();
    await expect(scope.button('Pause')).toBeVisible();
    await scope.toEnd();
    await scope.button('Share').click();
    const svg = await readFile((await take(page, 'Presentation as SVG')).path, 'utf8');
    await page.keyboard.press('Escape');
    await alone.setContent(svg.replace(/@font-face{[^}]*}/g, ''));
    const faults = await alone.locator('text').evaluateAll((texts) => {
      const edge = document.querySelector('svg').getBoundingClientRect().right;
      const boxes = texts.map((text) => text.getBoundingClientRect());
      const collide = (a: DOMRect, b: DOMRect): boolean =>
        Math.abs(a.bottom - b.bottom) < a.height / 4 &&
        Math.min(a.right, b.right) - Math.max(a.left, b.left) > a.height / 3;
      const words = texts.map((text) => text.textContent);
      return words.filter(
        (word, i) =>
          boxes[i].right > edge ||
          boxes.some((other, j) => words[j] !== word && collide(boxes[i], other)),
      );
    });
    expect(faults, experiment).toEqual([]);
  }
});

test('a right-to-left value stays in its cell', async ({ page, context }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await page.getByRole('textbox', { name: 'Value' }).fill('مرحبا');
  await scope.button('Put').click();
  await expect(scope.button('Pause')).toBeVisible();
  await scope.toEnd();
  await scope.button('Share').click();
  const alone = await context.newPage();
  await alone.goto(pathToFileURL((await take(page, 'Log as SVG')).path).href);
  const overhangs = await alone.locator('text', { hasText: 'مرحبا' }).evaluateAll((texts) =>
    texts.map((text) => {
      const own = text.getBoundingClientRect();
      // The last box that is drawn under the text's left end is its cell.
      const cell = [...document.querySelectorAll('rect')]
        .map((rect) => rect.getBoundingClientRect())
        .findLast(
          ({ left, right, top, bottom }) =>
            left <= own.left && own.left < right && top <= own.top + 2 && own.bottom - 2 <= bottom,
        );
      return own.right - cell.right;
    }),
  );
  // Three cells, three stores and the caption.
  expect(overhangs).toHaveLength(7);
  expect(Math.max(...overhangs)).toBeLessThan(0);
});
