import { getSlotFacts, type SlotFacts } from '#engine/safety/recordFacts';
import type { Snapshot } from '#engine/scenario/run';
import type { ClusterMessage, ClusterOutcome } from '#protocols/api/world';
import type { BasicServerState } from '#protocols/basic/adapter/types';
import type { PaxosInstance } from '#protocols/basic/index';
import { getOrCreateInstance } from '#protocols/basic/peer';
import type { MultiServerState } from '#protocols/multi/adapter/types';
import type { MultiRecords } from '#protocols/multi/slots';
import { getKvState, getServerData } from '#protocols/registry/serverQueries';
import { type Ballot, compareBallots, formatBallot } from '#protocols/shared/ballot';
import { type ClerkContext, decodeOperation, formatOperation } from '#protocols/shared/kv/index';
import { majoritySize } from '#protocols/shared/quorum';
import { formatShortValue } from '#protocols/shared/ruleText';
import { NO_OP } from '#protocols/shared/value';
import type { Vote } from '#protocols/shared/vote';
import type { RuleFacts } from '#simulator/actor';
import { type Address, formatAddress } from '#simulator/address';
import { ballotOrNone } from '../protocols/shared/ballot.testkit.ts';

type Kind = ClusterMessage['kind'];
type OfKind<K extends Kind> = Extract<ClusterMessage, { kind: K }>;

/**
 * One event of a run, with the facts that its caption is checked against: the snapshots before and
 * after it, its outcome and the history variables.
 */
export class ObservedEvent {
  readonly node: Address;
  readonly me: string;
  readonly before: Snapshot;
  readonly after: Snapshot;
  readonly outcome: ClusterOutcome;
  /** The instance that a basic Paxos rule applies to. The UI shows it beside the sentence. */
  readonly seq: number;

  constructor(before: Snapshot, outcome: ClusterOutcome, after: Snapshot, { seq }: RuleFacts) {
    this.node = outcome.node ?? 0;
    this.me = formatAddress(this.node);
    this.before = before;
    this.after = after;
    this.outcome = outcome;
    this.seq = typeof seq === 'number' ? seq : -1;
  }

  // ---- cluster ----

  get size(): number {
    return this.after.world.nodes.length;
  }

  get majority(): number {
    return majoritySize(this.size);
  }

  get servers(): readonly Address[] {
    return this.after.world.nodes.map(({ address }) => address);
  }

  get others(): readonly Address[] {
    return this.servers.filter((address) => address !== this.node);
  }

  // ---- messages ----

  get received(): ClusterMessage | null {
    const { ended } = this.outcome;
    return ended?.how === 'received' ? ended.wire.message : null;
  }

  /**
   * Returns the messages of one kind that this event sent, even if they were lost. With `to`, it
   * returns only those sent to that node.
   */
  sent<K extends Kind>(kind: K, to?: Address): readonly OfKind<K>[] {
    return this.outcome.posted.flatMap(({ wire: envelope }) =>
      envelope.message.kind === kind && (to === undefined || envelope.to === to)
        ? [envelope.message as OfKind<K>]
        : [],
    );
  }

  /**
   * Whether a message of this kind that satisfies `isMeant` was sent to every server in `to`. By
   * default that is all other servers.
   */
  toAll<K extends Kind>(
    kind: K,
    isMeant: (message: OfKind<K>) => boolean,
    to: readonly Address[] = this.others,
  ): boolean {
    return to.every((address) => this.sent(kind, address).some(isMeant));
  }

  get isSilent(): boolean {
    return this.outcome.posted.length === 0;
  }

  hasTimer(name: string): boolean {
    return this.after.world.timers.some((timer) => timer.node === this.node && timer.name === name);
  }

  // ---- one basic Paxos instance ----

  get peer(): BasicServerState {
    return this.after.world.nodes[this.node - 1]?.state as BasicServerState;
  }

  get peerBefore(): BasicServerState {
    return this.before.world.nodes[this.node - 1]?.state as BasicServerState;
  }

  get is(): PaxosInstance {
    return getOrCreateInstance(this.peer, this.seq);
  }

  get was(): PaxosInstance {
    return getOrCreateInstance(this.peerBefore, this.seq);
  }

  // ---- a Multi-Paxos server ----

  get server(): MultiServerState {
    return this.after.world.nodes[this.node - 1]?.state as MultiServerState;
  }

  /**
   * The Multi-Paxos server's state before the event. For a server that has just restarted, this is
   * its persisted state.
   */
  get serverBefore(): MultiServerState {
    const node = this.before.world.nodes[this.node - 1];
    if (node?.state) return node.state as MultiServerState;
    return { ...this.server, ...(node ? (getServerData(node) as MultiRecords) : {}) };
  }

  // ---- key/value service ----

  get applied(): number {
    return getKvState(this.peer)?.applied ?? -1;
  }

  get appliedBefore(): number {
    return getKvState(this.peerBefore)?.applied ?? -1;
  }

  get clerk(): ClerkContext {
    const found = this.after.world.clerks.find(({ address }) => address === this.node);
    return found?.state?.context as ClerkContext;
  }

  // ---- history variables ----

  factsAt(slot = this.seq): SlotFacts {
    return getSlotFacts(this.after.facts, slot);
  }

  factsBefore(slot = this.seq): SlotFacts {
    return getSlotFacts(this.before.facts, slot);
  }

  /** The acceptors that voted in this slot and ballot, optionally only for `value`. */
  votersOf(slot: number, ballot: string, value?: string): readonly Address[] {
    return this.factsAt(slot).ballots.flatMap((votes) =>
      isBallotNamed(votes.ballot, ballot) &&
      (value === undefined || isValueShownAs(votes.value, value))
        ? votes.acceptors
        : [],
    );
  }

  /** The server's highest vote in the slot before this event. */
  lastVoteBefore(slot = this.seq, server = this.node): Vote | null {
    return this.factsBefore(slot)
      .ballots.filter(({ acceptors }) => acceptors.includes(server))
      .reduce<Vote | null>(
        (best, vote) => (compareBallots(vote.ballot, best?.ballot ?? null) > 0 ? vote : best),
        null,
      );
  }

  hasChosen(slot: number, value: string): boolean {
    return this.factsAt(slot).chosen.some((choice) => choice.value === value);
  }

  /** Whether a value is chosen in the slot. `value` is written as it appears in a caption. */
  isChosen(slot: number, value: string): boolean {
    return this.factsAt(slot).chosen.some((choice) => isValueShownAs(choice.value, value));
  }
}

/** Whether a role's state is the same before and after the event. */
export const isUnchanged = (was: unknown, now: unknown): boolean =>
  was === now || JSON.stringify(was) === JSON.stringify(now);

export const isBallotNamed = (ballot: Ballot | null | undefined, written: string): boolean =>
  formatBallot(ballot ?? null) === written;

export const isBallotNameHigher = (a: string, b: string): boolean =>
  compareBallots(ballotOrNone(a), ballotOrNone(b)) > 0;

/**
 * Whether `written` is how a caption should name this value. A no-op takes an article, a Get is in
 * quotes, and a Get's result is plain text.
 */
export function isValueShownAs(value: string | null | undefined, written: string): boolean {
  if (typeof value !== 'string') return false;
  if (value === NO_OP) return /^(?:the|a) no-op$/.test(written);
  const operation = formatOperation(value);
  const name = decodeOperation(value)?.op === 'get' ? `“${operation}”` : operation;
  return [formatShortValue(value), name].includes(written);
}
