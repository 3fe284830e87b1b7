import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Branch } from '../../history/branch.ts';
import type { LessonPosition } from '../../history/slides.ts';
import { isHeartbeat } from '../../snapshot/messageTitles.ts';
import type { SessionCore } from '../playback/core/sessionCore.ts';

/**
 * One phase of the animation between two slides. The animation is a series of hops, each of which
 * moves the messages that are in flight together and covers the events after `from` up to `to`. A
 * hop has up to two phases. During `arriving`, the messages travel to their receivers. During
 * `leaving`, their effects appear and new messages depart.
 */
export interface TransitionPhase {
  readonly kind: 'arriving' | 'leaving';
  readonly from: number;
  readonly to: number;
}

/**
 * The animation that leads to the current slide. The session is already at the destination, so the
 * caption, layout and filters are final. The diagrams only hide what the animation has not reached
 * yet.
 */
export interface SlideTransition {
  /**
   * The event index at which the animation starts. `origin` is the lesson position that was left.
   */
  readonly from: number;
  readonly origin: LessonPosition;
  /** The phases of the animation, which all take equally long. */
  readonly phases: readonly TransitionPhase[];
  /** How far the animation has got, from 0 to 1. */
  readonly progress: number;
}

export interface TransitionPlayer {
  /** A store that holds the running animation, or null if there is none. */
  readonly transition: StoreApi<SlideTransition | null>;
  /** Animates the events after `from` up to the cursor. */
  start(from: number, origin: LessonPosition): void;
  finish(): void;
}

const PHASE_MS = 550;
const MAX_DURATION_MS = 2000;
/**
 * The maximum number of message hops in one slide's animation. Further hops are merged, because
 * they would be too quick to follow.
 */
const MAX_HOPS = 4;

export function createTransitionPlayer(
  { store, branch, frames }: SessionCore,
  prefersReducedMotion: () => boolean,
): TransitionPlayer {
  const transition = createStore<SlideTransition | null>(() => null);
  const finish = (): void => transition.setState(null, true);

  store.subscribe(({ snapshot, lesson }, before) => {
    if (snapshot !== before.snapshot || lesson !== before.lesson) finish();
  });

  function start(from: number, origin: LessonPosition): void {
    if (prefersReducedMotion() || branch().eventIndex <= from) return;
    const phases = getPhases(branch(), from, store.getState().lesson.show?.includes('timeline'));
    const duration = Math.min(MAX_DURATION_MS, phases.length * PHASE_MS);
    let begun: number | null = null;
    function frame(now: number): void {
      if (transition.getState()?.phases !== phases) return;
      begun ??= now;
      const progress = (now - begun) / duration;
      transition.setState(progress < 1 ? { from, origin, phases, progress } : null, true);
      if (progress < 1) frames.request(frame);
    }
    transition.setState({ from, origin, phases, progress: 0 }, true);
    frames.request(frame);
  }

  return { transition, start, finish };
}

/**
 * Divides the events between `start` and the cursor into animation phases. Messages that are in
 * flight together move together, in one hop, as a broadcast does.
 * @param countsHeartbeats whether heartbeats count as hops. Set it if the slide shows the timeline,
 *   which draws heartbeats, so that a heartbeat's effect does not appear before the heartbeat has
 *   arrived.
 */
function getPhases(
  branch: Branch,
  start: number,
  countsHeartbeats = false,
): readonly TransitionPhase[] {
  const { eventIndex: end, eventAt, isRoutineAt, trace } = branch;
  /**
   * Returns the index of the event that sent the message which the given event delivers or drops.
   */
  function findSendOf(eventIndex: number): number | undefined {
    const event = eventAt(eventIndex);
    const traced = event && 'wire' in event ? trace.messages[event.wire - 1] : undefined;
    return traced && (countsHeartbeats || !isHeartbeat(traced.message))
      ? traced.sentEventIndex
      : undefined;
  }
  const hops = [{ from: start, hasArrival: false }];
  for (let at = start + 1; at <= end; at++) {
    const hop = hops.at(-1) as (typeof hops)[number];
    const sent = findSendOf(at);
    const follows =
      sent === undefined
        ? hop.hasArrival && eventAt(at)?.type !== 'deliver' && !isRoutineAt(at)
        : sent > hop.from;
    if (follows) hops.push({ from: at - 1, hasArrival: sent !== undefined });
    else hop.hasArrival ||= sent !== undefined;
  }
  const share = (i: number) => Math.floor((i * MAX_HOPS) / hops.length);
  const kept = hops.filter((_, i) => i === 0 || share(i) > share(i - 1));
  return kept.flatMap(({ from }, i): TransitionPhase[] => {
    const to = kept[i + 1]?.from ?? end;
    // The effects of merged hops wait if any of them has a message to wait for.
    const hasArrival = hops.some((hop) => hop.hasArrival && hop.from >= from && hop.from < to);
    const leaving = { kind: 'leaving', from, to } as const;
    return hasArrival ? [{ kind: 'arriving', from, to }, leaving] : [leaving];
  });
}

/**
 * Returns the current phase of a slide's animation, or null if no animation is running. It returns
 * the same object throughout a phase.
 */
export const getCurrentPhase = (transition: SlideTransition | null): TransitionPhase | null =>
  transition?.phases[Math.floor(transition.progress * transition.phases.length)] ?? null;

/**
 * Returns how far the current phase of a slide's animation has got, from 0 to 1. Returns 1 if no
 * animation is running.
 */
export const getPhaseProgress = (transition: SlideTransition | null): number =>
  transition ? (transition.progress * transition.phases.length) % 1 : 1;
