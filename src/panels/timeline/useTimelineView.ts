import { useMemo } from 'react';
import { findStepAfterMessages } from '../../diagram-models/timeline/visibleEvents';
import { createKeptState } from '../../page/hooks/createKeptState';
import { useSession, useSessionPart } from '../../page/hooks/useSession';
import type { TimelineFilter } from '../../session/indexes/traceSelections';
import type { Spacing } from '../../ui/diagrams/timeline/layout';

interface ViewState {
  readonly spacing: Spacing;
  /** 0 shows the whole run. */
  readonly zoom: number;
  /** The last event in view; null follows the cursor. */
  readonly lastStep: number | null;
  readonly slot: number | null;
}

const INITIAL_VIEW: ViewState = { spacing: 'even', zoom: 1, lastStep: null, slot: null };
/** Ends with 0, the whole run. */
const ZOOM_LEVELS = [4, 2.5, 1.6, 1, 0.6, 0.35, 0.2, 0.1, 0];
/** A gesture that zooms out this far shows the whole run. */
export const WHOLE_RUN_SCALE = 0.07;
export const ZOOM_EXTENT: [min: number, max: number] = [WHOLE_RUN_SCALE, Math.max(...ZOOM_LEVELS)];

const useViewState = createKeptState(INITIAL_VIEW);

export type TimelineView = ReturnType<typeof useTimelineView>;

/** Which part of the run the panel shows, and how. A step of the run does not change it. */
export function useTimelineView() {
  const store = useSessionPart('store');
  const scenario = useSession((state) => state.scenario);
  const [view, update] = useViewState(scenario);
  const showsRoutine = useSession(({ preferences }) => preferences.heartbeats === 'full');
  const showsPolls = useSession(({ preferences }) => preferences.polls) && showsRoutine;
  const filter = useMemo<TimelineFilter>(
    () => ({ slot: view.slot, showsRoutine, showsPolls }),
    [view.slot, showsRoutine, showsPolls],
  );
  const isFollowing = useSession(({ eventIndex }) => (view.lastStep ?? eventIndex) >= eventIndex);
  return {
    ...view,
    filter,
    isFollowing,
    update,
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
        const from = Math.min(current.lastStep ?? eventIndex, eventIndex);
        const step = findStepAfterMessages(trace, filter, from, messages);
        return { lastStep: step !== null && step < eventIndex ? step : null };
      });
    },
  };
}
