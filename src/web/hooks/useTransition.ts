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

/**
 * What the cluster diagram and the log should draw at the current moment of an animated transition
 * between slides.
 */
export interface TransitionFrame {
  /** The current phase of the transition, or null if no transition is running. */
  readonly phase: TransitionPhase | null;
  readonly snapshot: Snapshot;
  /**
   * The previous snapshot, if the state has just changed. Whatever differs from it is highlighted.
   */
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

/**
 * Returns the source of animation for the messages in a timeline. That is the slide transition
 * while one is running, and otherwise the simulation clock.
 */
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
 * Calls `draw` on every frame of a slide transition to style an element without re-rendering. Set
 * styles on the element that moves, because an inherited CSS variable on a container would restyle
 * everything in it.
 * @param draw must keep its identity across renders. It receives null when no transition is
 *   running.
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

/** The fraction of a slide transition during which a new diagram fades in. */
const FADE_SHARE = 0.2;
const fadeIn = interpolateNumber(0.35, 1);

/**
 * Returns a ref for the container of a slide's diagrams. During a slide transition, the container
 * gets `aria-busy`, and new diagrams fade in.
 * @param changesDiagrams whether the transition started from a slide with different diagrams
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
