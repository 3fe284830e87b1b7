import type { Micros } from '#simulator/time';
import type { CaptionTopic } from '../../state/state.ts';

/** The real time of one frame. */
export interface FrameTime {
  readonly readingMs: number;
  /** It is less while the user aims or points at a message. */
  readonly travelMs: number;
  readonly isPointing: boolean;
}

/** Takes autoplay from one stop to the next. */
export interface Pacer {
  /**
   * Must be called when the run has changed other than by playing on.
   * @param goesOn whether to go on through garbage collection and futile retries, instead of resting before them
   */
  reset(goesOn?: boolean): void;
  /** The virtual time that the frame advances to; null to stand still. */
  getTarget(now: Micros, frame: FrameTime): Micros | null;
  /** Must be called after each event. Returns whether the frame must end with it. */
  noteEvent(): boolean;
  /** What the caption describes. Null before the first stop. */
  getTopic(): CaptionTopic | null;
  /** Whether the cluster is idle and the caption may give way to the outcome. */
  isOver(): boolean;
  isIdle(): boolean;
}
