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
  /** Describes the event in the current vocabulary. */
  readonly narrationAt: (eventIndex: number) => EventNarration | undefined;
  /** The event at which a slide begins; undefined if the branch has not reached it. */
  getSlideEventIndex(slide: number): number | undefined;
  /** Whether the user made this event happen, and not the script or the simulation. */
  isDeparture(eventIndex: number): boolean;
  getCaptionedBranch(): CaptionedBranch;
  /** The run and the current branch's path, as needed for sharing. */
  getCurrentRun(): { readonly run: Run; readonly path: RunPath };
  /** The cursor's event index. During a replay, that is where the cursor will be afterwards. */
  getCursor(): number;
}
