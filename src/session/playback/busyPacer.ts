import { findLastAction } from '../facts/busyRunQueries';
import { awaitsLongCatchUp } from '../facts/catchUps';
import { getRequestedAt } from '../facts/openRound';
import type { Branch, BranchStep } from '../history/branch';
import { SANDBOX_SPEED } from '../state/speed';
import type { CaptionTopic, SessionState } from '../state/state';
import { type BusyProgress, type BusyStop, findBusyStop, toActionStop } from '../stops/busyStops';
import { hasPart, resumeMilestones } from '../stops/milestones';
import type { LegPlayer, Way } from './legPlayer';
import type { Pacer } from './pacer';
import { findIdleClient } from './requestSender';

/** Plays the stops of Keep sending (`busyStops.ts`), and says when its next requests may be sent. */
export interface BusyPacer extends Pacer {
  admitsRequests(): boolean;
  /** Must be called after they have been sent, in place of `noteEvent`. */
  noteRequests(): void;
}

/** A round takes no longer than this, so a request is as fast in every protocol. */
const ROUND_MS = 4000;
/** With these, the row of a server that has missed many slots is full within five seconds of its restart. */
const BEFORE_CATCH_UP_MS = 1500;
const CATCH_UP_MS = 2400;
/** The next request clears the picture, so even a familiar outcome stays for a look at it. */
const MIN_OUTCOME_MS = 3000;

export function createBusyPacer(
  getBranch: () => Branch,
  getState: () => SessionState,
  legs: LegPlayer,
): BusyPacer {
  /** During a routine request it is `event`, for which the caption says how the cluster stands. */
  let topic: CaptionTopic = 'event';
  let progress: BusyProgress = { isRecovering: false, told: [] };
  /** It is simulated when first needed. */
  let next: BusyStop | null = null;
  /** Where playback last was, so that it can go on after a pause. */
  let played: Pick<Branch, 'snapshot' | 'trace' | 'eventIndex'> | null = null;

  function notePosition(): void {
    const { snapshot, trace, eventIndex } = getBranch();
    played = { snapshot, trace, eventIndex };
  }

  function getNext(): BusyStop {
    next ??= findBusyStop(getBranch(), progress);
    return next;
  }

  const hasIdleClient = (): boolean => findIdleClient(getBranch().snapshot.world) !== undefined;
  const isIdle = (): boolean =>
    topic === 'outcome' && !hasIdleClient() && getNext().eventIndex === getBranch().eventIndex;

  function show(shown: CaptionTopic, minMs?: number): void {
    topic = shown;
    next = null;
    legs.beginCaption(minMs);
  }

  /** From one routine request to the next, only a new wording needs time. */
  function showRoutine(): void {
    show('event', topic === 'event' ? 0 : undefined);
  }

  function arrive(stop: BusyStop): void {
    const { isRecovering, told } = progress;
    if (stop.kind === 'fault') {
      progress = { isRecovering: true, told: [] };
      show(stop.milestone);
    } else if (stop.kind === 'news') {
      progress = { isRecovering, told: [...told, ...stop.news] };
      show(stop.milestone);
    } else {
      // A server that is still behind gets another stop when it goes on.
      progress = { isRecovering: false, told: told.filter((news) => !news.startsWith('catchUp')) };
      const hasOutcome = stop.kind === 'rest' && (isRecovering || !hasIdleClient());
      if (hasOutcome) show('outcome', MIN_OUTCOME_MS);
      else showRoutine();
    }
  }

  function findWay(): Way | null {
    const branch = getBranch();
    const isAtRest = getNext().kind === 'rest' && getNext().eventIndex === branch.eventIndex;
    // Only heartbeats are left of a recorded run, and the next request comes after them.
    if (isAtRest && !progress.isRecovering && hasIdleClient())
      next = { kind: 'routine', eventIndex: branch.length };
    const end = getNext().eventIndex;
    if (end === branch.eventIndex) return null;
    const steps: BranchStep[] = [];
    for (const step of branch.stepsAfter(branch.eventIndex)) {
      steps.push(step);
      if (step.eventIndex === end) break;
    }
    if (typeof topic !== 'object' || !awaitsLongCatchUp(branch))
      return { steps, maxTravelMs: ROUND_MS };
    return hasPart(topic, 'catchUp')
      ? { steps, maxTravelMs: CATCH_UP_MS, keepsCaption: true }
      : { steps, maxTravelMs: BEFORE_CATCH_UP_MS };
  }

  /** Takes up a run in which the user has acted or moved. */
  function resume(): void {
    const branch = getBranch();
    const { eventIndex, trace } = branch;
    const { current, latest } = resumeMilestones(branch);
    const action = current && toActionStop(current);
    const hasOnlyActed = action !== null && eventIndex - 1 === played?.eventIndex;
    if (hasOnlyActed && action.kind === 'routine' && topic !== 'outcome') {
      // The user's own request interrupts no recovery.
      next = null;
      return;
    }
    const isOutcomeRead = getState().captionTopic === 'outcome';
    const isRecovering =
      !isOutcomeRead && findLastAction(branch) > getRequestedAt(trace, eventIndex);
    if (!hasOnlyActed) progress = { isRecovering, told: [] };
    if (isOutcomeRead) arrive({ kind: 'rest', eventIndex });
    else if (action) arrive(action);
    else show(isRecovering && latest ? latest : 'event');
  }

  return {
    reset() {
      const { snapshot, trace } = getBranch();
      if (snapshot !== played?.snapshot || trace !== played.trace) resume();
      legs.forgetWay();
      notePosition();
    },
    getTarget(now, { readingMs, travelMs }) {
      const { speed } = getState();
      // A raised speed shortens all stops alike.
      const haste = Math.max(1, speed / SANDBOX_SPEED);
      // An outcome is true only of its own moment. In a recorded run, the next action follows at that moment.
      const { eventIndex, length } = getBranch();
      const standsStill = topic === 'outcome' && (eventIndex === length || !legs.isRead());
      const target = standsStill
        ? null
        : legs.travel(now, travelMs * haste, Math.min(speed, SANDBOX_SPEED), findWay);
      legs.read(readingMs * haste);
      if (legs.isRead()) {
        if (target === undefined) arrive(getNext());
        else if (standsStill && eventIndex === length && !isIdle()) showRoutine();
      }
      return target ?? null;
    },
    noteEvent() {
      notePosition();
      if (getBranch().eventIndex !== next?.eventIndex) return false;
      if (legs.isRead()) arrive(next);
      return true;
    },
    admitsRequests: () => topic === 'event' && !progress.isRecovering && next === null,
    noteRequests: notePosition,
    getTopic: () => topic,
    isOver: isIdle,
    isIdle,
  };
}
