import type { Browser, ViewportSize } from 'playwright-core';
import { closeFrameGate, installFrameGate } from './frameGate.ts';
import { type CpuMs, createPageMeter } from './meter.ts';

/** Drives the playback bar of any build by its accessible names, one frame at a time. */
export interface PlaybackDriver {
  getEventIndex(): Promise<number>;
  /** Clicks a button of the playback bar, and renders until the page has settled. */
  click(name: 'Step' | 'Play' | 'Pause'): Promise<CpuMs>;
  /** Moves the slider, and renders until the page has settled. */
  seek(eventIndex: number): Promise<CpuMs>;
  /** Presses the mouse button on the slider, runs `drag`, and releases the button. */
  whileDragging<T>(drag: () => Promise<T>): Promise<T>;
  /** Moves the slider, and renders until the event is shown. */
  dragSlider(eventIndex: number): Promise<CpuMs>;
  /** Like `dragSlider`, but also counts the panels that wait for the pointer to rest. */
  clickSlider(eventIndex: number): Promise<CpuMs>;
  renderFrame(): Promise<CpuMs>;
  /** Renders a frame after moving the mouse to that share of the timeline's width and height. */
  pointAtTimeline(across: number, down: number): Promise<CpuMs>;
  /** Renders until every panel has caught up. */
  rest(): Promise<unknown>;
  countElements(): Promise<number>;
  /** How much the JavaScript heap grew while the scenario ran to its end. */
  readonly retainedBytes: number;
  close(): Promise<void>;
}

export interface DriverOptions {
  readonly address: string;
  readonly viewport: ViewportSize;
  readonly view: 'sandbox' | 'bench';
  /** The text of a scenario file. Without one, the build opens its own copy of `opening`. */
  readonly scenario: string | null;
  /** The number of events in the scenario. */
  readonly length: number;
}

const DEFAULT_SPEED = '0.1';
/** Frames counted after a click, so that work put off until the next frames is included. */
const SETTLE_FRAMES = 2;
/** Frames counted after a click on the slider, by which time the page knows that no drag follows. */
const SLIDER_CLICK_FRAMES = 10;
/** Enough frames for throttled panels to catch up after a drag, after playing or out of view. */
const IDLE_FRAMES = 30;
const LOAD_TIMEOUT_MS = 300_000;

/** Opens the scenario, runs it to its end and pauses there. */
export async function openPlaybackDriver(
  browser: Browser,
  { address, viewport, view, scenario, length }: DriverOptions,
): Promise<PlaybackDriver> {
  const page = await browser.newPage({ viewport });
  page.setDefaultTimeout(LOAD_TIMEOUT_MS);
  await installFrameGate(page);
  if (scenario !== null)
    await page.route('**/scenarios/opening.json*', (route) =>
      route.fulfill({ contentType: 'application/json', body: scenario }),
    );
  await page.goto(`${address}#paused&view=${view}&scenario=opening`);
  const toolbar = page.getByRole('toolbar', { name: 'Playback' });
  const slider = toolbar.getByRole('slider', { name: 'Position' });
  // A phone keeps the speed and the steps behind this button, which earlier releases do not have.
  await slider.waitFor();
  const controls = page.getByRole('button', { name: 'Controls', exact: true, expanded: false });
  if (await controls.isVisible()) await controls.click();
  await toolbar.getByRole('combobox', { name: 'Speed' }).selectOption(DEFAULT_SPEED);
  // The controls close again after a choice.
  if (await controls.isVisible()) await controls.click();
  const { memory } = await createPageMeter(page);
  const bytesAtStart = await memory();
  await toolbar.getByRole('button', { name: 'Step', exact: true }).press('End');
  await slider.and(page.locator(`[aria-valuetext^="Event ${length} of "]`)).waitFor();
  await page.evaluate(() => document.fonts.ready.then(() => {}));
  const gate = await closeFrameGate(page);
  const sliderElement = await slider.elementHandle();
  await gate.renderFrames(IDLE_FRAMES);
  const retainedBytes = (await memory()) - bytesAtStart;

  const timeline = page.getByRole('region', { name: 'Timeline', exact: true });
  const settle = async (cost: CpuMs, frames = SETTLE_FRAMES) =>
    (await gate.renderFrames(frames)).reduce((sum, frame) => sum + frame, cost);

  return {
    async getEventIndex() {
      const text = await sliderElement?.getAttribute('aria-valuetext');
      return Number(text?.match(/^Event (\d+)/)?.[1]);
    },
    click: async (name) =>
      settle(await gate.press(`[role="toolbar"][aria-label="Playback"] [aria-label="${name}"]`)),
    seek: async (eventIndex) => settle(await gate.seek(eventIndex)),
    async whileDragging(drag) {
      const box = await sliderElement?.boundingBox();
      if (!box) throw new Error('The Position slider is not visible.');
      await page.mouse.move(box.x + box.width / 4, box.y + box.height / 2);
      await page.mouse.down();
      const result = await drag();
      await page.mouse.up();
      await gate.renderFrames(IDLE_FRAMES);
      return result;
    },
    dragSlider: gate.seek,
    clickSlider: async (eventIndex) => settle(await gate.seek(eventIndex), SLIDER_CLICK_FRAMES),
    renderFrame: async () => (await gate.renderFrames(1))[0] as CpuMs,
    async pointAtTimeline(across, down) {
      const box = await timeline.boundingBox();
      if (!box) throw new Error('The timeline is not visible.');
      return gate.point(box.x + across * box.width, box.y + down * box.height);
    },
    rest: () => gate.renderFrames(IDLE_FRAMES),
    countElements: () => page.evaluate(() => document.body.querySelectorAll('*').length),
    retainedBytes,
    close: () => page.close(),
  };
}
