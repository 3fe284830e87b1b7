import { least } from 'd3-array';
import { isClerk } from '#protocols/api/clerkCalls';
import { isMessageAboutSlot } from '#protocols/registry/messages';
import { getProtocol } from '#protocols/registry/protocols';
import { hasCategoryTrait } from '#protocols/shared/categoryTraits';
import { encodeOperation } from '#protocols/shared/kv/index';
import type { Value } from '#protocols/shared/value';
import type { NotableEvent, TracedMessage } from '../../history/runTrace.ts';
import { getStanding } from '../../history/traceQueries.ts';
import { getSlotFacts } from '../../safety/recordFacts.ts';
import { getCause, type RecentEvents } from './recentEvents.ts';
import {
  getLatestBroadcast,
  groupRounds,
  isDeliverable,
  isDropped,
  type Messages,
  ofCategory,
  prefer,
  type RecentMessage,
  type Round,
  selectRounds,
} from './rounds.ts';
import { type Choice, findChoice } from './valueRoute.ts';

/** A client's request, or a value that was proposed directly at a server. */
export interface Request {
  readonly first: RecentMessage;
  readonly value: Value;
  /** The client's request messages, including retries. `replies` holds the replies to them. */
  readonly attempts: Messages;
  readonly replies: Messages;
  /**
   * The first reply that has reached the client, or the reply in flight that will reach it first.
   */
  readonly answer: RecentMessage | undefined;
}

/** A client's request, together with the rounds and messages that led to its answer. */
export interface RequestRoute extends Request {
  /**
   * The slot that was last worked on for the request. This is an earlier hole if the request had to
   * wait for one, and otherwise the slot of the request's value.
   */
  readonly slot: number | null;
  /** The slot, ballot and event in which the request's value was first chosen. */
  readonly choice: Choice | null;
  /** The value that was chosen in an earlier hole, if the request had to wait for it. */
  readonly filling: Choice | null;
  /** The round that decided `slot`, or the latest round in that slot if none has. */
  readonly round: Round | undefined;
  /** The client's retry, if the answer depended on it. */
  readonly retry: RecentMessage | undefined;
  readonly messages: readonly TracedMessage[];
  /**
   * The event at which the answer reached the client, or at which a direct proposal was decided. It
   * is Infinity until then.
   */
  readonly endedAt: number;
}

/** The maximum number of concurrent requests that one diagram shows. */
const MAX_REQUESTS = 3;

/** Returns the latest request, and the requests of other clients that overlap it in time. */
export function findLatestRequests(recent: RecentEvents): readonly Request[] {
  const { messages } = recent;
  // Of a request that has been stuck for long, only retries are recent.
  const last =
    messages.findLast((one) => one.view.routine === null && getValue(recent, one) !== null) ??
    messages.find(({ message }) => message.kind === 'request');
  if (!last) return [];
  const { clerks } = recent.snapshot.world;
  // In a stream of requests, some always overlap.
  if (clerks.some(({ state }) => state?.context.queue.size)) return [toRequest(recent, last)];
  const others = clerks.flatMap(({ address }) => {
    const first = messages.findLast(({ from, view }) => from === address && view.routine === null);
    const other = first && address !== last.from && isClerk(last.from) && toRequest(recent, first);
    return other && (other.answer?.endEventIndex ?? Infinity) > last.sentEventIndex ? other : [];
  });
  return [...others, toRequest(recent, last)].slice(-MAX_REQUESTS);
}

function getValue(
  { records }: RecentEvents,
  { message, sentEventIndex }: RecentMessage,
): Value | null {
  if (message.kind === 'request') return encodeOperation(message.operation);
  const event = records.eventAt(sentEventIndex);
  return event?.type === 'call' && 'value' in event.request ? event.request.value : null;
}

function toRequest(recent: RecentEvents, first: RecentMessage): Request {
  const id = first.message.kind === 'request' ? first.message.operation.id : null;
  const replies = recent.messages.filter(
    ({ to, message }) => to === first.from && message.kind === 'reply' && message.id === id,
  );
  return {
    first,
    value: getValue(recent, first) ?? '',
    attempts: recent.messages.filter(
      ({ from, message }) =>
        from === first.from && message.kind === 'request' && message.operation.id === id,
    ),
    replies,
    answer: least(replies.filter(isDeliverable), (one) => one.endEventIndex),
  };
}

/**
 * Finds the round that decided a request, and anything that delayed it, such as a failed round, a
 * hole or a change of leader.
 */
export function explainRequest(recent: RecentEvents, request: Request): RequestRoute {
  const { messages, notables } = recent;
  const { first, attempts, answer } = request;
  const start = first.sentEventIndex;
  const slots = findSlots(recent, request);
  const choices = slots.flatMap((slot) => findChoice(recent, slot) ?? []);
  const own = choices.filter(({ value }) => value === request.value);
  const choice = least(own, ({ eventIndex }) => eventIndex) ?? null;
  const ownSlot = own.at(-1)?.slot ?? slots.at(-1) ?? null;
  const hole = ownSlot === null ? undefined : findHole(recent, ownSlot, request);
  const slot = hole?.view.slots?.[0] ?? choice?.slot ?? ownSlot;

  const about = messages.filter(
    ({ message }) => slot !== null && isMessageAboutSlot(message, slot),
  );
  const elections = groupRounds(messages.filter(({ view }) => view.coversAllSlots)).filter(
    ({ phase1 }) => phase1.completedAt > start,
  );
  const since = hole?.sentEventIndex ?? start;
  const rounds = groupRounds(
    [...elections.flatMap((one) => one.messages), ...about]
      .filter(({ sentEventIndex }) => sentEventIndex <= (answer?.endEventIndex ?? Infinity))
      .sort((a, b) => a.id - b.id),
  ).filter((one) => one.messages.some(({ endEventIndex }) => endEventIndex >= since));
  const { main, progress, failure } = selectRounds(rounds);

  const decisions = notables.filter(
    (notable) =>
      notable.kind === 'decide' &&
      slot !== null &&
      notable.seq === slot &&
      notable.eventIndex >= start,
  );
  const filling = hole && slot !== null ? findChoice(recent, slot) : null;
  const retry = findRetry(request);
  const hasElection = elections.some(
    ({ messages: [one] }) => one && one.sentEventIndex > start && !one.view.routine,
  );
  const course = hasElection
    ? 'new leader'
    : hole
      ? 'hole'
      : failure.length > 0
        ? 'second round'
        : 'direct';
  return {
    ...request,
    slot,
    choice,
    filling: filling?.value === request.value ? null : filling,
    round: main,
    retry,
    messages: [
      ...selectDelivery(request, [...(choice?.accepts ?? []), ...progress], messages),
      ...own.flatMap(({ accepts }) => accepts),
      ...(filling?.accepts ?? []),
      ...selectRoundMessages(course, progress, failure),
      // If there is a second round, the diagram has no space for these announcements.
      ...(course === 'direct' ? selectAnnouncements(recent, about, decisions) : []),
      ...request.replies.filter(
        (one) => isDropped(one) && (!answer || answer.view.routine === 'retry'),
      ),
      ...[retry ?? [], answer ?? []].flat(),
      // A retry that has set a server to work is why the run goes on after the value was chosen.
      ...(choice && !answer ? attempts.filter(({ hadEffect }) => hadEffect).slice(-1) : []),
    ],
    endedAt: (attempts.length > 0 ? answer?.endEventIndex : decisions[0]?.eventIndex) ?? Infinity,
  };
}

/**
 * How a request completed: in one round, in a second round after a failed one, after a hole was
 * filled, or under a new leader.
 */
type Course = 'direct' | 'second round' | 'hole' | 'new leader';

function selectRoundMessages(course: Course, progress: Messages, failure: Messages): Messages {
  const backbone = (): Messages => progress.filter((one) => isBackbone(one, progress));
  switch (course) {
    case 'direct':
    case 'second round':
      return [...progress, ...failure];
    case 'hole':
      return [...backbone(), ...failure];
    case 'new leader':
      // The election explains why the old leader's round failed, unless a loss does.
      return [...backbone(), ...(failure.some(isDropped) ? failure : [])];
  }
}

/**
 * Returns the messages from which servers learned a slot's decision, and the `decided` messages
 * that are still in flight.
 */
const selectAnnouncements = (
  recent: RecentEvents,
  about: Messages,
  decisions: readonly NotableEvent[],
): readonly TracedMessage[] => [
  ...ofCategory(about, 'decided').filter(({ fate }) => fate === 'underWay'),
  ...decisions.flatMap((notable) => getCause(recent, notable.eventIndex) ?? []),
];

/**
 * Whether a message is kept when a round is shown in brief, because it shares the diagram with
 * another round. Delivered `accepted` messages are left out, and so are delivered prepares and
 * accepts whose reply is not in `round`.
 */
function isBackbone(one: RecentMessage, round: Messages): boolean {
  const { category } = one.view;
  if (one.fate !== 'received') return true;
  if (!hasCategoryTrait(category, 'phaseRequest')) return category !== 'accepted';
  return round.some(({ sentEventIndex }) => sentEventIndex === one.endEventIndex);
}

/** The slots in which the value was proposed, in ascending order. */
function findSlots(
  { snapshot: { facts }, messages }: RecentEvents,
  { first, value }: Request,
): number[] {
  const slots = messages.flatMap(({ id, view }) => {
    if (id < first.id || !view.slots) return [];
    const [slot] = view.slots;
    const isProposed =
      view.values[0]?.value === value || getSlotFacts(facts, slot).proposed.includes(value);
    return isProposed || id === first.id ? slot : [];
  });
  return [...new Set(slots)].sort((a, b) => a - b);
}

/**
 * Returns the client's retry that led to the answer. It looks for the request message whose arrival
 * triggered the reply, or else the first one that the answering server acted on. Returns undefined
 * if that message is not a retry.
 */
function findRetry({ attempts, answer }: Request): RecentMessage | undefined {
  const heard = attempts.filter(
    ({ to, hadEffect, endEventIndex }) =>
      hadEffect && to === answer?.from && endEventIndex <= answer.sentEventIndex,
  );
  const cause =
    heard.find(({ endEventIndex }) => endEventIndex === answer?.sentEventIndex) ?? heard[0];
  return cause?.view.routine === 'retry' ? cause : undefined;
}

/**
 * Looks for a hole that had to be filled before the value chosen in `slot` could be applied.
 * Returns the first prepare or accept for that hole, or undefined if there was no such hole.
 */
function findHole(
  { snapshot, messages, trace }: RecentEvents,
  slot: number,
  { first, answer }: Request,
): RecentMessage | undefined {
  const [choice] = getSlotFacts(snapshot.facts, slot).chosen;
  if (!choice) return undefined;
  const { hasLeader } = getProtocol(snapshot.protocol);
  // A new leader also proposes again in slots that were decided before the request began.
  const { servers } = getStanding({ trace }, first.sentEventIndex);
  const wasOpen = (earlier: number): boolean =>
    servers.every(({ lastDecided, holes }) => earlier >= (holes?.[0] ?? lastDecided + 1));
  const filling = messages.filter(
    ({ id, from, sentAt, view: { category, slots } }) =>
      hasCategoryTrait(category, 'phaseRequest') &&
      slots !== null &&
      slots[0] < slot &&
      sentAt > choice.at &&
      id < (answer?.id ?? Infinity) &&
      (hasLeader ? wasOpen(slots[0]) : from === (answer?.from ?? choice.ballot.server)),
  );
  return filling.find(({ view }) => view.slots?.[0] === filling.at(-1)?.view.slots?.[0]);
}

/**
 * Returns the messages that carried a request to its proposer. While no proposer has the request,
 * returns its most recently sent copies.
 */
function selectDelivery(request: Request, progress: Messages, recent: Messages): Messages {
  const { attempts, first, value, replies, answer } = request;
  const opening = progress.find(({ view }) => view.slots !== null);
  const forwarded = ofCategory(recent, 'request').filter(
    ({ sentEventIndex, view }) =>
      sentEventIndex >= first.sentEventIndex && view.values[0]?.value === value,
  );
  if (!opening) {
    const latest = getLatestBroadcast(attempts.length > 0 ? attempts : forwarded);
    // A server that answers without a round, as under a lease, has only the request for its cause.
    if (replies.length > 0)
      return attempts.filter((one) => one.endEventIndex === answer?.sentEventIndex);
    return prefer(latest, (one) => isDeliverable(one) || isDropped(one));
  }
  const received = [...attempts, ...forwarded].filter(
    ({ to, fate, endEventIndex }) =>
      to === opening.from && fate === 'received' && endEventIndex <= opening.sentEventIndex,
  );
  const arrival = received.find(({ hadEffect }) => hadEffect);
  if (!arrival) return [];
  const lost = attempts.filter((one) => isDropped(one) && one.sentAt < arrival.sentAt);
  return [...lost, ...findCauses(arrival, recent), arrival];
}

/**
 * Returns the request message whose arrival made a server send this message, as a list that is
 * empty if there is none.
 */
const findCauses = ({ sentEventIndex }: RecentMessage, recent: Messages): Messages =>
  ofCategory(recent, 'request').filter(
    ({ fate, endEventIndex }) => fate === 'received' && endEventIndex === sentEventIndex,
  );
