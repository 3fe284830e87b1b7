import { greatest, least } from 'd3-array';
import { getSlotFacts } from '../../check/recordFacts';
import { getMessageCategory, isMessageAboutSlot } from '../../cluster/messages';
import { describeMessage } from '../../cluster/presenters';
import { compareBallots } from '../../paxos/ballot';
import { encodeOperation } from '../../paxos/kv';
import type { Value } from '../../paxos/value';
import { getProtocol } from '../../protocols/registry';
import {
  getMessageFateAt,
  type TracedMessage,
  type TraceMark,
} from '../../session/indexes/runTrace';
import { isCrashed } from '../../session/playback/visibleChanges';
import type { TimelineSource } from './buildTimelineModel';
import {
  getLatestBroadcast,
  groupRounds,
  isDeliverable,
  isDropped,
  ofCategory,
  prefer,
  type RecentMessage,
  type Round,
  selectFailure,
  selectProgress,
} from './rounds';
import { createSelection, getMessageEndedAt, isRoutine, select } from './visibleEvents';

type FocusSource = Pick<TimelineSource, 'trace' | 'records' | 'eventIndex' | 'snapshot'>;
type Messages = readonly RecentMessage[];

export interface Focus {
  /** The ids of the messages that mattered. */
  readonly messages: ReadonlySet<number>;
  /** The event with which the request, proposal or election began. */
  readonly firstStep: number;
}

/** A client's request, or a value that was proposed directly at a server. */
interface Request {
  readonly first: RecentMessage;
  readonly value: Value;
  /** The client's messages, and the replies to them. */
  readonly attempts: Messages;
  readonly replies: Messages;
}

/** Bounds the work in a long run. A round takes five messages per server. */
const RECENT_MESSAGES_PER_SERVER = 25;

const selectMessages = createSelection<TracedMessage>(
  (one) => !isHousekeeping(one),
  ({ sentEventIndex }) => sentEventIndex,
);
const selectMarks = createSelection<TraceMark>(
  ({ kind }) => kind === 'decide' || kind === 'lead',
  ({ eventIndex }) => eventIndex,
);

/** These can go on for ever in an idle cluster, and would push the last request out of reach. */
function isHousekeeping(traced: TracedMessage): boolean {
  const category = getMessageCategory(traced.message);
  return isRoutine(traced) && ['heartbeat', 'heartbeat-reply', 'ack', 'decided'].includes(category);
}

/**
 * The few messages behind the result of the latest request or proposal: the round that decided it,
 * and whatever changed its course. An election has the focus while no request is open.
 * @param slot looks only at the rounds of this slot
 */
export function findFocus(source: FocusSource, slot: number | null = null): Focus {
  const marks = findRecentDecisions(source);
  const recent = getRecentMessages(source, marks, slot);
  const request = findLatestRequest(source, recent);
  const outcome = request && explainRequest(source, request, recent, marks);
  const election = slot === null ? selectElection(recent, outcome?.endedAt ?? -1) : [];
  const isAboutRequest = request && outcome && election.length === 0;
  const selected = isAboutRequest ? outcome.messages : election;
  const messages = selected.length > 0 ? selected : selectLatestRound(recent);
  return {
    messages: new Set(messages.map(({ id }) => id)),
    firstStep: Math.min(
      isAboutRequest ? request.first.sentEventIndex : source.eventIndex,
      ...messages.map(({ sentEventIndex }) => sentEventIndex),
    ),
  };
}

/** The latest events at which a server decided a slot or became leader. */
export const findRecentDecisions = (source: FocusSource): readonly TraceMark[] =>
  selectMarks(source.trace.marks).latest(source.eventIndex, getLimit(source));

const getLimit = ({ snapshot }: FocusSource): number =>
  RECENT_MESSAGES_PER_SERVER * snapshot.world.nodes.length;

function getRecentMessages(
  source: FocusSource,
  marks: readonly TraceMark[],
  slot: number | null,
): Messages {
  const { trace, eventIndex, snapshot } = source;
  const selection =
    slot === null
      ? selectMessages(trace.messages)
      : select(trace, { slot, showsRoutine: false, showsPolls: false }).messages;
  const sent = selection.latest(eventIndex, getLimit(source));
  const effects = new Set([
    ...sent.map(({ sentEventIndex }) => sentEventIndex),
    ...marks.map((mark) => mark.eventIndex),
  ]);
  return sent.map((one): RecentMessage => {
    const fate = getMessageFateAt(one, eventIndex) ?? 'underWay';
    const endEventIndex = fate === 'underWay' ? Infinity : (one.endEventIndex ?? Infinity);
    const hadEffect = fate === 'received' && effects.has(endEventIndex);
    const isDoomed = fate === 'underWay' && isCrashed(snapshot.world, one.to);
    return {
      ...one,
      fate: isDoomed ? 'crashed' : fate,
      endEventIndex,
      hadEffect,
      view: describeMessage(one.message),
    };
  });
}

function findLatestRequest({ records }: FocusSource, recent: Messages): Request | null {
  function getValue({ message, sentEventIndex }: RecentMessage): Value | null {
    if (message.kind === 'request') return encodeOperation(message.operation);
    const event = records.eventAt(sentEventIndex);
    return event?.type === 'call' && 'value' in event.request ? event.request.value : null;
  }
  // Of a request that has been stuck for long, only retries are recent.
  const first =
    recent.findLast((one) => one.view.routine === null && getValue(one) !== null) ??
    recent.find(({ message }) => message.kind === 'request');
  const value = first ? getValue(first) : null;
  if (!first || value === null) return null;
  const id = first.message.kind === 'request' ? first.message.operation.id : null;
  return {
    first,
    value,
    attempts: recent.filter(
      ({ from, message }) =>
        from === first.from && message.kind === 'request' && message.operation.id === id,
    ),
    replies: recent.filter(
      ({ to, message }) => to === first.from && message.kind === 'reply' && message.id === id,
    ),
  };
}

function explainRequest(
  source: FocusSource,
  request: Request,
  recent: Messages,
  marks: readonly TraceMark[],
): { readonly messages: readonly TracedMessage[]; readonly endedAt: number } {
  const start = request.first.sentEventIndex;
  const answer = least(request.replies.filter(isDeliverable), (one) => one.endEventIndex);
  const ownSlot = findSlot(source, request, recent);
  const hole = ownSlot === null ? null : findHole(source, ownSlot, recent, answer);
  const slot = hole?.view.slots?.[0] ?? ownSlot;

  const about = recent.filter(({ message }) => slot !== null && isMessageAboutSlot(message, slot));
  const elections = groupRounds(recent.filter(({ view }) => view.coversAllSlots)).filter(
    ({ phase1 }) => phase1.completedAt > start,
  );
  const since = hole?.sentEventIndex ?? start;
  const rounds = groupRounds(
    [...elections.flatMap(({ messages }) => messages), ...about]
      .filter(({ sentEventIndex }) => sentEventIndex <= (answer?.endEventIndex ?? Infinity))
      .sort((a, b) => a.id - b.id),
  ).filter(({ messages }) => messages.some(({ endEventIndex }) => endEventIndex >= since));
  const { progress, failure } = selectRounds(rounds);

  const decisions = marks.filter(
    (mark) => slot !== null && mark.seq === slot && mark.eventIndex >= start,
  );
  const announcements = [
    ...ofCategory(about, 'decided').filter(({ fate }) => fate === 'underWay'),
    ...decisions.flatMap(
      (mark) => getMessageEndedAt(source.trace, source.records.eventAt, mark.eventIndex) ?? [],
    ),
  ];
  const finish = request.attempts.length > 0 ? answer?.sentEventIndex : decisions[0]?.eventIndex;
  return {
    messages: [
      ...(hole ? [] : selectDelivery(request, progress, recent)),
      ...progress,
      ...failure,
      // A second round needs the room.
      ...(hole || failure.length > 0 ? [] : announcements),
      ...request.replies.filter(
        (one) => isDropped(one) && (!answer || answer.view.routine === 'retry'),
      ),
      ...(answer ? [answer, ...findCauses(answer, recent)] : []),
    ],
    endedAt: finish ?? Infinity,
  };
}

/** The slot in which the value was chosen, or else the last in which it was proposed. */
function findSlot(
  { snapshot: { facts } }: FocusSource,
  { first, value }: Request,
  recent: Messages,
): number | null {
  const slots = recent.flatMap(({ id, view }) => {
    if (id < first.id || !view.slots) return [];
    const [slot] = view.slots;
    const isProposed =
      view.values[0]?.value === value || getSlotFacts(facts, slot).proposed.includes(value);
    return isProposed || id === first.id ? slot : [];
  });
  const isWon = (slot: number): boolean => getSlotFacts(facts, slot).chosen[0]?.value === value;
  return slots.find(isWon) ?? (slots.length > 0 ? Math.max(...slots) : null);
}

/** The first message for an earlier slot that had to be decided before a chosen one could be applied. */
function findHole(
  { snapshot }: FocusSource,
  slot: number,
  recent: Messages,
  answer: RecentMessage | undefined,
): RecentMessage | undefined {
  const [choice] = getSlotFacts(snapshot.facts, slot).chosen;
  if (!choice) return undefined;
  const { hasLeader } = getProtocol(snapshot.protocol);
  const filling = recent.filter(
    ({ id, from, sentAt, view: { category, slots } }) =>
      (category === 'prepare' || category === 'accept') &&
      slots !== null &&
      slots[0] < slot &&
      sentAt > choice.at &&
      id < (answer?.id ?? Infinity) &&
      (hasLeader || from === (answer?.from ?? choice.ballot.server)),
  );
  return filling.find(({ view }) => view.slots?.[0] === filling.at(-1)?.view.slots?.[0]);
}

const findHighest = (rounds: readonly Round[]): Round | undefined =>
  greatest(rounds, (a: Round, b: Round) => compareBallots(a.ballot, b.ballot));

/** The round that decided a slot, or else the latest, and the last one that failed before it. */
function selectRounds(rounds: readonly Round[]): { progress: Messages; failure: Messages } {
  const completed = rounds.filter(({ phase2 }) => Number.isFinite(phase2.completedAt));
  const main = least(completed, ({ phase2 }) => phase2.completedAt) ?? findHighest(rounds);
  if (!main) return { progress: [], failure: [] };
  const failures = rounds
    .filter(({ ballot }) => compareBallots(ballot, main.ballot) < 0)
    // A candidate that lost an election never proposed anything.
    .filter(({ messages }) => messages.some(({ view }) => !view.coversAllSlots))
    .map((round) => selectFailure(round, main.ballot.server));
  return {
    progress: selectProgress(main),
    failure: failures.findLast(({ length }) => length > 0) ?? [],
  };
}

/** How the request reached its proposer. Until it has, any of its latest copies may be the one. */
function selectDelivery(request: Request, progress: Messages, recent: Messages): Messages {
  const { attempts, first, value, replies } = request;
  const opening = progress.find(({ view }) => view.slots !== null);
  const forwarded = ofCategory(recent, 'request').filter(
    ({ sentEventIndex, view }) =>
      sentEventIndex >= first.sentEventIndex && view.values[0]?.value === value,
  );
  if (!opening) {
    const latest = getLatestBroadcast(attempts.length > 0 ? attempts : forwarded);
    return replies.length > 0 ? [] : prefer(latest, (one) => isDeliverable(one) || isDropped(one));
  }
  const received = [...attempts, ...forwarded].filter(
    ({ to, fate, endEventIndex }) =>
      to === opening.from && fate === 'received' && endEventIndex <= opening.sentEventIndex,
  );
  const [arrival] = prefer(received, ({ hadEffect }) => hadEffect);
  if (!arrival) return [];
  const lost = attempts.filter((one) => isDropped(one) && one.sentAt < arrival.sentAt);
  return [...lost, ...findCauses(arrival, recent), arrival];
}

/** The request whose arrival made a server send this message, if there is one. */
const findCauses = ({ sentEventIndex }: RecentMessage, recent: Messages): Messages =>
  ofCategory(recent, 'request').filter(
    ({ fate, endEventIndex }) => fate === 'received' && endEventIndex === sentEventIndex,
  );

/** Phase 1 of the highest ballot with which a server has campaigned since that event. */
function selectElection(recent: Messages, after: number): Messages {
  const winner = findHighest(groupRounds(recent.filter(({ view }) => view.coversAllSlots)));
  const [first] = winner?.messages ?? [];
  // A leader repeats its prepare for a server that missed the election.
  const isNew = first && first.sentEventIndex > after && (after < 0 || !first.view.routine);
  return winner && isNew ? selectProgress(winner) : [];
}

/** For rounds whose request is no longer recent, such as those of dueling proposers. */
function selectLatestRound(recent: Messages): Messages {
  const slot = recent.findLast(({ view }) => view.slots)?.view.slots?.[0] ?? -1;
  const about = recent.filter(({ message }) => isMessageAboutSlot(message, slot));
  const { progress, failure } = selectRounds(groupRounds(about));
  return progress.length > 0 ? [...progress, ...failure] : getLatestBroadcast(recent);
}
