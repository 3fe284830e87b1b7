import { findLastChange } from '../../history/visibleChanges.ts';
import type { Outcome } from '../../narration/sentences/outcome.ts';
import type { SessionState } from '../state/state.ts';

/** The input to each of the functions that can produce the sandbox's caption. */
export interface CaptionMoment {
  readonly state: SessionState;
  readonly isScripted: boolean;
  /**
   * Whether the user has single-stepped to this event, rather than reached it through playback or
   * *Next phase*.
   */
  readonly isStepped: boolean;
  /**
   * Whether the user has single-stepped to this event with the *Details* panel open. Every event
   * then gets its own sentence.
   */
  readonly isInspected: boolean;
  /**
   * Returns the caption that the run's events alone would produce, for a caption function that
   * wants to add to it.
   */
  describeEvents(): Outcome;
}

/**
 * A function that can produce the sandbox's caption. It returns null if it does not apply to the
 * current state.
 */
export type CaptionRow = (moment: CaptionMoment) => Outcome | null;

/** Returns the index of the event that the caption is about. */
export function getCaptionedStep({ state, isStepped }: CaptionMoment): number {
  const { captionTopic, eventIndex, records } = state;
  if (typeof captionTopic === 'object') return captionTopic.eventIndex;
  return isStepped ? eventIndex : findLastChange(records, eventIndex);
}
