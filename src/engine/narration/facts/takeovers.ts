import { getMessageBallot, getMessageCategory, isPaxosMessage } from '#protocols/registry/messages';
import { describeMessage } from '#protocols/registry/presenters';
import { type Ballot, compareBallots } from '#protocols/shared/ballot';
import { majoritySize } from '#protocols/shared/quorum';
import type { Address } from '#simulator/address';
import type { Micros } from '#simulator/time';
import type { NotableEvent, RunTrace, TracedMessage } from '../../history/runTrace.ts';
import { countSent } from '../../history/traceQueries.ts';

/**
 * A change of leader: after a leader was lost, a server (possibly the same one) became leader at
 * `eventIndex`.
 */
export interface LeaderTakeover {
  readonly eventIndex: number;
  /** How long there was no leader in contact with a majority. */
  readonly duration: Micros;
}

interface LeaderTerm {
  readonly leader: Address;
  /** The event index at which the leader's winning phase 1 began. */
  readonly begun: number;
  /** The time at which the server became leader. */
  readonly at: Micros;
  readonly ballot: Ballot | null;
  /**
   * When the leader stopped regarding itself as leader, and whether that was by crashing. It is
   * null while it believes that it leads.
   */
  end: { readonly at: Micros; readonly crashed: boolean } | null;
  /** The event index at which each rival began to run for leader. */
  readonly rivals: Map<Address, number>;
}

type Messages = RunTrace['messages'];

/**
 * Detects changes of leader by reading a run's notable events, such as elections and crashes, one
 * at a time.
 */
export interface TakeoverTracker {
  /**
   * Processes the next notable event, and returns the change of leader that it completes, if any.
   * `messages` must include all messages sent so far.
   */
  note(notable: NotableEvent, messages: Messages, servers: number): LeaderTakeover | null;
}

export function createTakeoverTracker(): TakeoverTracker {
  const begun = new Map<Address, number>();
  let term: LeaderTerm | null = null;

  function lead(
    { server, at, eventIndex, ballot }: NotableEvent,
    messages: Messages,
    servers: number,
  ) {
    // A majority has already promised a higher ballot, so this server is too late to lead.
    if (term?.ballot && ballot && compareBallots(ballot, term.ballot) < 0) return null;
    const lost = term;
    term = {
      leader: server,
      begun: begun.get(server) ?? eventIndex,
      at,
      ballot: ballot ?? null,
      end: null,
      rivals: new Map(),
    };
    return lost && { eventIndex, duration: at - getLossTime(lost, messages, servers, eventIndex) };
  }

  return {
    note(notable, messages, servers) {
      const { kind, server, at, eventIndex } = notable;
      if (kind === 'lead') return lead(notable, messages, servers);
      if (kind === 'elect') begun.set(server, eventIndex);
      if (!term) return null;
      if (server !== term.leader) {
        if (kind === 'elect' && !term.rivals.has(server)) term.rivals.set(server, eventIndex);
      } else if (kind === 'crash' || kind === 'stepDown' || kind === 'elect') {
        term.end ??= { at, crashed: kind === 'crash' };
      }
      return null;
    },
  };
}

/**
 * Returns the time at which a leader effectively stopped leading, whether or not it knew. That is
 * when it crashed or was last in contact with a majority.
 */
function getLossTime(
  term: LeaderTerm,
  messages: Messages,
  servers: number,
  eventIndex: number,
): Micros {
  if (term.end?.crashed) return term.end.at;
  const touched = lastMajorityContact(term, messages, servers, eventIndex);
  return Math.min(touched, term.end?.at ?? touched);
}

/**
 * Returns the last time at which a majority, counting the leader itself, still followed the leader
 * and heard from it.
 */
function lastMajorityContact(
  term: LeaderTerm,
  messages: Messages,
  servers: number,
  eventIndex: number,
): Micros {
  const during = messages
    .slice(countSent(messages, term.begun - 1))
    .filter(
      ({ fate, endEventIndex }) =>
        fate === 'received' && endEventIndex !== null && endEventIndex <= eventIndex,
    );
  const leaderMessages = during.filter((message) => isLeaderMessage(message, term));
  const proposal = messages.findLast(
    (one) => one.sentEventIndex <= eventIndex && isReplicaProposal(one),
  )?.message;
  const acceptors = proposal && describeMessage(proposal).acceptors;
  if (acceptors) return lastFollowed(term, during, acceptors);
  const left = departures(term, during, ballotOf(leaderMessages[0]));
  const heard = new Map<Address, Micros>();
  for (const { to, endedAt, endEventIndex } of leaderMessages) {
    const time = endedAt ?? 0;
    if ((endEventIndex ?? 0) < (left.get(to) ?? Infinity) && time > (heard.get(to) ?? 0))
      heard.set(to, time);
  }
  // At the start of its term, a majority had just promised.
  const latest = [...heard.values()].sort((a, b) => b - a)[majoritySize(servers) - 2];
  return Math.max(term.at, latest ?? term.at);
}

/**
 * Returns the time at which a PMMC leader stopped leading. It sends no heartbeats, so this is the
 * time at which so many acceptors had adopted a higher ballot that it had no majority left.
 */
function lastFollowed(term: LeaderTerm, during: Messages, acceptors: readonly Address[]): Micros {
  const departed = departures(term, during, term.ballot);
  const left = acceptors.flatMap((one) => departed.get(one) ?? []).sort((a, b) => a - b);
  const tooMany = left[acceptors.length - majoritySize(acceptors.length)];
  const last = during.find(({ endEventIndex }) => endEventIndex === tooMany);
  return Math.max(term.at, last?.endedAt ?? term.end?.at ?? term.at);
}

/** The event index at which each server began to follow another leader. */
function departures({ rivals }: LeaderTerm, during: Messages, ballot: Ballot | null) {
  const left = new Map(rivals);
  for (const { to, message, endEventIndex } of during) {
    if (getMessageCategory(message) !== 'prepare') continue;
    if (compareBallots(getMessageBallot(message), ballot) <= 0) continue;
    left.set(to, Math.min(left.get(to) ?? Infinity, endEventIndex ?? Infinity));
  }
  return left;
}

const isReplicaProposal = ({ message }: TracedMessage): boolean =>
  isPaxosMessage(message) && getMessageCategory(message) === 'request';

function isLeaderMessage({ from, to, message }: TracedMessage, { leader }: LeaderTerm): boolean {
  return from === leader && to !== leader && ballotOf({ message }) !== null;
}

function ballotOf(sent: Pick<TracedMessage, 'message'> | undefined): Ballot | null {
  if (!sent) return null;
  const category = getMessageCategory(sent.message);
  return category === 'accept' || category === 'heartbeat' ? getMessageBallot(sent.message) : null;
}
