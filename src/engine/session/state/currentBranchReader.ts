import type { Branch } from '../../history/branch.ts';
import type { CaptionedBranch } from '../../history/captionedBranch.ts';
import type { EventSummary } from '../../narration/sentences/eventSummary.ts';
import type { EventNarration } from '../../narration/sentences/narrator.ts';
import type { Run } from '../../scenario/run.ts';
import type { RunPath } from '../../scenario/sharing/replay.ts';

export interface CurrentBranchReader
  extends Pick<
    Branch,
    | 'eventAt'
    | 'recordAt'
    | 'snapshotAt'
    | 'isRoutineAt'
    | 'externalEvents'
    | 'getTrace'
    | 'stepsAfter'
    | 'isScriptOver'
  > {
  summaryAt(eventIndex: number): EventSummary | undefined;
  /** Returns the description of an event, in the vocabulary that the user has chosen. */
  readonly narrationAt: (eventIndex: number) => EventNarration | undefined;
  /** The event at which a slide begins; undefined if the branch has not reached it. */
  getSlideEventIndex(slide: number): number | undefined;
  /** Whether the user made this event happen, and not the script or the simulation. */
  isDeparture(eventIndex: number): boolean;
  getCaptionedBranch(): CaptionedBranch;
  /** The run and the current branch's path, as needed for sharing. */
  getCurrentRun(): { readonly run: Run; readonly path: RunPath };
  /**
   * Returns the cursor's event index. While a saved run is being replayed, it returns where the
   * cursor will be afterwards.
   */
  getCursor(): number;
}
