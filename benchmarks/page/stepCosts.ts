import { max, sum } from 'd3-array';
import type { Browser, Page, ViewportSize } from 'playwright-core';
import type { Branch } from '../../src/engine/history/branch.ts';
import { PICTURE_NAMES } from '../../src/engine/narration/facts/focus/pictures.ts';
import { encodeSharedRun } from '../../src/engine/scenario/sharing/link/sharedRun.ts';
import { PANEL_TABS } from '../../src/web/services/details.ts';
import { selectionTargetSchema } from '../../src/web/services/url/sessionLink.ts';
import { closeFrameGate, type FrameGate, installFrameGate } from './frameGate.ts';
import type { CpuMs } from './meter.ts';

/** The pictures, and then the tabs of *Details*, which stays open once it has been opened. */
export const VIEWS = [...PICTURE_NAMES, ...PANEL_TABS];
export type View = (typeof VIEWS)[number];

/** The mean cost of each action in one view. */
export interface StepCosts {
  readonly step: CpuMs;
  readonly seek: CpuMs;
  readonly frame: CpuMs;
  /** The costliest click or frame, and what it was. */
  readonly block: { readonly action: string; readonly ms: CpuMs };
}

/** A page that has opened a run at its last event. */
export interface OpenRun {
  readonly page: Page;
  measure(view: View, samples: number): Promise<StepCosts>;
  show(view: View): Promise<unknown>;
  step(): Promise<CpuMs>;
  hasMoved(): Promise<boolean>;
}

const VIEWPORT = { width: 1440, height: 900 };
const LOAD_TIMEOUT_MS = 600_000;
const SPEED = '0.1';
/** Frames counted after a click, so that work put off until the next frames is included. */
const SETTLE_FRAMES = 2;
/** Enough frames for throttled panels to catch up after the run has opened. */
const IDLE_FRAMES = 10;
const FRAMES_PER_SAMPLE = 4;
/** Seeks go to the events within this distance of the run's end, where the run is as long as it claims. */
const SEEK_RANGE = 150;
/** Multiples of this fraction spread evenly over a range, with long jumps between neighbors. */
const GOLDEN_FRACTION = 0.618034;

const toButton = (name: string): string =>
  `[role="toolbar"][aria-label="Playback"] [aria-label="${name}"]`;

/** Opens the branch's run by its link, paused at its last event. */
export async function openRun(
  browser: Browser,
  address: string,
  { run, runPath, length, snapshot }: Branch,
  viewport: ViewportSize = VIEWPORT,
): Promise<OpenRun> {
  const shared = { scenario: run.scenario, path: runPath(), cursor: length, snapshot };
  const link = encodeSharedRun({ ...shared, origin: null, selection: null }, selectionTargetSchema);
  if (!link.ok) throw new Error(link.reason);
  const page = await browser.newPage({ viewport, serviceWorkers: 'block' });
  page.setDefaultTimeout(LOAD_TIMEOUT_MS);
  await installFrameGate(page);
  await page.goto(`${address}#paused&view=sandbox&run=${link.text}`);
  const atStart = page.locator(`[aria-label="Position"][aria-valuetext^="Event ${length} of "]`);
  await atStart.waitFor();
  await page.getByRole('combobox', { name: 'Speed' }).selectOption(SPEED);
  await page.evaluate(() => document.fonts.ready.then(() => {}));
  const gate = await closeFrameGate(page);
  await gate.renderFrames(IDLE_FRAMES);
  return {
    page,
    measure: (view, samples) => measureView(page, gate, length, view, samples),
    show: (view) => showView(page, gate, view).then(() => gate.renderFrames(IDLE_FRAMES)),
    step: async () =>
      (await gate.press(toButton('Step'))) + sum(await gate.renderFrames(SETTLE_FRAMES)),
    hasMoved: async () => (await atStart.count()) === 0,
  };
}

/** Makes the click that shows a view, and returns its cost. */
async function showView(page: Page, gate: FrameGate, view: View): Promise<CpuMs> {
  if (!PANEL_TABS.some((tab) => tab === view)) return gate.press(`.picture-switch [value=${view}]`);
  const tab = `[role="tab"][id$="-tab-${view}"]`;
  let cost = 0;
  if ((await page.locator(tab).count()) === 0) {
    await gate.press('.picture-switch [value=messages]');
    await page.getByRole('button', { name: 'Details', exact: true }).dispatchEvent('click');
    while ((await page.locator(tab).count()) === 0) cost = Math.max(cost, await gate.press(null));
  }
  return Math.max(cost, await gate.press(tab));
}

async function measureView(
  page: Page,
  gate: FrameGate,
  length: number,
  view: View,
  samples: number,
): Promise<StepCosts> {
  let block = { action: '', ms: 0 };

  /** Renders the frames that follow an action, and returns the cost of all. */
  async function settle(action: string, cost: CpuMs): Promise<CpuMs> {
    const costs = [cost, ...(await gate.renderFrames(SETTLE_FRAMES))];
    const ms = max(costs) ?? 0;
    if (ms > block.ms) block = { action, ms };
    return sum(costs);
  }
  const click = async (name: string): Promise<CpuMs> =>
    settle(name, await gate.press(toButton(name)));
  const seek = async (eventIndex: number): Promise<CpuMs> =>
    settle('seek', await gate.seek(eventIndex));
  /** Makes a click that may take many frames, and renders until its progress is gone. */
  async function finish(name: string): Promise<void> {
    await click(name);
    const stop = page.getByRole('button', { name: 'Stop', exact: true });
    while ((await stop.count()) > 0) await settle(name, 0);
  }
  async function average(count: number, act: (i: number) => Promise<CpuMs>): Promise<CpuMs> {
    let total = 0;
    for (let i = 1; i <= count; i++) total += await act(i);
    return total / count;
  }

  await settle('show', await showView(page, gate, view));
  const seekCost = await average(samples, (i) =>
    seek(length - Math.ceil(SEEK_RANGE * ((i * GOLDEN_FRACTION) % 1))),
  );
  await seek(length);
  const step = await average(2 * samples, () => click('Step'));
  await click('Play');
  const frames = await gate.renderFrames(samples * FRAMES_PER_SAMPLE);
  await settle('frame', max(frames) ?? 0);
  await click('Pause');
  // The search for a stop is the same in every view.
  if (view === 'messages') for (const name of ['Previous phase', 'Next phase']) await finish(name);
  return { step, seek: seekCost, frame: sum(frames) / frames.length, block };
}
