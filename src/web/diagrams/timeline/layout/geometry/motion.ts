import { clamp } from '#lib/geometry';
import type { Journey } from '../../types/marks.ts';

/**
 * Half of a hop, the part of an animated transition that covers the steps after `from` up to `to`.
 * While `arriving`, the messages in flight travel to their receivers. While `leaving`, the effects
 * show and new messages set out.
 */
export interface Hop {
  readonly kind: 'arriving' | 'leaving';
  readonly from: number;
  readonly to: number;
}

/** What moves the messages of a timeline: the run's clock, or a transition to the model's last step. */
export interface TimelineMotion {
  /** The parts of the running transition, as the same array throughout. Null without a transition. */
  readonly hops: readonly Hop[] | null;
  readonly hop: Hop | null;
  /** Virtual milliseconds per real millisecond, or 0 while the clock stands still. */
  readonly speed: number;
  /** The progress within the current hop, from 0 to 1. */
  getProgress(): number;
  /** The virtual time in milliseconds. */
  getTime(): number;
  /** Calls back on every frame in which the progress or the time has changed. */
  subscribe(onFrame: () => void): () => void;
}

/** The last step whose effects are drawn. A transition holds back the later ones. */
export function getShownStep(hop: Hop | null): number {
  if (!hop) return Number.POSITIVE_INFINITY;
  return hop.kind === 'arriving' ? hop.from : hop.to;
}

export type TravelState = 'unsent' | 'travelling' | 'ended';

/** The event at which a message ends. A lost message's fractional step counts as the event before. */
const getEndStep = ({ end }: Journey): number => Math.floor(end.step);

const isLostAtOnce = (journey: Journey): boolean =>
  journey.status === 'dropped' && getEndStep(journey) === journey.sent.step;

/** Whether a message reaches its receiver, or the cross where it is lost, in this half of a transition's hop. */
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

/** A stretch of a message's motion: it reaches the fraction `target` of its arrow while a clock goes from `start` to `end`. */
export interface Leg {
  readonly start: number;
  readonly end: number;
  readonly target: number;
}

/**
 * When and how far a message moves along its arrow during one part of an animation, a {@link Hop}.
 * A message that does not arrive stops at the fraction `rest` of its arrow. With `isMerged`, the
 * hop can include both a request and its reply, so each message moves only during its own steps.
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
 * Advances a moving message from the fraction `share` of its arrow, which it had at the time
 * `before`. It continues from there, so that it never jumps when its leg changes.
 */
export function advanceShare(share: number, leg: Leg, before: number, now: number): number {
  const start = Math.max(leg.start, before);
  if (now >= leg.end) return leg.target;
  if (now <= start) return share;
  return share + ((leg.target - share) * (now - start)) / (leg.end - start);
}
