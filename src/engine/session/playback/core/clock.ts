import type { Micros } from '#simulator/time';

export interface FrameScheduler {
  /** Schedules a callback for the next frame. In the browser, this is `requestAnimationFrame`. */
  request(callback: (milliseconds: number) => void): void;
  /**
   * Like `request`, but also calls back while the browser draws no frames, as in an embed that is
   * scrolled out of view.
   */
  requestWork?(callback: () => void): void;
  /** Real time in milliseconds, which also advances within a frame. */
  now(): number;
}

/**
 * The displayed virtual time, which also advances between events. Views subscribe to it without
 * rerendering.
 */
export interface VirtualClock {
  now(): Micros;
  set(time: Micros): void;
  /** Calls `listener` whenever the time changes. Returns a function that unsubscribes. */
  subscribe(listener: (now: Micros) => void): () => void;
}

export function createVirtualClock(): VirtualClock {
  let time: Micros = 0;
  const listeners = new Set<(now: Micros) => void>();
  return {
    now: () => time,
    set(next) {
      if (next === time) return;
      time = next;
      for (const listener of listeners) listener(time);
    },
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}
