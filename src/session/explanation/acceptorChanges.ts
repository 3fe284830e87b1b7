import { getSlotState } from '../../cluster/serverQueries';
import { type Ballot, isSameBallot } from '../../paxos/ballot';
import type { Value } from '../../paxos/value';
import { isSameVote, type Vote } from '../../paxos/vote';
import { isClerk } from '../../protocol-api/clerkCalls';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import { getServerDataAt } from '../../protocol-api/serverData';
import type { ClusterEvent } from '../../protocol-api/world';
import { getProtocol, getProtocolOf } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import type { RunSource } from './recentEvents';
/** An acceptor's new promise or vote in one slot. */
export interface AcceptorChange {
  readonly eventIndex: number;
  readonly acceptor: Address;
  readonly ballot: Ballot;
  /** Null for a promise. A vote implies a promise of its ballot. */
  readonly value: Value | null;
}

/** Looking at an old event may replay it, so each is looked at only once for each slot. */
const CHANGES = new WeakMap<ClusterEvent, Map<number, AcceptorChange | null>>();

/** The changes from `firstEvent` up to and including `lastEvent`, in order. */
export function listAcceptorChanges(
  records: RunSource['records'],
  slot: number,
  firstEvent: number,
  lastEvent: number,
): readonly AcceptorChange[] {
  const changes: AcceptorChange[] = [];
  for (let eventIndex = firstEvent; eventIndex <= lastEvent; eventIndex++) {
    const event = records.eventAt(eventIndex);
    if (!event) continue;
    const known = CHANGES.get(event) ?? new Map<number, AcceptorChange | null>();
    CHANGES.set(event, known);
    if (!known.has(slot)) known.set(slot, findChange(records, slot, eventIndex));
    const change = known.get(slot);
    if (change) changes.push(change);
  }
  return changes;
}

function findChange(
  records: RunSource['records'],
  slot: number,
  eventIndex: number,
): AcceptorChange | null {
  const before = records.snapshotAt(eventIndex - 1);
  const after = records.snapshotAt(eventIndex);
  const acceptor = records.recordAt(eventIndex)?.node ?? null;
  if (!before || !after || acceptor === null || isClerk(acceptor)) return null;

  // A server may learn the decision as it votes, and keep only that. The history has every vote.
  const getVotes = ({ facts }: Snapshot): readonly Vote[] =>
    getSlotFacts(facts, slot).ballots.filter(({ acceptors }) => acceptors.includes(acceptor));
  const earlier = getVotes(before);
  const vote = getVotes(after).find((one) => !earlier.some((old) => isSameVote(old, one)));
  if (vote) return { eventIndex, acceptor, ballot: vote.ballot, value: vote.value };

  const ballot = getPromisedBallot(after, acceptor, slot);
  if (!ballot || isSameBallot(ballot, getPromisedBallot(before, acceptor, slot))) return null;
  return { eventIndex, acceptor, ballot, value: null };
}

/** A promise to a leader covers all slots, also those of which the acceptor has not heard. */
export function getPromisedBallot(
  { world, protocol }: Snapshot,
  acceptor: Address,
  slot: number,
): Ballot | null {
  const data = getServerDataAt(world, acceptor);
  if (!data) return null;
  if (getProtocol(protocol).hasLeader) return getProtocolOf(data).getPromises(data)[0]?.[1] ?? null;
  return getSlotState(data, slot)?.promised ?? null;
}
