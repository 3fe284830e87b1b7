import type { Micros } from '#simulator/time';
import type { Branch, BranchStep } from '../../../history/branch.ts';
import type { Run } from '../../../scenario/run.ts';
import { type Leg, planLeg } from './leg.ts';
import { createReader } from './readingTime.ts';

/** The events from the cursor to the next stop (a point at which playback changes its caption). */
export interface Way {
  readonly steps: readonly BranchStep[];
  /**
   * Whether the current caption remains after these events. If so, playback need not slow them down
   * to leave time for reading it.
   */
  readonly keepsCaption?: boolean;
  /**
   * The longest real time that the messages of these events may take at the default speed, if it
   * differs from the usual limit.
   */
  readonly maxTravelMs?: number;
}

/**
 * Tracks how long the current caption still needs to be read, and spreads the events up to the next
 * caption over that time.
 */
export interface LegPlayer {
  /**
   * Starts timing a new caption.
   * @param minMs the minimum time for which the caption stays, even if its wording is familiar
   */
  beginCaption(minMs?: number): void;
  markAsRead(): void;
  isRead(): boolean;
  /** Deducts one frame's duration from the caption's remaining reading time. */
  read(elapsedMs: number): void;
  /**
   * Discards the planned timing. Call this whenever the events ahead of the cursor have changed.
   */
  forgetWay(): void;
  /**
   * Returns the virtual time to advance to in this frame. Returns null if the clock should not
   * advance, and undefined if there is no further stop (a point at which the caption changes) to
   * travel to.
   * @param findWay returns undefined while it is still searching, and is then called again
   */
  travel(
    now: Micros,
    elapsedMs: number,
    speed: number,
    findWay: () => Way | null | undefined,
  ): Micros | null | undefined;
}

/** The stretch of playback between two captions that is currently being played. */
interface CurrentLeg extends Leg {
  readonly last: BranchStep;
  readonly speed: number;
  elapsedMs: number;
}

/**
 * The default minimum time for which a caption is shown, which equals one message hop. It applies
 * even if the wording is familiar and the next caption is due at the same instant.
 */
const MIN_STOP_MS = 1000;

export function createLegPlayer(getBranch: () => Branch, getCaption: () => string): LegPlayer {
  let reader: { readonly run: Run; readonly getMs: (caption: string) => number } | null = null;
  let minCaptionMs = MIN_STOP_MS;
  /**
   * The remaining reading time of the current caption. It is null until the caption has been
   * published, which happens after the events of its frame.
   */
  let leftMs: number | null = null;
  /**
   * The timing of the events up to the next caption. It is undefined until first needed, and null
   * if no further caption is ahead.
   */
  let leg: CurrentLeg | null | undefined;

  function getLeftMs(): number {
    const { run } = getBranch();
    if (reader?.run !== run) reader = { run, getMs: createReader() };
    leftMs ??= Math.max(minCaptionMs, reader.getMs(getCaption()));
    return leftMs;
  }

  function beginLeg(way: Way | null, from: Micros, speed: number): CurrentLeg | null {
    if (!way) return null;
    const { steps, keepsCaption, maxTravelMs } = way;
    const minMs = keepsCaption ? 0 : Math.max(0, getLeftMs());
    const last = steps.at(-1) as BranchStep;
    return { ...planLeg(steps, { from, speed, minMs, maxTravelMs }), last, speed, elapsedMs: 0 };
  }

  const isOutdated = (current: CurrentLeg, speed: number): boolean =>
    current.speed !== speed || getBranch().eventIndex >= current.last.eventIndex;

  return {
    beginCaption(minMs = MIN_STOP_MS) {
      minCaptionMs = minMs;
      leftMs = null;
      leg = undefined;
    },
    markAsRead() {
      leftMs = 0;
    },
    isRead: () => leftMs !== null && leftMs <= 0,
    read(elapsedMs) {
      leftMs = getLeftMs() - elapsedMs;
    },
    forgetWay() {
      leg = undefined;
    },
    travel(now, elapsedMs, speed, findWay) {
      if (leg === undefined || (leg && isOutdated(leg, speed))) {
        const way = findWay();
        if (way === undefined) return null;
        leg = beginLeg(way, now, speed);
      }
      if (!leg) return undefined;
      leg.elapsedMs += elapsedMs;
      const { at } = leg.last.event;
      if (leg.elapsedMs >= leg.durationMs) return Math.max(now, at);
      const time = leg.getTime(leg.elapsedMs);
      return time < at ? time : null;
    },
  };
}
