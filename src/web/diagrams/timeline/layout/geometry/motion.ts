import { clamp } from '#lib/geometry';
import type { Journey } from '../../types/marks.ts';

/**
 * One part of an animated transition, which covers the events after `from` up to `to`. Each such
 * range of events is played in two parts. In the `arriving` part, the messages in flight travel to
 * their receivers. In the `leaving` part, the effects appear and new messages are sent.
 */
export interface Hop {
  readonly kind: 'arriving' | 'leaving';
  readonly from: number;
  readonly to: number;
}

/**
 * The source of the timeline's message animation, which is either the playback clock or an animated
 * transition to the model's last event.
 */
export interface TimelineMotion {
  /**
   * The parts of the animated transition that is playing, or null if none is. The array keeps its
   * identity throughout the transition.
   */
  readonly hops: readonly Hop[] | null;
  readonly hop: Hop | null;
  /**
   * The playback speed in virtual milliseconds per real millisecond, or 0 while playback is paused.
   */
  readonly speed: number;
  /**
   * Returns the progress through `hop`, the current part of the animated transition, from 0 to 1.
   */
  getProgress(): number;
  /** The virtual time in milliseconds. */
  getTime(): number;
  /** Calls back on every frame in which the progress or the time has changed. */
  subscribe(onFrame: () => void): () => void;
}

/**
 * Returns the last step (event) whose effects are drawn during this part of an animated transition.
 * Without a transition it returns infinity, because everything is drawn.
 */
export function getShownStep(hop: Hop | null): number {
  if (!hop) return Number.POSITIVE_INFINITY;
  return hop.kind === 'arriving' ? hop.from : hop.to;
}

export type TravelState = 'unsent' | 'travelling' | 'ended';

/**
 * Returns the index of the event at which a message ends. A lost message ends at a fractional step,
 * which is rounded down.
 */
const getEndStep = ({ end }: Journey): number => Math.floor(end.step);

const isLostAtOnce = (journey: Journey): boolean =>
  journey.status === 'dropped' && getEndStep(journey) === journey.sent.step;

/**
 * Whether a message reaches its receiver, or the cross where it is lost, during this part of an
 * animated transition.
 */
function endsIn(journey: Journey, { kind, from, to }: Hop): boolean {
  const step = getEndStep(journey);
  if (journey.status === 'pending' || step <= from || step > to) return false;
  return kind === (isLostAtOnce(journey) ? 'leaving' : 'arriving');
}

export function getTravelState(journey: Journey, hop: Hop | null): TravelState {
  if (hop && endsIn(journey, hop)) return 'travelling';
  const shownStep = getShownStep(hop);
  if (journey.sent.step > shownStep) return 'unsent';
  const isInFlight = journey.status === 'pending' || getEndStep(journey) > shownStep;
  return isInFlight ? 'travelling' : 'ended';
}

/**
 * One movement of an animated message: it advances to the fraction `target` of its arrow while the
 * clock goes from `start` to `end`.
 */
export interface Leg {
  readonly start: number;
  readonly end: number;
  readonly target: number;
}

/**
 * Returns when and how far a message moves along its arrow during one part of an animated
 * transition.
 * @param rest the fraction of its arrow at which a message stops if it does not arrive
 * @param isMerged whether this part can include both a request and its reply. Each message then
 *   moves only during its own steps.
 */
export function getHopLeg(journey: Journey, hop: Hop, rest: number, isMerged: boolean): Leg {
  if (!endsIn(journey, hop)) return { start: 0, end: 1, target: rest };
  if (!isMerged || hop.kind === 'leaving') return { start: 0, end: 1, target: 1 };
  const getProgress = (step: number): number =>
    clamp((step - hop.from) / (hop.to - hop.from), 0, 1);
  return {
    start: getProgress(journey.sent.step),
    end: getProgress(getEndStep(journey)),
    target: 1,
  };
}

/**
 * Returns the fraction of its arrow that an animated message has covered at the time `now`. It
 * continues from `share`, the fraction at the time `before`, so that the message never jumps when
 * `leg` (its planned movement) changes.
 */
export function advanceShare(share: number, leg: Leg, before: number, now: number): number {
  const start = Math.max(leg.start, before);
  if (now >= leg.end) return leg.target;
  if (now <= start) return share;
  return share + ((leg.target - share) * (now - start)) / (leg.end - start);
}
