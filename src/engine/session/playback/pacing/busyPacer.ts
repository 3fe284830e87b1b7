import type { Branch, BranchStep } from '../../../history/branch.ts';
import { findIdleClient } from '../../../history/visibleChanges.ts';
import { findLastAction } from '../../../narration/facts/busyRunQueries.ts';
import { getRequestedAt } from '../../../narration/facts/openRound.ts';
import { awaitsLongCatchUp } from '../../../narration/facts/slots/catchUps.ts';
import {
  type BusyState,
  type BusyStop,
  findBusyStop,
  isPhaseStop,
  passStop,
  ROUTINE_STATE,
  toActionStop,
} from '../../../narration/stops/busyStops.ts';
import { hasPart, resumeMilestones } from '../../../narration/stops/milestones.ts';
import { findPreviousBusyStop } from '../../../narration/stops/previousBusyStop.ts';
import { SANDBOX_SPEED } from '../../state/speed.ts';
import type { CaptionTopic, SessionState } from '../../state/state.ts';
import { advanceTo } from '../core/moves.ts';
import { ROUND_MS } from './leg.ts';
import type { LegPlayer, Way } from './legPlayer.ts';
import type { Pacer } from './pacer.ts';

/**
 * Paces playback while *Keep sending* is on, and decides when its next requests may be sent.
 * `busyStops.ts` defines the points at which the caption changes.
 */
export interface BusyPacer extends Pacer {
  admitsRequests(): boolean;
  /** Call this after *Keep sending* has sent its requests, instead of `noteEvent`. */
  noteRequests(): void;
  /**
   * Moves the cursor to the next point at which playback would change its caption, and returns that
   * caption's topic. Returns null if the run is idle.
   * @param sendRequests sends the requests that are due
   */
  goToNextStop(sendRequests: () => void): CaptionTopic | null;
  /**
   * Moves the cursor back to the previous point at which playback changed its caption, and returns
   * that caption's topic. If there is none, it goes to the start of the run.
   */
  goToPreviousStop(): CaptionTopic;
}

/**
 * The longest real time that playback takes to reach the start of a long catch-up. Together with
 * `CATCH_UP_MS`, it ensures that a server that has missed many slots has filled its log within five
 * seconds of its restart.
 */
const BEFORE_CATCH_UP_MS = 1500;
const CATCH_UP_MS = 2400;
/**
 * The minimum time for which an outcome's caption is shown, even if its wording is familiar. The
 * user needs time to look at the diagram, because the next request clears it.
 */
const MIN_OUTCOME_MS = 3000;

export function createBusyPacer(
  getBranch: () => Branch,
  getState: () => SessionState,
  legs: LegPlayer,
): BusyPacer {
  let state = ROUTINE_STATE;
  /**
   * The next point at which the caption changes. It is null until it is first needed, because
   * finding it requires simulating ahead.
   */
  let next: BusyStop | null = null;
  /** The position that playback last reached, so that it can continue after a pause. */
  let played: Pick<Branch, 'snapshot' | 'trace' | 'eventIndex'> | null = null;

  function notePosition(): void {
    const { snapshot, trace, eventIndex } = getBranch();
    played = { snapshot, trace, eventIndex };
  }

  function getNext(): BusyStop {
    const branch = getBranch();
    next ??= findBusyStop(branch, state);
    const isAtRest = next.kind === 'rest' && next.eventIndex === branch.eventIndex;
    const isRecorded = branch.eventIndex < branch.length;
    // Only heartbeats are left of a recorded run, and the next request comes after them.
    if (isAtRest && isRecorded && !state.isRecovering && hasIdleClient())
      next = { kind: 'request', eventIndex: branch.length };
    return next;
  }

  const hasIdleClient = (): boolean => findIdleClient(getBranch().snapshot.world) !== undefined;
  const isIdle = (): boolean =>
    state.topic === 'outcome' &&
    !hasIdleClient() &&
    getNext().eventIndex === getBranch().eventIndex;
  const admitsRequests = (): boolean =>
    state.topic === 'routine' && !state.isRecovering && next === null;

  function show(shown: BusyState): void {
    // From one routine request to the next, only a new wording needs time.
    const staysRoutine = shown.topic === 'routine' && state.topic === 'routine';
    if (staysRoutine) legs.beginCaption(0);
    else legs.beginCaption(shown.topic === 'outcome' ? MIN_OUTCOME_MS : undefined);
    state = shown;
    next = null;
  }

  const showRoutine = (): void => show({ ...state, topic: 'routine' });
  const arrive = (stop: BusyStop): void => show(passStop(stop, state, getBranch().snapshot));

  function findWay(): Way | null {
    const branch = getBranch();
    const end = getNext().eventIndex;
    if (end === branch.eventIndex) return null;
    const steps: BranchStep[] = [];
    for (const step of branch.stepsAfter(branch.eventIndex)) {
      steps.push(step);
      if (step.eventIndex === end) break;
    }
    const { topic } = state;
    if (typeof topic !== 'object' || !awaitsLongCatchUp(branch))
      return { steps, maxTravelMs: ROUND_MS };
    return hasPart(topic, 'catchUp')
      ? { steps, maxTravelMs: CATCH_UP_MS, keepsCaption: true }
      : { steps, maxTravelMs: BEFORE_CATCH_UP_MS };
  }

  /** Rebuilds the pacer's state after the user has acted or moved the cursor. */
  function resume(): void {
    const branch = getBranch();
    const { eventIndex, trace } = branch;
    const { current, latest } = resumeMilestones(branch);
    const action = current && toActionStop(current);
    const hasOnlyActed = action !== null && eventIndex - 1 === played?.eventIndex;
    if (hasOnlyActed && action.kind === 'request' && state.topic !== 'outcome') {
      // The user's own request interrupts no recovery.
      next = null;
      return;
    }
    const isOutcomeRead = getState().captionTopic === 'outcome';
    const isRecovering =
      !isOutcomeRead && findLastAction(branch) > getRequestedAt(trace, eventIndex);
    if (!hasOnlyActed) state = { ...state, isRecovering, told: [] };
    if (isOutcomeRead) arrive({ kind: 'rest', news: [], eventIndex });
    else if (action) arrive(action);
    else show({ ...state, topic: isRecovering && latest ? latest : 'routine' });
  }

  function reset(): void {
    const { snapshot, trace } = getBranch();
    if (snapshot !== played?.snapshot || trace !== played.trace) resume();
    legs.forgetWay();
    notePosition();
  }

  /**
   * Finishes a manual step, and returns the topic of its caption. The caption counts as read, so
   * playback does not wait for it again.
   */
  function endStep(): CaptionTopic {
    legs.markAsRead();
    notePosition();
    return state.topic;
  }

  function goToNextStop(sendRequests: () => void): CaptionTopic | null {
    reset();
    if (isIdle()) return null;
    const branch = getBranch();
    const from = branch.eventIndex;
    if (state.topic === 'outcome') showRoutine();
    while (getState().keepsSending) {
      if (admitsRequests()) sendRequests();
      const stop = getNext();
      advanceTo(branch, stop.eventIndex);
      arrive(stop);
      const isSameAnswer = stop.kind === 'answer' && branch.eventIndex === from;
      if (isPhaseStop(stop, state) && !isSameAnswer) return endStep();
    }
    // Keep sending has reached its limit and turned itself off.
    return endStep();
  }

  function goToPreviousStop(): CaptionTopic {
    const previous = findPreviousBusyStop(getBranch(), getState().captionTopic === 'outcome');
    getBranch().seek(previous?.eventIndex ?? 0);
    show(previous?.state ?? ROUTINE_STATE);
    return endStep();
  }

  return {
    reset,
    goToNextStop,
    goToPreviousStop,
    getTarget(now, { readingMs, travelMs }) {
      const { speed } = getState();
      // A raised speed shortens all stops alike.
      const haste = Math.max(1, speed / SANDBOX_SPEED);
      // An outcome is true only of its own moment. In a recorded run, the next action follows at that moment.
      const { eventIndex, length } = getBranch();
      const standsStill = state.topic === 'outcome' && (eventIndex === length || !legs.isRead());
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
    admitsRequests,
    noteRequests: notePosition,
    getTopic: () => state.topic,
    isOver: isIdle,
    isIdle,
  };
}
