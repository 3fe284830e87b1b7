/* Keep sending stays on Messages, so a round also has to show what would otherwise get another picture. */

import { bisectRight, extent } from 'd3-array';
import { getMessageCategory } from '../../cluster/messages';
import { isRoutineMessage } from '../../cluster/presenters';
import { isClerk } from '../../protocol-api/clerkCalls';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import { getProtocol } from '../../protocols/registry';
import { findConnectedLeader, findLastAction } from '../../session/facts/busyRunQueries';
import { type CatchUp, isLongCatchUp, listCatchUps } from '../../session/facts/catchUps';
import { getRequestedAt } from '../../session/facts/openRound';
import type { RunSource } from '../../session/facts/recentEvents';
import { getMessageFateAt, type TracedMessage } from '../../session/history/runTrace';
import {
  countSlotEvents,
  type DecisionEvent,
  type SlotEvent,
} from '../../session/history/slotTrace';
import { listConnected } from '../../session/snapshot/connectedServers';
import { getMessageSlot } from '../../session/snapshot/messageTitles';
import { findClusterObstacle } from '../../session/snapshot/obstacles';
import { microsToMs } from '../../sim/time';
import type { Column, ColumnsModel } from '../../ui/diagrams/columns/model';
import type { TimelineNote } from '../../ui/diagrams/timeline/model';

export interface BusyRound {
  /** Nothing has happened since the latest request that a column would explain. */
  readonly isRoutine: boolean;
  /** The user's drops since that request. */
  readonly drops: readonly Drop[];
  /** The event that ended a request's futile attempts, which are then left to a column; otherwise 0. */
  readonly resumedAt: number;
  /** The arrows begin at this event, so that a long catch-up is a column from its first decision on; otherwise 0. */
  readonly longCatchUpAt: number;
  /** The event at which a server that has missed slots came back during this request; otherwise 0. */
  readonly returnedAt: number;
  /** Those that have advanced since that request, with only their decisions since then. */
  readonly catchUps: readonly CatchUp[];
  /** The ids of the first messages that brought these decisions. */
  readonly carriers: readonly number[];
  /** Whether a message is drawn although it belongs to another client's round. */
  isAlongside(message: TracedMessage): boolean;
  /** A replica that catches up answers every old request again, which nobody waits for. */
  isStaleReply(message: TracedMessage): boolean;
  /** Several clients' requests to all servers would be a black smear, so one copy of each stands out. */
  isSpareCopy(message: TracedMessage): boolean;
}

interface Drop {
  readonly id: number;
  readonly eventIndex: number;
}

/** For each server. A note or a column has the rest of its catch-up. */
const MAX_CARRIERS = 3;
const PHASES: readonly string[] = ['prepare', 'promise', 'accept', 'accepted'];

export function findBusyRound(source: RunSource): BusyRound {
  const { trace, eventIndex, snapshot } = source;
  const requestedAt = getRequestedAt(trace, eventIndex);
  const isRecent = (decision: DecisionEvent): boolean => decision.eventIndex > requestedAt;
  const catchUps = listCatchUps(source)
    .map((one) => ({ ...one, decisions: one.decisions.filter(isRecent) }))
    .filter(({ decisions }) => decisions.length > 0);
  const isRoutine = findLastAction(source) < requestedAt && catchUps.length === 0;
  const { clerks } = snapshot.world;
  const hasManyCopies = clerks.length > 1 && getProtocol(snapshot.protocol).hasLeader;
  const mainReceiver = findConnectedLeader(snapshot) ?? listConnected(snapshot)[0];
  return {
    isRoutine,
    drops: listDrops(source, requestedAt),
    resumedAt: findResumption(source, requestedAt),
    longCatchUpAt: Math.max(0, ...catchUps.map(findLongStart)),
    returnedAt: listCatchUps(source).find(({ since }) => since > requestedAt)?.since ?? 0,
    catchUps,
    carriers: catchUps.flatMap((catchUp) => listCarriers(source, catchUp)),
    isStaleReply: ({ message, from, to }) =>
      message.kind === 'reply' &&
      catchUps.some(({ server }) => server === from) &&
      message.id !== snapshot.facts.calls.findLast(({ clerk }) => clerk === to)?.id,
    isSpareCopy(one) {
      if (!hasManyCopies || !isClerk(one.from) || one.to === mainReceiver) return false;
      const fate = getMessageFateAt(one, eventIndex);
      return fate === 'underWay' || (fate === 'received' && isRoutineMessage(one.message));
    },
    isAlongside({ message, sentAt }) {
      const slot = getMessageSlot(message);
      if (slot === null || clerks.length < 2) return false;
      const [choice] = getSlotFacts(snapshot.facts, slot).chosen;
      const wasOpen = !choice || sentAt <= choice.at;
      // A recovery needs the room, and has columns for the rest.
      const category = getMessageCategory(message);
      return wasOpen && (isRoutine ? PHASES.includes(category) : category === 'accept');
    },
  };
}

function listDrops(
  { trace, records, eventIndex }: RunSource,
  requestedAt: number,
): readonly Drop[] {
  const { actions } = trace;
  return actions
    .slice(bisectRight(actions, requestedAt), bisectRight(actions, eventIndex))
    .flatMap((at) => {
      const event = records.eventAt(at);
      return event?.type === 'drop' ? { id: event.wire, eventIndex: at } : [];
    });
}

/**
 * The first event of the arrows. After the user has dropped a message, followers may still learn the previous
 * slot, and other clients' rounds go on. Neither may take the drop out of the picture.
 * @param roundStart the first event that the round can claim for itself
 */
export function findBusyStart(
  { trace: { slotEvents }, snapshot }: RunSource,
  { drops, resumedAt, longCatchUpAt }: BusyRound,
  roundStart: number,
): number {
  const hasOtherClients = snapshot.world.clerks.length > 1;
  function isAside(event: SlotEvent): boolean {
    const isLateDecision = event.kind === 'decision' && !event.isFirst;
    const mayBeOtherClients = hasOtherClients && 'slot' in event;
    return event.kind === 'quiet' || isLateDecision || mayBeOtherClients;
  }
  const drop = drops.find(({ eventIndex }) =>
    slotEvents
      .slice(countSlotEvents(slotEvents, eventIndex), countSlotEvents(slotEvents, roundStart - 1))
      .every(isAside),
  );
  return Math.max(Math.min(roundStart, drop?.eventIndex ?? Infinity), resumedAt, longCatchUpAt);
}

const findLongStart = ({ missed, decisions }: CatchUp): number =>
  isLongCatchUp(missed.length) ? (decisions[0]?.eventIndex ?? 0) : 0;

/** The repair that brought a majority back since this request, or 0. */
function findResumption(source: RunSource, requestedAt: number): number {
  const { trace, records, snapshot, eventIndex } = source;
  if (findClusterObstacle(snapshot)) return 0;
  const repairedAt = trace.actions.findLast((at) => {
    const before = at > requestedAt && at <= eventIndex && records.snapshotAt(at - 1);
    return before && findClusterObstacle(before) !== null;
  });
  return repairedAt ?? 0;
}

/** A vote for the server's own round would make no sense without that round. */
function listCarriers({ trace }: RunSource, { decisions }: CatchUp): readonly number[] {
  const causes = decisions.flatMap(({ causeId }) => trace.messages[(causeId ?? 0) - 1] ?? []);
  return [...new Set(causes)]
    .filter(({ message }) => getMessageCategory(message) !== 'accepted')
    .slice(0, MAX_CARRIERS)
    .map(({ id }) => id);
}

/** A catch-up is what the captions tell. The rounds that it has missed have been told, and give way to it. */
export function rankColumns(
  model: ColumnsModel,
  { catchUps, returnedAt }: BusyRound,
): ColumnsModel {
  const isTold = ({ key, firstStep, lastStep, marks }: Column): boolean =>
    key.startsWith('catch-up') &&
    catchUps.some(
      ({ server, decisions }) =>
        marks[0]?.lane === server &&
        decisions.some(({ eventIndex }) => eventIndex >= firstStep && eventIndex <= lastStep),
    );
  const columns = model.columns.map((column): Column => {
    if (isTold(column)) return { ...column, importance: 'topic' };
    const isMissedRound = column.slot !== undefined && column.lastStep < returnedAt;
    return isMissedRound ? { ...column, importance: undefined } : column;
  });
  return { ...model, columns };
}

/** For a short catch-up whose repair stands among the arrows, so that it can have no column before them. */
export function noteCatchUp(
  { records }: RunSource,
  { server, missed, decisions }: CatchUp,
): TimelineNote {
  const [first = 0, last = 0] = extent(missed);
  const isRange = missed.length > 1 && missed.length === last - first + 1;
  const step = (decisions[0] as DecisionEvent).eventIndex;
  return {
    lane: server,
    at: { step, time: microsToMs(records.eventAt(step)?.at ?? 0) },
    lines: [[{ text: isRange ? `catches up on ${first}–${last}` : 'catches up' }]],
    kinds: ['decision'],
    importance: 'essential',
  };
}
