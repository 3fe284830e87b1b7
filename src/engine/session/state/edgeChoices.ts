import type { Snapshot } from '../../scenario/run.ts';

/** What bears on the edge between the timeline and the log. Undo takes none of it back; a new run does. */
export interface EdgeChoices {
  /** Whether the user has sent a request by hand in this run, and has switched on Keep sending in it. */
  readonly hasSentRequest: boolean;
  readonly hasKeptSending: boolean;
  /** Where the run ended in the shared link that opened it. */
  readonly sharedEnd: { readonly eventIndex: number; readonly snapshot: Snapshot } | null;
  /** The log's share of the picture's width, if the user has moved the edge. */
  readonly draggedShare: number | null;
}

export const NO_EDGE_CHOICES: EdgeChoices = {
  hasSentRequest: false,
  hasKeptSending: false,
  sharedEnd: null,
  draggedShare: null,
};

/** How far the user can move the edge. */
export const DRAGGED_SHARES = { least: 0.1, most: 2 / 3 };
