import type { Micros } from '#simulator/time';
import type { Branch, BranchStep } from '../../../history/branch.ts';
import type { Run } from '../../../scenario/run.ts';
import { type Leg, planLeg } from './leg.ts';
import { createReader } from './readingTime.ts';

/** The way from the cursor to the next stop. */
export interface Way {
  readonly steps: readonly BranchStep[];
  /** The caption stays after the stop, so the way need not last until it is read. */
  readonly keepsCaption?: boolean;
  /** The longest that its messages may take at the default speed, if not the usual time. */
  readonly maxTravelMs?: number;
}

/** Counts a caption's reading time, and spreads the way to the next stop over it. */
export interface LegPlayer {
  /** @param minMs how long the caption stays even if its wording is familiar */
  beginCaption(minMs?: number): void;
  markAsRead(): void;
  isRead(): boolean;
  /** Counts a frame as reading time. */
  read(elapsedMs: number): void;
  /** Must be called when the way ahead has changed. */
  forgetWay(): void;
  /** The virtual time that a frame reaches: null to stand still, and undefined if no stop is ahead. */
  travel(
    now: Micros,
    elapsedMs: number,
    speed: number,
    findWay: () => Way | null,
  ): Micros | null | undefined;
}

/** The leg that is being played. */
interface CurrentLeg extends Leg {
  readonly last: BranchStep;
  readonly speed: number;
  elapsedMs: number;
}

/** A familiar caption stays as long as one hop takes, even if the next stop is at the same instant. */
const MIN_STOP_MS = 1000;

export function createLegPlayer(getBranch: () => Branch, getCaption: () => string): LegPlayer {
  let reader: { readonly run: Run; readonly getMs: (caption: string) => number } | null = null;
  let minCaptionMs = MIN_STOP_MS;
  /** The reading time that is left. Null until the caption has been published, after its frame's events. */
  let leftMs: number | null = null;
  /** It is simulated when first needed. Null if no stop is ahead. */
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
      if (leg === undefined || (leg && isOutdated(leg, speed)))
        leg = beginLeg(findWay(), now, speed);
      if (!leg) return undefined;
      leg.elapsedMs += elapsedMs;
      const { at } = leg.last.event;
      if (leg.elapsedMs >= leg.durationMs) return Math.max(now, at);
      const time = leg.getTime(leg.elapsedMs);
      return time < at ? time : null;
    },
  };
}
