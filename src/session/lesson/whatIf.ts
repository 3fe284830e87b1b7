import { createStore, type StoreApi } from 'zustand/vanilla';
import { getMessageSlots, isPaxosMessage } from '../../cluster/messages';
import {
  getFirstRetainedSlot,
  getLastDecidedSlot,
  getServerDataAt,
  getSlotState,
} from '../../cluster/serverQueries';
import { type PhraseOrString, renderPhrase } from '../../paxos/phrase';
import type { ClusterEvent, ClusterOutcome, ServerData } from '../../protocol-api/world';
import { isBeforePaxos } from '../../scenario/course/isBeforePaxos';
import type { Run, Snapshot } from '../../scenario/run';
import { findEnvelope, getNode } from '../../sim/world';
import { createWhatIf } from '../branches/whatIf';
import { describeLeftBehind } from '../narration/describeActions';
import { describeChosenDelivery, describeWhatIfEvent } from '../narration/describeWhatIf';
import { isHeartbeat } from '../narration/messageTitles';
import { describeDecisions, describeOutcome } from '../narration/progress';
import { isRoutineHeartbeat } from '../queries/heartbeats';
import type { PerformAction } from '../sandbox/userActions';
import type { SessionCore } from '../sessionCore';
import { continueWithoutScript, getPendingLessonCalls, nextManualEvent } from './lessonCalls';
import { returnToScript } from './lessonNavigation';
import { findFirstUserAction, type LessonStop } from './slides';

/** Leaves a lesson to explore an alternative, and returns to it. */
export interface WhatIfController {
  /** The first action leaves the lesson's branch intact, even at its tip. */
  readonly perform: PerformAction;
  /** The last point at which `stepForward` found that nothing more happens, and what came of the run. */
  readonly ending: StoreApi<{ readonly at: Snapshot; readonly outcome: PhraseOrString } | null>;
  /** Whether `stepForward` has found that nothing more happens after the cursor. */
  hasEnded(): boolean;
  /**
   * Advances to the next visible event. Of the script, only proposals and client calls still happen. When nothing new
   * happens, sets `ending` and returns false.
   */
  stepForward(): boolean;
  /**
   * Goes to the previous visible event or user action. Returns false at the start of the what-if.
   */
  stepBack(): boolean;
  /** Returns to the slide or question at which the lesson was left. */
  returnToLesson(): void;
  /** The user's actions since leaving the lesson, such as "S1 crashes". */
  describeActions(): readonly string[];
  /** Whether the event is worth stopping at, unlike a routine heartbeat. */
  isVisibleAt(eventIndex: number): boolean;
}

/** Limits how many events such as heartbeats are skipped to reach a visible one. */
const MAX_INVISIBLE_EVENTS = 1000;

export function createWhatIfController(core: SessionCore): WhatIfController {
  const { store, branch, branchManager, moveCursor } = core;
  let returnPoint: {
    readonly run: Run;
    readonly departure: number;
    readonly stop: LessonStop;
  } | null = null;
  const ending: WhatIfController['ending'] = createStore(() => null);

  /** The slide or question at which the lesson was left or, outside a what-if, the current one. */
  function getOrigin(): LessonStop {
    const { slide, question, leftAtSlide, leftAtEvent } = store.getState().lesson;
    if (leftAtSlide === null) return { slide, question };
    return returnPoint?.run === branch().run && returnPoint.departure === leftAtEvent
      ? returnPoint.stop
      : { slide: leftAtSlide, question: null };
  }

  /** Suppresses the toast about deviating from the script, since the user left it on purpose. */
  function publishMove(origin = getOrigin()): void {
    const isWhatIf = findFirstUserAction(branch()) !== null;
    core.publishMove(isWhatIf ? { slide: origin.slide, isWhatIf } : origin);
    core.store.setState({ toast: null });
  }

  const perform: PerformAction = (action, description, eventIndex = branch().eventIndex) => {
    const { run, length, departures, snapshotAt } = branch();
    const origin = getOrigin();
    const leavesLesson = (departures[0] ?? Infinity) > eventIndex;
    core.pause();
    if (leavesLesson && eventIndex === length && branch().forward()) branch().seek(eventIndex);
    const name = `what if: ${renderPhrase(description, store.getState().preferences.words)}`;
    // Uses a distinct time, so that the action is not mistaken for an identical one in the script.
    const earliest = (snapshotAt(eventIndex) as Snapshot).world.now + 1;
    const whatIf = createWhatIf(branch(), action, eventIndex, earliest);
    const left = branchManager.act(whatIf, description, leavesLesson ? name : undefined);
    const [departure] = branch().departures;
    if (departure === undefined) branch().seek(eventIndexOf(origin));
    else {
      returnPoint = { run, departure, stop: origin };
      // An action that is taken back leaves the next one as the start of the what-if.
      if (!action && branch().eventIndex < departure) branch().seek(departure);
    }
    publishMove(origin);
    const notes =
      typeof left === 'string' ? [`That cannot be done now: ${left}.`] : describeLeftBehind(left);
    if (notes.length > 0) core.showToast(notes.join(' '));
    return typeof left !== 'string';
  };

  function step(): boolean {
    const { eventIndex, length, snapshot } = branch();
    if (eventIndex < length) return branch().forward();
    const event = continueWithoutScript(branch(), eventIndex)(snapshot);
    if (event) branch().apply(event);
    return event !== null;
  }

  function stepForward(): boolean {
    const from = branch().eventIndex;
    for (let i = 0; i < MAX_INVISIBLE_EVENTS && step(); i++) {
      if (!isVisibleAt(branch().eventIndex)) continue;
      publishMove();
      return true;
    }
    branch().seek(from);
    // After a long search, the branch may have rebuilt the snapshot that is shown.
    const { snapshot: at, scenario } = store.getState();
    const pending = getPendingLessonCalls(branch()).pending.map((call) => call.step);
    const outcome = isBeforePaxos(scenario) ? describeDecisions(at) : describeOutcome(at, pending);
    ending.setState({ at, outcome });
    return false;
  }

  /** Retries that reach nobody go on forever, so only the first of a series is shown. */
  function isVisibleAt(eventIndex: number): boolean {
    if (!hasEffectAt(eventIndex)) return false;
    if (!isFutileAt(eventIndex)) return true;
    let previous = eventIndex - 1;
    while (previous > 0 && !hasEffectAt(previous) && !describeActionAt(previous)) previous--;
    return !isFutileAt(previous);
  }

  function isFutileAt(eventIndex: number): boolean {
    const { eventAt, recordAt, snapshotAt } = branch();
    if (eventAt(eventIndex)?.type !== 'fire') return false;
    const { world } = snapshotAt(eventIndex) as Snapshot;
    return (recordAt(eventIndex) as ClusterOutcome).posted.every(
      ({ wire: envelope, fate }) =>
        fate === 'cut' ||
        fate === 'deaf' ||
        isHeartbeat(envelope.message) ||
        getNode(world, envelope.to).status === 'crashed',
    );
  }

  function hasEffectAt(eventIndex: number): boolean {
    const { eventAt, recordAt, snapshotAt } = branch();
    const [before, after] = [snapshotAt(eventIndex - 1), snapshotAt(eventIndex)];
    if (before && after && isLeftover(eventAt(eventIndex) as ClusterEvent, before, after))
      return false;
    return isVisibleEvent(
      eventAt(eventIndex) as ClusterEvent,
      recordAt(eventIndex) as ClusterOutcome,
    );
  }

  function stepBack(): boolean {
    const first = findFirstUserAction(branch()) ?? branch().eventIndex;
    let eventIndex = branch().eventIndex - 1;
    while (eventIndex > first && !describeActionAt(eventIndex) && !isVisibleAt(eventIndex))
      eventIndex--;
    if (eventIndex < first) return false;
    core.pause();
    branch().seek(eventIndex);
    publishMove();
    return true;
  }

  function returnToLesson(): void {
    if (findFirstUserAction(branch()) === null) return;
    const stop = getOrigin();
    moveCursor(() => {
      returnToScript(core);
      branch().seek(eventIndexOf(stop));
    }, stop);
    store.setState({ toast: null });
  }

  function eventIndexOf({ slide = -1, question }: Partial<LessonStop>): number {
    const { slideEventIndexes, questions, questionEventIndexes } = branch();
    return (
      (question ? questionEventIndexes[questions.indexOf(question)] : slideEventIndexes[slide]) ?? 0
    );
  }

  function describeActions(): readonly string[] {
    const { departures, eventIndex } = branch();
    const { madeAt } = getPendingLessonCalls(branch());
    return departures
      .filter((at) => at <= eventIndex && !madeAt.includes(at))
      .flatMap((at) => describeActionAt(at) ?? describeDeliveryAt(at) ?? []);
  }

  /** Null unless the user chose a message, instead of letting the next one arrive. */
  function describeDeliveryAt(eventIndex: number): string | null {
    const { eventAt, snapshotAt, run, departures } = branch();
    const event = eventAt(eventIndex);
    if (event?.type !== 'deliver') return null;
    const before = snapshotAt(eventIndex - 1) as Snapshot;
    const natural = run.nextUnscripted(before) ?? nextManualEvent(before);
    const isNatural = natural?.type === 'deliver' && natural.wire === event.wire;
    return isNatural && eventIndex !== departures[0]
      ? null
      : describeChosenDelivery(event.wire, before);
  }

  /** Null for an event that was not a user action. */
  function describeActionAt(eventIndex: number): string | null {
    const { eventAt, snapshotAt } = branch();
    return describeWhatIfEvent(
      eventAt(eventIndex) as ClusterEvent,
      snapshotAt(eventIndex - 1) as Snapshot,
    );
  }

  return {
    perform,
    ending,
    hasEnded: () => ending.getState()?.at === store.getState().snapshot,
    stepForward,
    stepBack,
    returnToLesson,
    describeActions,
    isVisibleAt,
  };
}

/**
 * A late message between two servers that have both decided its slot. Lessons leave many of these
 * in flight and undrawn.
 */
function isLeftover(event: ClusterEvent, before: Snapshot, after: Snapshot): boolean {
  const envelope = event.type === 'deliver' ? findEnvelope(before.world, event.wire) : undefined;
  if (!envelope || !isPaxosMessage(envelope.message)) return false;
  if (after.violations.length > before.violations.length) return false;
  const { from, to, message } = envelope;
  const [sender, receiver] = [from, to].map((server) => getServerDataAt(before.world, server));
  const received = getServerDataAt(after.world, to);
  const slots = getMessageSlots(message);
  if (!sender || !receiver || !received || !slots || slots[0] !== slots.at(-1)) return false;
  const hasDecided = (server: ServerData): boolean =>
    slots[0] < getFirstRetainedSlot(server) ||
    (getSlotState(server, slots[0])?.decided ?? null) !== null;
  return (
    hasDecided(sender) &&
    hasDecided(receiver) &&
    getFirstRetainedSlot(received) === getFirstRetainedSlot(receiver) &&
    getLastDecidedSlot(received) === getLastDecidedSlot(receiver)
  );
}

/** A timer or a ping is visible only if it makes its server send something other than a heartbeat. */
function isVisibleEvent(event: ClusterEvent, outcome: ClusterOutcome): boolean {
  if (event.type === 'call') return true;
  if (outcome.explanations.length === 0 || isRoutineHeartbeat(event, outcome)) return false;
  const kind = outcome.ended?.wire.message.kind;
  const isPeriodic = event.type === 'fire' || kind === 'ping' || kind === 'pong';
  return !isPeriodic || outcome.posted.some(({ wire: envelope }) => !isHeartbeat(envelope.message));
}
