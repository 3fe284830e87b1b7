import type { Run } from '../../scenario/run';
import type { Micros } from '../../sim/time';
import type { Branch, BranchStep } from '../history/branch';
import { getStep } from '../history/visibleChanges';
import type { CaptionTopic } from '../state/state';
import type { Milestone, MilestoneFinder } from '../stops/milestones';
import {
  createMilestoneFinder,
  fallTogether,
  hasPart,
  isMilestone,
  resumeMilestones,
} from '../stops/milestones';
import { findStopToPlay } from '../stops/rest';
import { type Leg, planLeg } from './leg';
import { createReader } from './readingTime';

/** Follows the milestones that autoplay passes, and spreads the way to the next over the time that the caption needs. */
export interface MilestonePacer {
  getLatest(): Milestone | null;
  /** @param shown what the caption describes so far. The latest milestone keeps the time it has left. */
  reset(shown: CaptionTopic): void;
  /** Must be called after each event. Returns whether it completes a milestone, or repeats one. */
  noteEvent(): ReturnType<MilestoneFinder>;
  /** Whether the caption has had its time. */
  isRead(): boolean;
  /** Counts a frame as reading time. */
  read(elapsedMs: number): void;
  /** The virtual time that a frame reaches: null to stand still, and undefined if no stop is ahead. */
  travel(now: Micros, elapsedMs: number, speed: number): Micros | null | undefined;
}

/** The leg that is being played. */
interface CurrentLeg extends Leg {
  readonly last: BranchStep;
  readonly speed: number;
  elapsedMs: number;
}

/** A familiar caption stays as long as one hop takes, even if the next stop is at the same instant. */
const MIN_STOP_MS = 1000;

export function createMilestonePacer(
  getBranch: () => Branch,
  getCaption: () => string,
): MilestonePacer {
  let find = createMilestoneFinder();
  let steps: BranchStep[] = [];
  let latest: Milestone | null = null;
  let reader: { readonly run: Run; readonly getMs: (caption: string) => number } | null = null;
  /** The reading time that is left. Null until the caption has been published, after its frame's events. */
  let leftMs: number | null = null;
  /** It is simulated when first needed. Null if no stop is ahead. */
  let leg: CurrentLeg | null | undefined;

  function getLeftMs(): number {
    const { run } = getBranch();
    if (reader?.run !== run) reader = { run, getMs: createReader() };
    leftMs ??= Math.max(MIN_STOP_MS, reader.getMs(getCaption()));
    return leftMs;
  }

  function findLeg(from: Micros, speed: number): CurrentLeg | null {
    const branch = getBranch();
    const stop = findStopToPlay(branch);
    if (!stop) return null;
    const way: BranchStep[] = [];
    for (const step of branch.stepsAfter(branch.eventIndex)) {
      way.push(step);
      // An answer has no stop of its own before the run rests.
      const isLastAnswer = !stop.milestone && isAnswer(step);
      if (step.eventIndex === stop.step.eventIndex || isLastAnswer || isScriptedFault(step)) break;
    }
    // An answer's caption is the outcome already, so it can be read at rest.
    const showsOutcome = !stop.milestone && hasPart(latest, 'answered');
    const minMs = showsOutcome ? 0 : Math.max(0, getLeftMs());
    const last = way.at(-1) as BranchStep;
    return { ...planLeg(way, { from, speed, minMs }), last, speed, elapsedMs: 0 };
  }

  return {
    getLatest: () => latest,
    reset(shown) {
      const resumed = resumeMilestones(getBranch());
      find = resumed.find;
      steps = [];
      leg = undefined;
      if (shown === latest) return;
      if (typeof shown === 'object') latest = shown;
      else latest = shown === 'event' ? resumed.current : null;
      // A milestone that the user has stepped to has been read.
      const isStepped = typeof shown === 'object' && !hasPart(shown, 'action');
      const isUnread = latest ? !isStepped : getBranch().slideEventIndexes[0] === 0;
      leftMs = isUnread ? null : 0;
    },
    noteEvent() {
      const step = getStep(getBranch());
      const next = getBranch().upcoming();
      if (leg && getBranch().eventIndex >= leg.last.eventIndex) leg = undefined;
      if (step) steps.push(step);
      if (step && next && fallTogether(step, next)) return null;
      const found = find(steps.splice(0));
      if (isMilestone(found)) {
        latest = found;
        leftMs = null;
        leg = undefined;
      }
      return found;
    },
    isRead: () => leftMs !== null && leftMs <= 0,
    read(elapsedMs) {
      leftMs = getLeftMs() - elapsedMs;
    },
    travel(now, elapsedMs, speed) {
      if (leg === undefined || (leg && leg.speed !== speed)) leg = findLeg(now, speed);
      if (!leg) return undefined;
      leg.elapsedMs += elapsedMs;
      const { at } = leg.last.event;
      if (leg.elapsedMs >= leg.durationMs) return Math.max(now, at);
      const time = leg.getTime(leg.elapsedMs);
      return time < at ? time : null;
    },
  };
}

const isAnswer = ({ outcome }: BranchStep): boolean =>
  outcome.explanations.some(({ rule }) => rule === 'clerk.return');

const FAULTS: readonly string[] = ['crash', 'pause', 'partition', 'cut'];

/** An experiment's fault has no stop of its own, and would make the caption before it untrue. */
const isScriptedFault = ({ experiment, event }: BranchStep): boolean =>
  experiment !== null && FAULTS.includes(event.type);
