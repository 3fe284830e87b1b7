import { useMemo } from 'react';
import { findStepAfterMessages } from '../../diagram-models/timeline/visibleEvents';
import { createKeptState } from '../../page/hooks/createKeptState';
import { useSession, useSessionPart } from '../../page/hooks/useSession';
import { countRequests, findRoundEnd } from '../../session/explanation/openRound';
import type { TracedRequest } from '../../session/indexes/runTrace';
import type { TimelineFilter } from '../../session/indexes/traceSelections';
import type { PictureName } from '../../session/pictures';
import type { SessionState } from '../../session/state';
import type { Spacing } from '../../ui/diagrams/timeline/layout';

interface ViewState {
  readonly spacing: Spacing;
  /** 0 shows the whole run. */
  readonly zoom: number;
  /** The last event in view; null follows the cursor. */
  readonly lastStep: number | null;
  readonly slot: number | null;
  /** *Messages* draws every slot as arrows, and none as columns. */
  readonly showsAllSlots: boolean;
  /** So many of the last columns are out of view. */
  readonly pannedBy: number;
  readonly openedColumn: OpenedColumn | null;
}

/** A column that the user has clicked. It stays open until the next request. */
interface OpenedColumn {
  readonly slot: number;
  /** The last event of its round. */
  readonly lastStep: number;
  /** False once the user has chosen a picture for it. */
  readonly showsMessages: boolean;
  /** The requests of the branch, and how many of them had been made. */
  readonly requests: readonly TracedRequest[];
  readonly requestCount: number;
}

const INITIAL_VIEW: ViewState = {
  spacing: 'even',
  zoom: 1,
  lastStep: null,
  slot: null,
  showsAllSlots: false,
  pannedBy: 0,
  openedColumn: null,
};
/** Ends with 0, the whole run. */
const ZOOM_LEVELS = [4, 2.5, 1.6, 1, 0.6, 0.35, 0.2, 0.1, 0];
/** A gesture that zooms out this far shows the whole run. */
export const WHOLE_RUN_SCALE = 0.07;
export const ZOOM_EXTENT: [min: number, max: number] = [WHOLE_RUN_SCALE, Math.max(...ZOOM_LEVELS)];

const useViewState = createKeptState(INITIAL_VIEW);

function hasNewRequest({ trace, eventIndex }: SessionState, opened: OpenedColumn): boolean {
  const count = countRequests(trace, eventIndex);
  return count > opened.requestCount || trace.requests[count - 1] !== opened.requests[count - 1];
}

export type TimelineView = ReturnType<typeof useTimelineView>;

/** Which part of the run the panel shows, and how. A step of the run does not change it. */
export function useTimelineView() {
  const store = useSessionPart('store');
  const choosePicture = useSessionPart('choosePicture');
  const scenario = useSession((state) => state.scenario);
  const [view, update] = useViewState(scenario);
  const showsRoutine = useSession(({ preferences }) => preferences.heartbeats === 'full');
  const showsPolls = useSession(({ preferences }) => preferences.polls) && showsRoutine;
  const filter = useMemo<TimelineFilter>(
    () => ({ slot: view.slot, showsRoutine, showsPolls }),
    [view.slot, showsRoutine, showsPolls],
  );
  const isFollowing = useSession(({ eventIndex }) => (view.lastStep ?? eventIndex) >= eventIndex);
  const opened = view.openedColumn;
  const isStillOpen = useSession((state) => opened !== null && !hasNewRequest(state, opened));
  // A click on one of its messages starts a branch, on which the picture follows the run again.
  const isOnSameBranch = useSession(
    ({ trace, eventIndex }) => trace.requests === opened?.requests && opened.lastStep <= eventIndex,
  );
  const openedColumn = isStillOpen ? opened : null;
  const openedRound = isOnSameBranch ? openedColumn : null;
  return {
    ...view,
    openedColumn,
    /** The round that the opened column stands for. */
    openedRound,
    filter,
    isFollowing: isFollowing && view.pannedBy === 0 && openedRound === null,
    update,
    follow: (): void => update({ lastStep: null, pannedBy: 0, openedColumn: null }),
    showPicture(picture: PictureName): void {
      choosePicture(picture);
      // *Ballots* goes on showing the slot that the user has opened.
      const kept =
        openedColumn && picture !== 'instances' ? { ...openedColumn, showsMessages: false } : null;
      update({ lastStep: null, pannedBy: 0, openedColumn: kept });
    },
    /** Shows the messages of the round that a slot was in at this event. */
    openColumn(slot: number, step: number): void {
      const state = store.getState();
      const { requests } = state.trace;
      const lastStep = findRoundEnd(state, slot, step);
      const requestCount = countRequests(state.trace, state.eventIndex);
      update({
        lastStep: null,
        openedColumn: { slot, lastStep, showsMessages: true, requests, requestCount },
      });
    },
    /** Goes to the next level in or out. */
    zoomBy(direction: -1 | 1): void {
      const next =
        direction > 0
          ? ZOOM_LEVELS.findLast((level) => level > view.zoom)
          : ZOOM_LEVELS.find((level) => level < view.zoom);
      update({ zoom: next ?? view.zoom });
    },
    zoomTo: (scale: number): void => update({ zoom: scale > WHOLE_RUN_SCALE ? scale : 0 }),
    /** Moves the view by a number of messages; negative is back in time. */
    pan(messages: number): void {
      const { trace, eventIndex } = store.getState();
      // A gesture may change the view several times between two renders.
      update((current) => {
        const from = Math.min(current.lastStep ?? openedRound?.lastStep ?? eventIndex, eventIndex);
        const step = findStepAfterMessages(trace, filter, from, messages);
        return { lastStep: step !== null && step < eventIndex ? step : null, openedColumn: null };
      });
    },
  };
}
