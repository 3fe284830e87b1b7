import { greatest, groups, least } from 'd3-array';
import { type Ballot, compareBallots, formatBallot } from '#protocols/shared/ballot';
import type { MessageCategory, MessageView } from '#protocols/shared/viewModels';
import type { TracedMessage } from '../../history/runTrace.ts';

/**
 * A message with its status as of the current event. A message in flight to a crashed server
 * already counts as lost.
 */
export interface RecentMessage extends Omit<TracedMessage, 'endEventIndex'> {
  readonly view: MessageView;
  /** The event at which the message arrived or was lost. Infinite while it is in flight. */
  readonly endEventIndex: number;
  /** Whether the message made its receiver send a message, learn a decision or become leader. */
  readonly hadEffect: boolean;
}

export type Messages = readonly RecentMessage[];

export interface Phase {
  readonly requests: Messages;
  readonly replies: Messages;
  /**
   * The event at which the proposer had a majority of replies in this phase, or Infinity if it has
   * no majority.
   */
  readonly completedAt: number;
}

/** The messages of one ballot. A leader's round may consist of either phase alone. */
export interface Round {
  readonly ballot: Ballot;
  readonly messages: Messages;
  readonly phase1: Phase;
  readonly phase2: Phase;
}

export const ofCategory = (messages: Messages, category: MessageCategory): Messages =>
  messages.filter(({ view }) => view.category === category);

/**
 * Whether a message was dropped, or lost by the network. A message to a crashed or unreachable
 * server does not count.
 */
export const isDropped = ({ fate }: RecentMessage): boolean =>
  fate === 'dropped' || fate === 'lost';

export const isDeliverable = ({ fate }: Pick<RecentMessage, 'fate'>): boolean =>
  fate === 'received' || fate === 'underWay';

export const getLatestBroadcast = (messages: Messages): Messages =>
  messages.filter(({ sentEventIndex }) => sentEventIndex === messages.at(-1)?.sentEventIndex);

/** The messages that pass the test, or all of them if none does. */
export function prefer<T>(messages: readonly T[], test: (message: T) => boolean): readonly T[] {
  const preferred = messages.filter(test);
  return preferred.length > 0 ? preferred : messages;
}

/** Groups messages into rounds by their ballot, in the order in which the rounds began. */
export function groupRounds(all: Messages): readonly Round[] {
  return groups(all, ({ view }) => formatBallot(view.ballot)).flatMap(([, messages]) => {
    const ballot = messages[0]?.view.ballot;
    const phase1 = getPhase(ofCategory(messages, 'prepare'), ofCategory(messages, 'promise'));
    const phase2 = getPhase(ofCategory(messages, 'accept'), ofCategory(messages, 'accepted'));
    const hasBegun = phase1.requests.length + phase2.requests.length > 0;
    return ballot && hasBegun ? { ballot, messages, phase1, phase2 } : [];
  });
}

function getPhase(requests: Messages, replies: Messages): Phase {
  const ends = replies.flatMap(({ hadEffect, endEventIndex }) => (hadEffect ? endEventIndex : []));
  return { requests, replies, completedAt: Math.min(...ends) };
}

/**
 * Returns the messages that have advanced a round so far, and the lost messages that delayed it.
 */
export function selectProgress(round: Round): Messages {
  const { phase1, phase2, messages } = round;
  const latest = phase2.requests.length > 0 ? phase2 : phase1;
  const rejections = Number.isFinite(latest.completedAt) ? [] : ofCategory(messages, 'reject');
  return [...selectPhase(phase1), ...selectPhase(phase2), ...rejections.slice(-1)];
}

function selectPhase({ requests, replies, completedAt }: Phase): Messages {
  const sent = requests.filter(({ sentEventIndex }) => sentEventIndex < completedAt);
  const counted = replies.filter((one) => isDeliverable(one) && one.endEventIndex <= completedAt);
  const answered = sent.filter(({ endEventIndex }) =>
    counted.some(({ sentEventIndex }) => sentEventIndex === endEventIndex),
  );
  const latest = getLatestBroadcast(sent);
  // A loss changed nothing if the majority came without another attempt.
  const lastAttempt = Number.isFinite(completedAt) ? (latest[0]?.sentEventIndex ?? 0) : Infinity;
  const lost = [...sent, ...replies].filter(
    (one) => isDropped(one) && one.sentEventIndex < lastAttempt,
  );
  return [...prefer(latest, isDeliverable), ...answered, ...counted, ...lost];
}

/**
 * Returns the messages of a failed round: its prepares or accepts, and the rejection or losses that
 * stopped it. Returns none if it had no rejection or loss and has nothing in flight.
 * @param winner the rival proposer. Messages that do not involve it are preferred, because the
 *   other acceptors decide who wins a race.
 */
export function selectFailure({ phase1, phase2, messages }: Round, winner: number): Messages {
  const viaOthers = (some: Messages): Messages =>
    prefer(some, ({ from, to }) => from !== winner && to !== winner);
  const { requests, replies } = phase2.requests.length > 0 ? phase2 : phase1;
  const rejection = viaOthers(ofCategory(messages, 'reject')).slice(-1);
  const lost = rejection.length > 0 ? [] : [...requests, ...replies].filter(isDropped);
  const isRival = requests[0]?.from !== winner && messages.some(({ fate }) => fate === 'underWay');
  if (rejection.length + lost.length === 0 && !isRival) return [];
  const asked = (lost.length > 0 ? [requests] : [phase1.requests, phase2.requests]).flatMap(
    (some) => viaOthers(getLatestBroadcast(some).filter(isDeliverable)),
  );
  return [...asked, ...rejection, ...lost];
}

export const findHighest = (rounds: readonly Round[]): Round | undefined =>
  greatest(rounds, (a: Round, b: Round) => compareBallots(a.ballot, b.ballot));

/**
 * Selects the rounds to show for a slot. `main` is the round that decided the slot, or else the one
 * with the highest ballot, and `progress` holds its messages. `failure` holds the messages of the
 * last round that failed before it.
 */
export function selectRounds(rounds: readonly Round[]): {
  main?: Round;
  progress: Messages;
  failure: Messages;
} {
  const completed = rounds.filter(({ phase2 }) => Number.isFinite(phase2.completedAt));
  const main = least(completed, ({ phase2 }) => phase2.completedAt) ?? findHighest(rounds);
  if (!main) return { progress: [], failure: [] };
  const failures = rounds
    .filter(({ ballot }) => compareBallots(ballot, main.ballot) < 0)
    // A candidate that lost an election never proposed anything.
    .filter(({ messages }) => messages.some(({ view }) => !view.coversAllSlots))
    .map((round) => selectFailure(round, main.ballot.server));
  return {
    main,
    progress: selectProgress(main),
    failure: failures.findLast(({ length }) => length > 0) ?? [],
  };
}
