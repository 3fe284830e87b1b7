import { gzipSync } from 'node:zlib';
import { sum } from 'd3-array';
import type { Browser, Page } from 'playwright-core';
import { closeFrameGate, installFrameGate } from './frameGate.ts';
import { type CpuMs, createPageMeter } from './meter.ts';

/** Measures a built page by driving its own buttons and slider. */
export interface PageBenchmarks {
  /** Mean cost per event while a step key is held, including the frames until the page is idle. */
  stepInSandbox(): Promise<CpuMs>;
  stepInPresentation(): Promise<CpuMs>;
  /**
   * Cost of each of 100 playback frames. `speed` is in virtual seconds per second; 0 means paused.
   */
  playInSandbox(scenario: string, speed: number): Promise<CpuMs[]>;
  /** Cost of each animated frame of a lesson in the presentation. */
  playLesson(lesson: string): Promise<CpuMs[]>;
  longRun(scenario: string, length: number): Promise<LongRunMetrics>;
  /**
   * Cost of each click on Step, with all panels visible and the timeline showing all `length`
   * events.
   */
  zoomedOut(length: number): Promise<CpuMs[]>;
  /** Loads the bare URL as a first-time visitor. */
  firstView(): Promise<FirstLoadMetrics>;
}

export interface LongRunMetrics {
  /** Cost per event of running to the end. */
  readonly played: CpuMs;
  /** History size per event. */
  readonly bytes: number;
  /** Cost of each slider drag to a random position in the second half of the run. */
  readonly seekCosts: readonly CpuMs[];
  /** Cost per event of stepping from there with a held key. */
  readonly stepped: CpuMs;
}

export interface FirstLoadMetrics {
  /** Main-thread time until the first contentful paint. */
  readonly paint: CpuMs;
  /** Compressed size of all scripts and styles loaded. */
  readonly bytes: number;
}

const SIZE = { width: 1366, height: 900 };
/** The presentation has left the lesson by then, and no events remain after its last step. */
const STEPS = { bench: 150, stage: 14, far: 40 };
const PLAYBACK_FRAMES = 100;
const SETTLE_FRAMES = 12;
const SEEKS = 60;
const SLIDES = 4;
const FRAMES_PER_SLIDE = 40;
const LONG_TIMEOUT = { timeout: 300_000 };
const STEP = 'button[aria-label="Step"]';
const NEXT = '.presentation-next';

/** Three clerks whose calls take about 250,000 events. */
const LONG_SCENARIO = JSON.stringify({
  format: 'paxoscope/1',
  title: 'Long',
  cluster: { protocol: 'multi', edition: 2, peers: 5, clerks: 3 },
  script: ['C1', 'C2', 'C3'].map((clerk) => ({
    repeat: {
      times: 4000,
      as: 'i',
      script: [{ call: { clerk, op: 'put', key: clerk, value: '$i' } }],
    },
  })),
});

export function createPageBenchmarks(browser: Browser, address: string): PageBenchmarks {
  async function open(hash: string, first: string, reducedMotion: 'reduce' | null = null) {
    const page = await browser.newPage({ viewport: SIZE, reducedMotion });
    await installFrameGate(page);
    await page.goto(`${address}#paused&${hash}`);
    await page.locator(first).waitFor();
    await page.evaluate(() => document.fonts.ready.then(() => {}));
    return page;
  }

  async function closing<T>(page: Page, visit: () => Promise<T>): Promise<T> {
    const found = await visit();
    await page.close();
    return found;
  }

  return {
    async stepInSandbox() {
      const page = await open('view=bench&scenario=opening', STEP);
      return closing(page, () => stepped(page, STEPS.bench));
    },
    async stepInPresentation() {
      const page = await open('view=stage&scenario=opening', NEXT, 'reduce');
      // In a what-if the presentation steps event by event. Here two servers race and a bystander
      // crashes.
      for (let slide = 0; slide < 3; slide++) await page.locator(NEXT).click();
      const server = page.getByRole('button', { name: 'S3: crash it' });
      await server.hover();
      await server.click();
      return closing(page, () => stepped(page, STEPS.stage));
    },
    async playInSandbox(scenario, speed) {
      const page = await open(`view=bench&scenario=${scenario}`, STEP);
      if (speed > 0)
        await page.getByRole('combobox', { name: 'Speed' }).selectOption(String(speed));
      const gate = await closeFrameGate(page);
      if (speed > 0) await gate.press('button[aria-label="Play"]');
      return closing(page, () => gate.renderFrames(PLAYBACK_FRAMES));
    },
    async playLesson(lesson) {
      const page = await open(`view=stage&scenario=${lesson}`, NEXT);
      const gate = await closeFrameGate(page);
      const costs: CpuMs[] = [];
      for (let slide = 0; slide < SLIDES; slide++)
        costs.push(await gate.press(NEXT), ...(await gate.renderFrames(FRAMES_PER_SLIDE)));
      return closing(page, async () => costs);
    },
    async longRun(scenario, length) {
      const page = await open(`view=bench&scenario=${scenario}`, STEP);
      const { cost, memory } = await createPageMeter(page);
      const before = await memory();
      const played = await cost(() => goTo(page, length));
      const bytes = (await memory()) - before;
      // Hold the mouse button, as in a real drag.
      await page.getByRole('slider', { name: 'Position' }).hover();
      await page.mouse.down();
      const sought = await seeks(page, length);
      await page.mouse.up();
      const ofEvents = { played: played / length, bytes: bytes / length };
      return closing(page, async () => {
        return { ...ofEvents, seekCosts: sought, stepped: await stepped(page, STEPS.far) };
      });
    },
    async zoomedOut(length) {
      const page = await open('view=bench&scenario=opening', STEP);
      const file = {
        name: 'long.json',
        mimeType: 'application/json',
        buffer: Buffer.from(LONG_SCENARIO),
      };
      await page.locator('input[type="file"]').setInputFiles(file);
      await page.getByRole('region', { name: 'Key/value' }).waitFor();
      await goTo(page, length);
      await page.getByRole('group', { name: /^Space-time diagram/ }).press('0');
      await page.getByText('only a sample of the messages').waitFor();
      const gate = await closeFrameGate(page);
      const costs: CpuMs[] = [];
      while (costs.length < STEPS.far) costs.push(await gate.press(STEP));
      return closing(page, async () => costs);
    },
    async firstView() {
      const page = await browser.newPage({ viewport: SIZE });
      const loaded = new Map<string, Promise<number>>();
      page.on('response', (response) => {
        if (!['script', 'stylesheet'].includes(response.request().resourceType())) return;
        const bytes = response.body().then((body) => gzipSync(body).length);
        loaded.set(response.url(), bytes);
      });
      const { cost } = await createPageMeter(page);
      const paint = await cost(async () => {
        await page.goto(address, { waitUntil: 'commit' });
        await page.waitForFunction(
          () => performance.getEntriesByName('first-contentful-paint').length > 0,
        );
      });
      await page.waitForLoadState('networkidle');
      return closing(page, async () => ({ paint, bytes: sum(await Promise.all(loaded.values())) }));
    },
  };
}

async function stepped(page: Page, count: number): Promise<CpuMs> {
  const gate = await closeFrameGate(page);
  const costs: CpuMs[] = [];
  while (costs.length < count) costs.push(await gate.hold('ArrowRight'));
  costs.push(...(await gate.renderFrames(SETTLE_FRAMES)));
  return sum(costs) / count;
}

async function goTo(page: Page, event: number): Promise<void> {
  await page.getByRole('button', { name: /go to event/ }).click();
  await page.getByRole('textbox', { name: /^Event number/ }).fill(String(event));
  await page.getByRole('button', { name: 'Go', exact: true }).click();
  await page.getByRole('button', { name: `event ${event}, go to event` }).waitFor(LONG_TIMEOUT);
}

async function seeks(page: Page, length: number): Promise<CpuMs[]> {
  const gate = await closeFrameGate(page);
  const costs: CpuMs[] = [];
  let random = 12345;
  while (costs.length < SEEKS) {
    random = (Math.imul(random, 1664525) + 1013904223) >>> 0;
    costs.push(await gate.seek(length / 2 + (random % (length / 2))));
  }
  return costs;
}
