import { easeCubicOut } from 'd3-ease';
import { interpolateNumber } from 'd3-interpolate';
import { type RefObject, useCallback, useLayoutEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import type { Snapshot } from '#engine/scenario/run';
import {
  getCurrentPhase,
  getPhaseProgress,
  type SlideTransition,
  type TransitionPhase,
} from '#engine/session/lesson/slideTransition';
import { getApparentSpeed } from '#engine/session/playback/pacing/pace';
import { msToMicros } from '#simulator/time';
import type { TimelineMotion } from '../diagrams/timeline/layout/geometry/motion.ts';
import { useRenderClock, useSession, useSessionPart } from './useSession.ts';

/** What the cluster and the log draw at this point of a transition. */
export interface TransitionFrame {
  /** Null at rest. */
  readonly phase: TransitionPhase | null;
  readonly snapshot: Snapshot;
  /** What differs from this snapshot has just changed, and lights up. */
  readonly before: Snapshot | null;
}

export function useTransitionFrame(): TransitionFrame {
  const { snapshotAt } = useSessionPart('record');
  const destination = useSession((state) => state.snapshot);
  const phase = useStore(useSessionPart('lessonPlayer').transition, getCurrentPhase);
  if (!phase) return { phase, snapshot: destination, before: null };
  const [from, to] = [snapshotAt(phase.from) ?? destination, snapshotAt(phase.to) ?? destination];
  return phase.kind === 'arriving'
    ? { phase, snapshot: from, before: null }
    : { phase, snapshot: to, before: from };
}

/** What moves a timeline's messages, on every screen: the transition if there is one, or else the clock. */
export function useTimelineMotion(): TimelineMotion {
  const { transition } = useSessionPart('lessonPlayer');
  const clock = useRenderClock();
  const hops = useStore(transition, (now) => now?.phases ?? null);
  const hop = useStore(transition, getCurrentPhase);
  const speed = useSession(getApparentSpeed);
  return useMemo(
    () => ({
      hops,
      hop,
      speed,
      getProgress() {
        // The transition moves on to its next phase just before that is rendered.
        const isCurrent = getCurrentPhase(transition.getState()) === hop;
        return isCurrent ? getPhaseProgress(transition.getState()) : 1;
      },
      getTime: () => clock.now() / msToMicros(1),
      subscribe: hop ? transition.subscribe : clock.subscribe,
    }),
    [transition, clock, hops, hop, speed],
  );
}

/**
 * Styles an element on every frame of a transition, without rendering. Set a style on the element
 * that moves: an inherited variable on a container would restyle everything in it.
 * @param draw must keep its identity; gets null at rest
 */
export function useTransitionStyle<T extends HTMLElement>(
  draw: (element: T, now: SlideTransition | null) => void,
): RefObject<T | null> {
  const { transition } = useSessionPart('lessonPlayer');
  const ref = useRef<T>(null);
  useLayoutEffect(() => {
    function drawElement(now: SlideTransition | null): void {
      if (ref.current) draw(ref.current, now);
    }
    drawElement(transition.getState());
    return transition.subscribe(drawElement);
  }, [transition, draw]);
  return ref;
}

/** The share of a transition in which a new diagram fades in. */
const FADE_SHARE = 0.2;
const fadeIn = interpolateNumber(0.35, 1);

/**
 * Marks the diagrams' container as busy during a transition, and fades new diagrams in.
 * @param changesDiagrams whether the transition began with other diagrams
 */
export function useDiagramsFade(
  changesDiagrams: (transition: SlideTransition) => boolean,
): RefObject<HTMLDivElement | null> {
  const draw = useCallback(
    (element: HTMLDivElement, now: SlideTransition | null) => {
      if (!now) {
        element.removeAttribute('aria-busy');
        element.style.removeProperty('opacity');
        return;
      }
      const entered = changesDiagrams(now) ? Math.min(1, now.progress / FADE_SHARE) : 1;
      element.setAttribute('aria-busy', 'true');
      element.style.setProperty('opacity', fadeIn(easeCubicOut(entered)).toFixed(2));
    },
    [changesDiagrams],
  );
  return useTransitionStyle(draw);
}
