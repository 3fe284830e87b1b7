import { describeMessage } from '../../cluster/presenters';
import { formatBallot } from '../../paxos/ballot';
import type { ClusterCall, ClusterEvent } from '../../protocol-api/world';
import type { Snapshot } from '../../scenario/run';
import type { UntimedEvent } from '../../sim/events';
import { ImpossibleEvent } from '../../sim/events';
import { getManualEventTime } from '../../sim/manualEventTime';
import type { Action } from '../explanation/recentEvents';
import type { RunTrace, TracedMessage } from '../indexes/runTrace';
import { getPendingLessonCalls } from '../lesson/lessonCalls';
import { findLastChange, hasBusyClient, hasMessageInFlight } from '../playback/visibleChanges';
import type { Branch } from './branch';

/** What the user does differently, and where. */
export interface WhatIf {
  /** The number of events that stay as they are. */
  readonly eventIndex: number;
  /** What happens next instead. Null takes back the user's action that came next. */
  readonly action: ClusterEvent | null;
}

/** What a what-if could not keep of the user's later actions. */
export interface LeftBehind {
  /** The faults and repairs that no longer occur, such as a drop of a message that is never sent. */
  readonly faults: readonly Action[];
  readonly requests: number;
}

/** One of the user's actions, and how to find its place in the new run. */
interface KeptAction extends Action {
  /** For an action on a message: how many messages like it came first. */
  readonly rank: number;
  /** For any other: the keys of the events that preceded it at the same instant. */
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
 * @param lastEvent later actions are ignored
 * @throws ImpossibleEvent
 */
export function applyWhatIf(
  branch: Branch,
  { eventIndex, action }: WhatIf,
  lastEvent: number,
): LeftBehind {
  branch.seek(eventIndex);
  const { wires, held, sent } = branch.snapshot.world;
  const firstId = Math.min(sent + 1, ...[...wires, ...held].map(({ id }) => id));
  const { kept, requests } = collectActions(branch, { eventIndex, action }, lastEvent, firstId);
  branch.restore(branch.path().slice(0, eventIndex + 1), eventIndex);
  if (action) branch.apply(action);
  const faults = replayActions(branch, kept, firstId);
  if (branch.length === eventIndex) branch.forward();
  return { faults, requests };
}

function collectActions(
  branch: Branch,
  { eventIndex: fork, action }: WhatIf,
  lastEvent: number,
  firstId: number,
): { readonly kept: readonly KeptAction[]; readonly requests: number } {
  const { trace, eventAt, run } = branch;
  const later = branch.departures.filter((at) => at > fork + (action ? 0 : 1) && at <= lastEvent);
  // A lesson makes its own calls again.
  const scripted =
    later.length > 0 && run.scenario.script.length > 0
      ? getPendingLessonCalls(branch, lastEvent).madeAt
      : [];
  const calls = later.filter((at) => eventAt(at)?.type === 'call' && !scripted.includes(at));
  const nextRequest = calls.find((at) => !belongsToRequest(branch, at, fork)) ?? Infinity;
  const kept = later.flatMap((eventIndex): KeptAction | [] => {
    const event = eventAt(eventIndex) as ClusterEvent;
    if (eventIndex >= nextRequest || scripted.includes(eventIndex) || isScheduled(event)) return [];
    const message = 'wire' in event ? trace.messages[event.wire - 1] : undefined;
    const preceding: string[] = [];
    for (let at = eventIndex - 1; at > fork && eventAt(at)?.at === event.at; at--)
      preceding.push(getEventKey(trace, eventAt(at) as ClusterEvent));
    const rank = message ? getRank(trace, message, firstId) : 0;
    return { eventIndex, event, message, rank, preceding };
  });
  return { kept, requests: calls.filter((at) => at >= nextRequest).length };
}

const isScheduled = ({ type }: ClusterEvent): boolean => ['deliver', 'fire', 'wait'].includes(type);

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

/** An action on a message is due just before that arrives, and any other at its own time. */
function getDueEvent(
  { trace, snapshot: { world } }: Branch,
  { event, message, rank, preceding }: KeptAction,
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
  if ('wire' in event && event.type !== 'release')
    return next?.type === 'deliver' && isSame(next.wire)
      ? { ...event, wire: next.wire, at: world.now }
      : null;
  const isEarly =
    next &&
    (next.at < event.at || (next.at === event.at && preceding.includes(getEventKey(trace, next))));
  if (isEarly) return null;
  const at = Math.max(event.at, world.now);
  if (!('wire' in event)) return { ...event, at };
  const held = world.held.find(({ id }) => isSame(id));
  return held ? { ...event, wire: held.id, at } : null;
}

/** The same in every run in which the message occurs, unlike its id. */
function getMessageKey({ from, to, message }: TracedMessage): string {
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
