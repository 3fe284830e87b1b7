import type { ClusterCall, ClusterEvent } from '#protocols/api/world';
import { describeMessage } from '#protocols/registry/presenters';
import { formatBallot } from '#protocols/shared/ballot';
import type { Address } from '#simulator/address';
import type { UntimedEvent } from '#simulator/events';
import { ImpossibleEvent } from '#simulator/events';
import { getManualEventTime } from '#simulator/manualEventTime';
import { type Envelope, findServer, isHeld } from '#simulator/world';
import type { Snapshot } from '../scenario/run.ts';
import { isExperiment } from '../scenario/runKinds.ts';
import type { Branch, BranchStep } from './branch.ts';
import type { Action } from './externalEvents.ts';
import { isAction } from './externalEvents.ts';
import { getPendingLessonCalls } from './lessonCalls.ts';
import type { RunTrace, TracedMessage } from './runTrace.ts';
import { findLastChange, getStep, hasBusyClient, hasMessageInFlight } from './visibleChanges.ts';

/** What the user does differently, and where. */
export interface WhatIf {
  /** The number of events that stay as they are. */
  readonly eventIndex: number;
  /** What happens next instead. Null takes back the user's action that came next. */
  readonly action: ClusterEvent | null;
  /** A slide has shown the script's faults up to the cursor, so they happen again. */
  readonly isOnSlide?: boolean;
}

/** What a what-if could not keep of the user's later actions. */
export interface LeftBehind {
  /** The actions that have no place in the new run, such as a drop of a message that is never sent. */
  readonly impossible: readonly Action[];
  /** Those that were not tried, because they came after the cursor or belong to a later request. */
  readonly later: readonly Action[];
}

/** One of the user's actions, and how to find its place in the new run. */
interface KeptAction extends Action {
  /** For an action on a message: how many messages like it came first. */
  readonly rank: number;
  /** It met a message on its way, so it is made just before that arrives. Other actions keep their time. */
  readonly interceptsMessage: boolean;
  /** The keys of the events that preceded it at the same instant. */
  readonly preceding: readonly string[];
}

/** A message that has not turned up within this many events no longer occurs. */
const MAX_SEARCHED_EVENTS = 400;
/** Bounds the replay up to an action that came after a long wait. */
const MAX_REPLAYED_EVENTS = 5000;

/** @param earliest the action's time, unless the run has got further */
export function createWhatIf(
  branch: Branch,
  action: UntimedEvent<ClusterCall> | null,
  eventIndex: number,
  earliest = 0,
): WhatIf {
  if (!action) return { eventIndex, action };
  const { world } = branch.snapshotAt(eventIndex) as Snapshot;
  const at = Math.max(getManualEventTime(world, action), earliest);
  return { eventIndex, action: { ...action, at } as ClusterEvent };
}

/**
 * Replaces the branch's events after `eventIndex`. The user's other actions in the same request are
 * made again, and the branch ends with the last of them.
 * @param lastEvent later actions are left behind
 * @throws ImpossibleEvent
 */
export function applyWhatIf(
  branch: Branch,
  { eventIndex, action, isOnSlide = false }: WhatIf,
  lastEvent: number,
): LeftBehind {
  branch.seek(eventIndex);
  const { wires, held, sent } = branch.snapshot.world;
  const firstId = Math.min(sent + 1, ...[...wires, ...held].map(({ id }) => id));
  // An action that is taken back is neither kept nor left behind.
  const users = listUserActions(branch, action ? eventIndex : eventIndex + 1);
  const keepsScript = action !== null && (isOnSlide || isExperiment(branch.run.scenario));
  const scripted = keepsScript ? listFaults(branch, eventIndex, lastEvent) : [];
  const unlisted = scripted.filter((one) =>
    users.every((own) => own.eventIndex !== one.eventIndex),
  );
  const others = [...users, ...unlisted].sort((a, b) => a.eventIndex - b.eventIndex);
  const later = selectLaterActions(branch, others, eventIndex, lastEvent);
  const kept = others
    .filter((one) => !later.includes(one))
    .map((one) => locateAction(branch, one, eventIndex, firstId));
  branch.restore(branch.path().slice(0, eventIndex + 1), eventIndex);
  if (action) branch.apply(action);
  const impossible = replayActions(branch, kept, firstId);
  if (branch.length === eventIndex) branch.forward();
  return { impossible, later };
}

/** The user's actions after an event. What a lesson does by itself after they have left it is not among them. */
export function listUserActions(branch: Branch, after: number): readonly Action[] {
  const { departures, length, trace } = branch;
  const lessonCalls = branch.hasLeftLesson(length)
    ? getPendingLessonCalls(branch, length).madeAt
    : [];
  return departures.flatMap((eventIndex): Action | [] => {
    if (eventIndex <= after || lessonCalls.includes(eventIndex)) return [];
    const step = getStep(branch, eventIndex) as BranchStep;
    return isAction(step) ? toAction(trace, step) : [];
  });
}

/** The faults and repairs between two events, whether the user or the script made them. */
export function listFaults(
  { trace, eventAt }: Pick<Branch, 'trace' | 'eventAt'>,
  after: number,
  lastEvent: number,
): readonly Action[] {
  return trace.actions
    .filter((eventIndex) => eventIndex > after && eventIndex <= lastEvent)
    .map((eventIndex) =>
      toAction(trace, { eventIndex, event: eventAt(eventIndex) as ClusterEvent }),
    );
}

const toAction = (
  { messages }: RunTrace,
  { eventIndex, event }: Pick<BranchStep, 'eventIndex' | 'event'>,
): Action => ({
  eventIndex,
  event,
  message: 'wire' in event ? messages[event.wire - 1] : undefined,
});

/** The later requests with the faults that they met, and everything after `lastEvent`. */
function selectLaterActions(
  branch: Branch,
  actions: readonly Action[],
  fork: number,
  lastEvent: number,
): readonly Action[] {
  let firstLaterEvent = lastEvent + 1;
  return actions.filter(({ event, eventIndex }) => {
    if (eventIndex >= firstLaterEvent) return true;
    if (event.type !== 'call' || belongsToRequest(branch, eventIndex, fork)) return false;
    firstLaterEvent = Math.min(firstLaterEvent, findRequestStart(branch, eventIndex, event.node));
    return true;
  });
}

/** A busy client only queues a call. Until it has its answer, faults still concern the request before. */
function findRequestStart(branch: Branch, callIndex: number, caller: Address): number {
  const getOpenRequest = (eventIndex: number): number | undefined =>
    branch.snapshotAt(eventIndex)?.world.clerks.find(({ address }) => address === caller)?.state
      ?.context.operation?.id;
  const open = getOpenRequest(callIndex - 1);
  let start = callIndex;
  while (open !== undefined && getOpenRequest(start) === open) start++;
  return start;
}

function locateAction(
  { trace, eventAt, snapshotAt }: Branch,
  action: Action,
  fork: number,
  firstId: number,
): KeptAction {
  const { eventIndex, event, message } = action;
  const preceding: string[] = [];
  for (let at = eventIndex - 1; at > fork && eventAt(at)?.at === event.at; at--)
    preceding.push(getEventKey(trace, eventAt(at) as ClusterEvent));
  if (!message) return { ...action, preceding, rank: 0, interceptsMessage: false };
  const wasHeld = isHeld((snapshotAt(eventIndex - 1) as Snapshot).world, message.id);
  const interceptsMessage = !wasHeld && event.type !== 'deliver';
  return { ...action, preceding, rank: getRank(trace, message, firstId), interceptsMessage };
}

/** Whether a call races with the request that is open, or is the first thing to happen after the fork. */
function belongsToRequest(branch: Branch, callIndex: number, fork: number): boolean {
  const { world } = branch.snapshotAt(callIndex - 1) as Snapshot;
  const { node } = branch.eventAt(callIndex) as Extract<ClusterEvent, { type: 'call' }>;
  const caller = world.clerks.find(({ address }) => address === node);
  const isRacing = caller
    ? hasBusyClient(world) && !caller.state?.context.operation
    : hasMessageInFlight(world);
  let previous = findLastChange(branch, callIndex - 1);
  while (previous > fork && branch.trace.actions.includes(previous))
    previous = findLastChange(branch, previous - 1);
  return isRacing || previous <= fork;
}

/** Returns the actions that found no place. */
function replayActions(
  branch: Branch,
  actions: readonly KeptAction[],
  firstId: number,
): readonly Action[] {
  const pending = new Set(actions);
  const impossible: Action[] = [];
  const start = branch.eventIndex;
  let end = start;
  while (pending.size > 0 && branch.eventIndex < start + MAX_REPLAYED_EVENTS) {
    const next = branch.upcoming();
    const due = [...pending].flatMap((kept) => {
      const event = getDueEvent(branch, kept, next, firstId);
      return event ? { kept, event } : [];
    })[0];
    if (due) {
      pending.delete(due.kept);
      try {
        branch.apply(due.event);
        end = branch.eventIndex;
      } catch (error) {
        if (!(error instanceof ImpossibleEvent)) throw error;
        impossible.push(due.kept);
      }
    } else {
      const isSearching = [...pending].every(({ message }) => message);
      if ((isSearching && branch.eventIndex > end + MAX_SEARCHED_EVENTS) || !branch.forward())
        break;
    }
  }
  branch.restore(branch.path().slice(0, end + 1), end);
  return [...impossible, ...pending];
}

/** The action as an event of the new run; null if it is not due before `next`. */
function getDueEvent(
  { trace, snapshot: { world } }: Branch,
  { event, message, rank, preceding, interceptsMessage }: KeptAction,
  next: ClusterEvent | null,
  firstId: number,
): ClusterEvent | null {
  const isSame = (id: number): boolean => {
    const other = trace.messages[id - 1] as TracedMessage;
    return (
      message !== undefined &&
      getMessageKey(other) === getMessageKey(message) &&
      getRank(trace, other, firstId) === rank
    );
  };
  if ('wire' in event && interceptsMessage) {
    // A message for a suspended server is due without ever being the next event.
    const isOverdue = ({ to, at }: Envelope<unknown>): boolean =>
      findServer(world, to)?.status === 'paused' && at <= (next?.at ?? Infinity);
    const isDue = (envelope: Envelope<unknown>): boolean =>
      (next?.type === 'deliver' && next.wire === envelope.id) || isOverdue(envelope);
    const target = world.wires.find((envelope) => isDue(envelope) && isSame(envelope.id));
    return target ? { ...event, wire: target.id, at: world.now } : null;
  }
  const isEarly =
    next &&
    (next.at < event.at || (next.at === event.at && preceding.includes(getEventKey(trace, next))));
  if (isEarly) return null;
  const at = Math.max(event.at, world.now);
  if (!('wire' in event)) return { ...event, at };
  const candidates = event.type === 'deliver' ? [...world.held, ...world.wires] : world.held;
  const target = candidates.find(({ id }) => isSame(id));
  return target ? { ...event, wire: target.id, at } : null;
}

/** The same in every run in which the message occurs, unlike its id. */
export function getMessageKey({
  from,
  to,
  message,
}: Pick<TracedMessage, 'from' | 'to' | 'message'>): string {
  const { slots, ballot } = describeMessage(message);
  const request = message.kind === 'request' ? message.operation : message;
  return [
    from,
    to,
    message.kind,
    slots,
    formatBallot(ballot),
    'id' in request && request.id,
  ].join();
}

/** Tells a message from its resends. */
function getRank({ messages }: RunTrace, message: TracedMessage, firstId: number): number {
  const key = getMessageKey(message);
  return messages.slice(firstId - 1, message.id - 1).filter((one) => getMessageKey(one) === key)
    .length;
}

const getEventKey = ({ messages }: RunTrace, event: ClusterEvent): string =>
  'wire' in event
    ? getMessageKey(messages[event.wire - 1] as TracedMessage)
    : JSON.stringify(event);
