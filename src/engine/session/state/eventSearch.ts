import { bisector, bisectRight } from 'd3-array';
import type { ClusterEvent } from '#protocols/api/world';
import {
  getMessageBallot,
  getMessageCategory,
  isMessageAboutSlot,
} from '#protocols/registry/messages';
import { formatBallot } from '#protocols/shared/ballot';
import { translateVocabulary } from '#protocols/shared/translateVocabulary';
import type { VocabularyName } from '#protocols/shared/vocabulary';
import { type Address, parseAddress } from '#simulator/address';
import type { BranchRecords } from '../../history/branchRecords';
import type { NotableEvent, RunTrace, TracedMessage } from '../../history/runTrace';
import { listMessagesSentAt } from '../../narration/facts/traceSelections';
import type { EventSummary } from '../../narration/sentences/eventSummary';
import { getEventSummary } from '../../narration/sentences/eventSummary';
import { narrateSummary } from '../../narration/sentences/narrator';

/** An event must match all filters. */
export interface EventQuery {
  /** Lowercase names of message kinds, event types, calls, timers or timeline notable events. */
  readonly kinds: readonly string[];
  readonly peers: readonly Address[];
  /** Instances or slots. */
  readonly slots: readonly number[];
  /** Lowercase, such as "1.s3". */
  readonly ballots: readonly string[];
  /** Lowercase words to find in the event's description. */
  readonly words: readonly string[];
}

/** `problem` describes an invalid filter. */
export interface EventQueryParseResult {
  readonly query: EventQuery | null;
  readonly problem: string | null;
}

type FilterParser = (value: string) => Partial<EventQuery> | string;

const kind: FilterParser = (value) => ({ kinds: [value] });
const ballot: FilterParser = (value) =>
  /^\d+\.s\d+$/.test(value) ? { ballots: [value] } : 'A ballot looks like 1.S3.';
const peer: FilterParser = (value) => {
  const address = parseAddress(value.toUpperCase());
  return address === null
    ? 'A peer is a server like S2 or a client like C1.'
    : { peers: [address] };
};
const slot: FilterParser = (value) =>
  /^\d{1,10}$/.test(value) ? { slots: [Number(value)] } : 'An instance or slot is a whole number.';

const FILTER_PARSERS: Readonly<Record<string, FilterParser>> = {
  kind,
  ballot,
  peer,
  server: peer,
  slot,
  instance: slot,
};

/**
 * Parses `kind:p2a peer:S2 slot:3 ballot:1.S3` and plain words, in any order. A filter without a
 * value is ignored. The query is null if it is empty.
 */
export function parseEventQuery(text: string): EventQueryParseResult {
  const read: Partial<EventQuery>[] = [];
  for (const token of text.toLowerCase().split(/\s+/).filter(Boolean)) {
    const part = readToken(token);
    if (typeof part === 'string') return { query: null, problem: part };
    read.push(part);
  }
  const query = allOf(read);
  const hasFilters = Object.values(query).some((parts) => parts.length > 0);
  return { query: hasFilters ? query : null, problem: null };
}

function allOf(parts: readonly Partial<EventQuery>[]): EventQuery {
  return {
    kinds: parts.flatMap(({ kinds = [] }) => kinds),
    peers: parts.flatMap(({ peers = [] }) => peers),
    slots: parts.flatMap(({ slots = [] }) => slots),
    ballots: parts.flatMap(({ ballots = [] }) => ballots),
    words: parts.flatMap(({ words = [] }) => words),
  };
}

function readToken(token: string): Partial<EventQuery> | string {
  const colon = token.indexOf(':');
  const key = token.slice(0, Math.max(0, colon));
  const part = Object.hasOwn(FILTER_PARSERS, key) ? FILTER_PARSERS[key] : undefined;
  if (!part) return { words: [token] };
  const value = token.slice(colon + 1);
  return value === '' ? {} : part(value);
}

export interface SearchableEvent {
  readonly eventIndex: number;
  readonly event: ClusterEvent;
  readonly trace: RunTrace;
  readonly summary: EventSummary | undefined;
}

/** @param vocabulary the vocabulary in which descriptions are matched */
export function matchesEventQuery(
  query: EventQuery,
  candidate: SearchableEvent,
  vocabulary: VocabularyName = 'papers',
): boolean {
  const { event, trace, eventIndex } = candidate;
  const handled = 'wire' in event ? trace.messages.slice(event.wire - 1, event.wire) : [];
  const messages = [...handled, ...listMessagesSentAt(trace, eventIndex)];
  const subject = { event, messages, notables: notablesAt(trace.notables, eventIndex) };
  return (
    query.kinds.every((wanted) => kindsOf(subject).includes(wanted)) &&
    query.peers.every((wanted) => peersOf(subject).includes(wanted)) &&
    query.slots.every((wanted) => isAboutSlot(subject, wanted)) &&
    query.ballots.every((wanted) => ballotsOf(subject).includes(wanted)) &&
    (query.words.length === 0 || hasWords(query.words, candidate.summary, vocabulary))
  );
}

interface Subject {
  readonly event: ClusterEvent;
  /** The message that the event received or acted on, and those that it sent. */
  readonly messages: readonly TracedMessage[];
  readonly notables: readonly NotableEvent[];
}

/** Marks are sorted by event index. */
function notablesAt(
  notables: readonly NotableEvent[],
  eventIndex: number,
): readonly NotableEvent[] {
  const from = bisector((notable: NotableEvent) => notable.eventIndex).left(notables, eventIndex);
  let to = from;
  while (notables[to]?.eventIndex === eventIndex) to++;
  return notables.slice(from, to);
}

/**
 * A message matches its name in either vocabulary and its category, so `accept` also finds a P2A.
 */
function kindsOf({ event, messages, notables }: Subject): readonly string[] {
  const kinds: string[] = [event.type, ...notables.map((notable) => notable.kind)];
  for (const { message } of messages) {
    const { kind } = message;
    kinds.push(kind, translateVocabulary(kind, 'dslabs'), getMessageCategory(message));
  }
  if (event.type === 'fire') kinds.push(...event.timer.split(' ').slice(0, 1));
  if (event.type === 'call') kinds.push(event.request.type);
  return kinds.map((one) => one.toLowerCase());
}

const peersOf = ({ event, messages }: Subject): readonly Address[] => [
  ...listNamedPeers(event),
  ...messages.flatMap(({ from, to }) => [from, to]),
];

function listNamedPeers(event: ClusterEvent): readonly Address[] {
  if ('node' in event) return [event.node];
  if ('nodes' in event) return event.nodes;
  if ('link' in event) return [event.link.from, event.link.to];
  return 'groups' in event ? event.groups.flat() : [];
}

function isAboutSlot({ event, messages, notables }: Subject, wanted: number): boolean {
  if (messages.some(({ message }) => isMessageAboutSlot(message, wanted))) return true;
  const call = event.type === 'call' ? event.request : null;
  if ((call?.type === 'start' || call?.type === 'done') && call.seq === wanted) return true;
  return notables.some(({ seq }) => seq === wanted);
}

/** For a reply, includes the ballot that the acceptor has promised. */
function ballotsOf({ messages, notables }: Subject): readonly string[] {
  const ballots = [
    ...messages.map(({ message }) => getMessageBallot(message)),
    ...messages.map(({ message }) => ('promised' in message ? message.promised : null)),
    ...notables.map((notable) => notable.ballot),
  ];
  return ballots.flatMap((one) => (one ? [formatBallot(one).toLowerCase()] : []));
}

function hasWords(
  words: readonly string[],
  summary: EventSummary | undefined,
  vocabulary: VocabularyName,
): boolean {
  if (!summary) return false;
  const { headline, details, chosen } = narrateSummary(summary, vocabulary);
  const text = [headline, ...details.map(({ text }) => text), chosen ?? '']
    .join('\n')
    .toLowerCase();
  return words.every((word) => text.includes(word));
}

export interface SearchableBranch extends BranchRecords {
  readonly length: number;
  readonly trace: RunTrace;
}

/** The matches in the part of the branch searched so far. */
export interface EventMatches {
  /** In ascending order. */
  readonly eventIndexes: readonly number[];
  /** The number of events searched. */
  readonly searched: number;
}

export const NO_MATCHES: EventMatches = { eventIndexes: [], searched: 0 };

/** Searches a growing branch incrementally, and starts over when the branch changes. */
export function createEventSearcher(query: EventQuery, vocabulary: VocabularyName = 'papers') {
  let eventIndexes: number[] = [];
  let searched = 0;
  // Detects a branch switch: a branch appends to its own message array, and a fork gets a new one.
  let branch: RunTrace['messages'] | null = null;

  /** Searches at most `max` more events. Returns true when all have been searched. */
  function searchMore(within: SearchableBranch, max: number): boolean {
    const { trace, length } = within;
    if (trace.messages !== branch) {
      branch = trace.messages;
      eventIndexes = [];
      searched = 0;
    }
    const until = Math.min(length, searched + max);
    while (searched < until) {
      const eventIndex = ++searched;
      const event = within.eventAt(eventIndex);
      // Summaries may have to be recomputed, so they are fetched only when needed.
      const summary = query.words.length > 0 ? getEventSummary(within, eventIndex) : undefined;
      if (event && matchesEventQuery(query, { eventIndex, event, trace, summary }, vocabulary))
        eventIndexes.push(eventIndex);
    }
    return searched === length;
  }

  return { goOn: searchMore, matches: (): EventMatches => ({ eventIndexes, searched }) };
}

/** The nearest match before or after the cursor. */
export function findAdjacentMatch(
  { eventIndexes }: EventMatches,
  eventIndex: number,
  direction: 'next' | 'previous',
): number | undefined {
  const upTo = bisectRight(eventIndexes, eventIndex);
  if (direction === 'next') return eventIndexes[upTo];
  return eventIndexes[upTo - (eventIndexes[upTo - 1] === eventIndex ? 2 : 1)];
}
