import { findLastChange } from '../../history/visibleChanges.ts';
import type { Outcome } from '../../narration/sentences/outcome.ts';
import type { SessionState } from '../state/state.ts';

/** What a row of the captions' table reads. */
export interface CaptionMoment {
  readonly state: SessionState;
  readonly isScripted: boolean;
  /** The user has stepped to this very event, rather than played to a stop. */
  readonly isStepped: boolean;
  /** Stepped with *Details* open, where each single event keeps its own sentence. */
  readonly isInspected: boolean;
  /** The caption from the rows about events alone, for a row that adds to it. */
  describeEvents(): Outcome;
}

/** A candidate for the caption. Null if it does not apply. */
export type CaptionRow = (moment: CaptionMoment) => Outcome | null;

/** The event that the caption is about. */
export function getToldStep({ state, isStepped }: CaptionMoment): number {
  const { captionTopic, eventIndex, records } = state;
  if (typeof captionTopic === 'object') return captionTopic.eventIndex;
  return isStepped ? eventIndex : findLastChange(records, eventIndex);
}
