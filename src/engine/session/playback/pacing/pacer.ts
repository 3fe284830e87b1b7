import type { Micros } from '#simulator/time';
import type { CaptionTopic } from '../../state/state.ts';

/**
 * The duration of one frame in real milliseconds, as it counts for reading a caption and for moving
 * messages.
 */
export interface FrameTime {
  readonly readingMs: number;
  /**
   * The time by which messages advance in this frame. It is less than `readingMs` while the user
   * aims at or hovers over a message.
   */
  readonly travelMs: number;
  readonly isPointing: boolean;
}

/** Controls the pace of automatic playback from one caption to the next. */
export interface Pacer {
  /**
   * Call this whenever the run or the cursor has changed other than through playback.
   * @param goesOn whether to continue through garbage collection and futile retries, if nothing
   *   else is left to play
   */
  reset(goesOn?: boolean): void;
  /**
   * Returns the virtual time to advance to in this frame, or null if the clock should not advance.
   */
  getTarget(now: Micros, frame: FrameTime): Micros | null;
  /** Call this after each event. Returns true if no further events may be played in this frame. */
  noteEvent(): boolean;
  /**
   * Returns what the caption should describe, or null if playback has not reached a caption yet.
   */
  getTopic(): CaptionTopic | null;
  /**
   * Whether playback can end: the cluster is idle, and the current caption may be replaced by the
   * run's outcome.
   */
  isOver(): boolean;
  isIdle(): boolean;
}
