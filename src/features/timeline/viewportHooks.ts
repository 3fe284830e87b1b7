import { createContext, useContext, useEffect, useLayoutEffect, useSyncExternalStore } from 'react';
import { useClockEffect, useSession } from '../../page/hooks/useSession';
import type { PageSession } from '../../page/pageSession';
import type { Scenario } from '../../scenario/format';
import type { Micros } from '../../sim/time';
import { msToMicros } from '../../sim/time';
import type { LaneLayout } from './lanes';
import { type RenderFrame, timeToViewX } from './timeScale';
import { createTimelineViewport, type TimelineViewport } from './viewport';

const ViewportContext = createContext<TimelineViewport | null>(null);

export const ViewportProvider = ViewportContext.Provider;

export function useViewport(): TimelineViewport {
  const viewport = useContext(ViewportContext);
  if (!viewport) throw new Error('a part of the timeline stands outside it');
  return viewport;
}

export function useRenderFrame(): RenderFrame {
  const { onFrame, frame } = useViewport();
  return useSyncExternalStore(onFrame, frame);
}

export function useIsFollowing(viewport: TimelineViewport): boolean {
  return useSyncExternalStore(viewport.onFrame, viewport.isFollowing);
}

/** Calls `onMove` with the x of the current time whenever that changes, without re-rendering. */
export function useNowPositionEffect(onMove: (x: number, width: number) => void): void {
  const viewport = useViewport();
  let now: Micros = 0;
  const draw = () => onMove(timeToViewX(viewport.view(), now), viewport.width());
  useClockEffect((time) => {
    now = time;
    draw();
  });
  useEffect(() => viewport.onMove(draw));
}

export function createSessionViewport({ clock, store, record }: PageSession): TimelineViewport {
  function bounds() {
    const { length, scenario } = store.getState();
    const end = Math.max(clock.now(), record.eventAt(length)?.at ?? 0);
    return { end, maxSpan: Math.max(end * 1.4, getInitialSpan(scenario)) };
  }
  return createTimelineViewport(bounds, clock.now);
}

/** A few message flights long, however slow the network, and long enough to show a retry. */
function getInitialSpan({ cluster }: Scenario): Micros {
  return msToMicros(
    Math.max(
      10,
      INITIAL_SPAN_FLIGHTS * cluster.network.delay[1],
      INITIAL_SPAN_RETRIES * (cluster.timers.retry ?? 0),
    ),
  );
}

const INITIAL_SPAN_FLIGHTS = 5;
const INITIAL_SPAN_RETRIES = 1.5;

export function useViewportSync(viewport: TimelineViewport): void {
  const scenario = useSession((state) => state.scenario);
  useLayoutEffect(() => viewport.reset(getInitialSpan(scenario)), [viewport, scenario]);
  useClockEffect(viewport.setNow);
  // A lesson's slide looks the same however it was reached.
  const slide = useSession(({ lesson, playing, eventIndex }) =>
    lesson.stepping === 'beats' && lesson.isAtSlideStart && !playing ? eventIndex : null,
  );
  useLayoutEffect(() => {
    if (slide !== null) viewport.snapToNow();
  }, [viewport, slide]);
}

export interface TimelineLayerProps {
  readonly lanes: LaneLayout;
  readonly frame: RenderFrame;
}
