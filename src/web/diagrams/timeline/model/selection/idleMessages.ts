/*
 * Decides which messages are idle, so that the timeline can leave them out. Heartbeats,
 * acknowledgements and resends never stop. In a protocol with a leader, replicas also send their
 * proposals to everyone, and each replica answers the client. Such a message counts as idle unless
 * it has an effect.
 */

import { least } from 'd3-array';
import {
  getMessageFateAt,
  type NotableEvent,
  type RunTrace,
  type TracedMessage,
} from '#engine/history/runTrace';
import { isPresent } from '#engine/history/slotTrace';
import { getStanding, listBetween, sliceBetween } from '#engine/history/traceQueries';
import { getCause } from '#engine/narration/facts/recentEvents';
import { isRoutine, listMessagesSentAt } from '#engine/narration/facts/traceSelections';
import { isClerk } from '#protocols/api/clerkCalls';
import {
  getMessageBallot,
  getMessageCategory,
  getMessageSlots,
} from '#protocols/registry/messages';
import { isSameBallot } from '#protocols/shared/ballot';
import { hasCategoryTrait } from '#protocols/shared/categoryTraits';
import type { TimelineSource } from './timelineSource.ts';

/**
 * How many messages before and after a given one are searched for other replies to the same
 * request, or for other copies of it.
 */
const SEARCHED_MESSAGES = 60;
/**
 * The maximum number of later events to search for the round in which a replica's proposal is used.
 */
const SEARCHED_EVENTS = 2000;
const CHANGES: readonly NotableEvent['kind'][] = ['decide', 'lead', 'stepDown'];

/**
 * Whether a message has no effect that is worth drawing, such as a heartbeat or a retry that
 * changes nothing. It uses the run as simulated ahead, if available, so that an arrow does not
 * appear and then vanish when the message arrives.
 */
export function isIdle(source: TimelineSource, { id }: TracedMessage): boolean {
  const trace = source.futureTrace ?? source.trace;
  const traced = trace.messages[id - 1];
  const isHeld = source.snapshot.world.held.some((one) => one.id === id);
  if (!traced || traced.fate === 'dropped' || isHeld) return false;
  const { message } = traced;
  if (message.kind === 'reply') return !isFirstReply(source, traced);
  if (hasCategoryTrait(getMessageCategory(message), 'phaseReply')) {
    const request = getCause(source, traced.sentEventIndex);
    return request !== undefined && isPiledUp(source, request);
  }
  if (isPiledUp(source, traced)) return true;
  const isCopy = message.kind === 'propose' && isSentToFollower(trace, traced);
  return (isCopy || isRoutine(traced)) && !hasConsequence(source, traced);
}

/**
 * Whether this is a retry that arrives at the same instant as an earlier copy. A suspended server
 * may have hundreds of them waiting when it resumes, and it answers every one.
 */
function isPiledUp(source: TimelineSource, { id }: TracedMessage): boolean {
  const { messages } = source.futureTrace ?? source.trace;
  const retry = messages[id - 1];
  if (retry?.fate !== 'received' || !isRoutine(retry)) return false;
  if (!hasCategoryTrait(getMessageCategory(retry.message), 'phaseRequest')) return false;
  const { message, to, endedAt } = retry;
  return messages
    .slice(Math.max(0, id - SEARCHED_MESSAGES), id - 1)
    .some(
      (one) =>
        one.fate === 'received' &&
        one.endedAt === endedAt &&
        one.to === to &&
        one.message.kind === message.kind &&
        getMessageSlots(one.message)?.[0] === getMessageSlots(message)?.[0] &&
        isSameBallot(getMessageBallot(one.message), getMessageBallot(message)),
    );
}

/**
 * Whether receiving this message makes the receiver decide, lead, step down, or send a message that
 * matters, such as a vote.
 */
function hasConsequence(source: TimelineSource, traced: TracedMessage): boolean {
  const trace = source.futureTrace ?? source.trace;
  const { fate, endEventIndex: at } = traced;
  if (fate !== 'received' || at === null) return false;
  return (
    listBetween(trace.notables, at, at).some(({ kind }) => CHANGES.includes(kind)) ||
    isProposedLater(trace, traced) ||
    listMessagesSentAt(trace, at).some((one) => !isIdle(source, one))
  );
}

/**
 * Whether this is a redundant copy of a client's request or of a replica's proposal. A proposal is
 * redundant if it started nothing. A request is redundant if it started nothing and another copy
 * did.
 */
export function isSpareCopy({ trace }: TimelineSource, traced: TracedMessage): boolean {
  if (getMessageCategory(traced.message) !== 'request') return false;
  const startsSomething = (one: TracedMessage): boolean =>
    one.fate === 'received' &&
    (isProposedLater(trace, one) ||
      listMessagesSentAt(trace, one.endEventIndex ?? -1).some(
        (sent) => getMessageCategory(sent.message) !== 'request' || startsSomething(sent),
      ));
  const copies = listMessagesSentAt(trace, traced.sentEventIndex);
  return !startsSomething(traced) && (!isClerk(traced.from) || copies.some(startsSomething));
}

/** Whether this message is the first reply to its request that reaches the client, or is due to. */
export function isFirstReply(source: TimelineSource, { id }: TracedMessage): boolean {
  const { messages } = source.futureTrace ?? source.trace;
  const reply = messages[id - 1];
  if (reply?.message.kind !== 'reply') return false;
  const { to, message, sentAt } = reply;
  const { facts, world } = source.snapshot;
  const call = facts.calls.findLast((one) => one.clerk === to && one.id === message.id);
  if ((call?.returnedAt ?? Infinity) < sentAt) return false;
  const isComing = (one: TracedMessage): boolean =>
    one.fate === 'underWay' && world.held.every((held) => held.id !== one.id);
  const replies = messages
    .slice(Math.max(0, id - SEARCHED_MESSAGES), id + SEARCHED_MESSAGES)
    .filter((one) => one.to === to && one.message.kind === 'reply' && one.message.id === message.id)
    .filter((one) => one === reply || one.fate === 'received' || isComing(one));
  const getArrival = (one: TracedMessage): number =>
    (one.fate === 'received' ? one.endedAt : null) ?? one.dueAt;
  // Replies that are due together arrive in the order in which they were sent.
  return least(replies, getArrival) === reply;
}

/**
 * Whether the message was sent to a follower while a leader was reachable. If no leader is
 * reachable, it returns false so that every copy is drawn, which shows why nothing happens.
 */
function isSentToFollower(trace: RunTrace, { to, sentEventIndex }: TracedMessage): boolean {
  const { servers } = getStanding({ trace }, sentEventIndex);
  return !servers[to - 1]?.isLeader && servers.some((one) => one.isLeader && isPresent(one));
}

/**
 * Whether this message is a replica's proposal that its receiver later sends to the acceptors. A
 * waiting leader keeps such proposals, and sends them if it takes over.
 */
function isProposedLater(trace: RunTrace, traced: TracedMessage): boolean {
  const { message, to, fate, endEventIndex } = traced;
  const isFirstSending = message.kind === 'propose' && !isRoutine(traced);
  if (!isFirstSending || fate !== 'received' || endEventIndex === null) return false;
  const lastEvent = endEventIndex + SEARCHED_EVENTS;
  return sliceBetween(trace.attempts, ({ startedAt }) => startedAt, endEventIndex, lastEvent).some(
    ({ server, slot, value }) => server === to && slot === message.slot && value === message.value,
  );
}

export function isSentToAbsentServer(source: TimelineSource, traced: TracedMessage): boolean {
  const fate = getMessageFateAt(traced, source.eventIndex);
  const getServer = (address: number, at: number) => getStanding(source, at).servers[address - 1];
  const isDownAt = (at: number): boolean => getServer(traced.to, at)?.status === 'crashed';
  if (fate === 'cut') return getServer(traced.from, traced.sentEventIndex)?.isCutOff === false;
  const willBeLost = fate === 'underWay' ? isDownAt(source.eventIndex) : fate !== 'received';
  return isDownAt(traced.sentEventIndex) && willBeLost;
}

export const reachesNobody = (source: TimelineSource, { sentEventIndex }: TracedMessage): boolean =>
  listMessagesSentAt(source.trace, sentEventIndex).every((one) =>
    isSentToAbsentServer(source, one),
  );
