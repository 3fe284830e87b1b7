import type { Page } from 'playwright-core';
import { type CpuMs, createPageMeter } from './meter.ts';

/**
 * Renders a page one frame at a time. Every frame advances the page's clock by the same amount,
 * however slow the machine is.
 */
export interface FrameGate {
  /** Clicks the button matching the selector, if there is one, and renders a frame. */
  press(button: string | null): Promise<CpuMs>;
  /** Sends one auto-repeat of a held key. */
  hold(key: string): Promise<CpuMs>;
  /** Moves the sandbox's position slider and renders until that event is shown. */
  seek(eventIndex: number): Promise<CpuMs>;
  /** Moves the mouse and renders a frame. */
  point(x: number, y: number): Promise<CpuMs>;
  /** Returns the cost of each frame. */
  renderFrames(count: number): Promise<CpuMs[]>;
}

const FRAME_MS = 1000 / 60;
const MAX_SEEK_FRAMES = 600;

/**
 * Runs before the page's own scripts and intercepts requestAnimationFrame. Uses methods only,
 * because their names are preserved.
 */
function gate(frameMs: number): void {
  const next = requestAnimationFrame.bind(window);
  const gated = {
    waiting: new Map<number, FrameRequestCallback>(),
    ids: 0,
    time: 0,
    isClosed: false,
    draw() {
      this.time += frameMs;
      const due = [...this.waiting];
      for (const [id, callback] of due) if (this.waiting.delete(id)) callback(this.time);
    },
    drawByItself() {
      if (this.isClosed) return;
      this.draw();
      next(() => this.drawByItself());
    },
    /**
     * Resolves once the frame is rendered: a posted message arrives after style, layout and paint.
     */
    drawOne(): Promise<void> {
      return new Promise((resolve) => {
        next(() => {
          this.draw();
          const { port1, port2 } = new MessageChannel();
          port1.onmessage = () => resolve();
          port2.postMessage(null);
        });
      });
    },
    press(button: string | null): Promise<void> {
      if (button) document.querySelector<HTMLElement>(button)?.click();
      return this.drawOne();
    },
    hold(key: string): Promise<void> {
      document.body.dispatchEvent(
        new KeyboardEvent('keydown', { key, repeat: true, bubbles: true, cancelable: true }),
      );
      return this.drawOne();
    },
    async seek(eventIndex: number, max: number): Promise<void> {
      const slider = document.querySelector<HTMLInputElement>('input[aria-label="Position"]');
      if (!slider) throw new Error('there is no slider');
      // Uses the native setter, because React ignores values set through its own wrapper.
      Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(
        slider,
        eventIndex,
      );
      slider.dispatchEvent(new Event('input', { bubbles: true }));
      // The thumb follows the pointer at once; the value text shows what has been rendered.
      const drawn = `Event ${eventIndex} of `;
      for (let i = 0; i < max; i++) {
        await this.drawOne();
        if (slider.getAttribute('aria-valuetext')?.startsWith(drawn)) return;
      }
      throw new Error(`event ${eventIndex} was not reached`);
    },
  };
  window.requestAnimationFrame = (callback) => {
    gated.waiting.set(++gated.ids, callback);
    return gated.ids;
  };
  window.cancelAnimationFrame = (id) => void gated.waiting.delete(id);
  next(() => gated.drawByItself());
  Object.assign(window, { gated });
}

interface Gated {
  isClosed: boolean;
  press(button: string | null): Promise<void>;
  hold(key: string): Promise<void>;
  seek(eventIndex: number, max: number): Promise<void>;
}

/** Call before opening the page, which renders freely until {@link closeFrameGate}. */
export async function installFrameGate(page: Page): Promise<void> {
  await page.addInitScript(gate, FRAME_MS);
}

export async function closeFrameGate(page: Page): Promise<FrameGate> {
  const { cost } = await createPageMeter(page);
  const gated = await page.evaluateHandle(() => {
    const own = (window as unknown as { gated: Gated }).gated;
    own.isClosed = true;
    return own;
  });

  const press = (button: string | null) =>
    cost(() => gated.evaluate((own, wanted) => own.press(wanted), button));
  return {
    press,
    hold: (key) => cost(() => gated.evaluate((own, held) => own.hold(held), key)),
    seek: (eventIndex) =>
      cost(() =>
        gated.evaluate((own, [wanted, max]) => own.seek(wanted, max), [
          eventIndex,
          MAX_SEEK_FRAMES,
        ] as const),
      ),
    point: (x, y) =>
      cost(async () => {
        await page.mouse.move(x, y);
        await gated.evaluate((own) => own.press(null));
      }),
    async renderFrames(count) {
      const costs: CpuMs[] = [];
      while (costs.length < count) costs.push(await press(null));
      return costs;
    },
  };
}
