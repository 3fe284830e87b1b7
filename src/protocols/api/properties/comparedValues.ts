import type { RuleFacts } from '#simulator/actor';
import type { Address } from '#simulator/address';
import type { ClerkSession } from '../../shared/kv/store.ts';
import type { DslabsSlotStatus } from '../../shared/slotStatus.ts';
import type { Value } from '../../shared/value.ts';
import type { Vote } from '../../shared/vote.ts';
import type { ClusterMessage } from '../world.ts';

/** The highest slot that each server has reached, in the order of their addresses. */
type Progress = readonly number[];

/** Some keys of a store, with null for a key that it does not have. */
export type StoreEntries = readonly (readonly [key: string, value: string | null])[];

type CallId = Pick<ClerkSession, 'clerk' | 'id'>;

/**
 * The values that a failed safety check can show as evidence. Each name has one meaning, whichever
 * property uses it. In the fields' comments, "the server" is the one that took the violating step.
 */
export interface ComparableValues {
  // ---- quorums and proposals ----

  /**
   * The servers whose replies the server counted. A server appears once for each time that it was
   * counted.
   */
  readonly counted: readonly Address[];
  /** The vote in the promise that the server sent. */
  readonly reportedVote: Vote | null;
  /** The slot up to which the server has garbage-collected, according to its promise. */
  readonly reportedCleared: number;
  /** The message that made the server decide. */
  readonly decidedOn: { readonly kind: ClusterMessage['kind']; readonly from: Address };
  /** The values that any server was asked to propose in the slot. */
  readonly requestedValues: readonly Value[];
  /** The value that the earlier votes require a new leader to propose. */
  readonly required: { readonly slot: number; readonly value: Value };
  /** A command that no client sent. */
  readonly unsent: Value;
  /**
   * The last slot in which the server, or any server whose reply it counted, has voted or decided.
   */
  readonly lastUsed: number;
  readonly lastProposed: number;
  readonly nextFree: number;
  readonly sent: ClusterMessage['kind'];
  readonly sentTwice: { readonly kind: ClusterMessage['kind']; readonly to: Address };
  /**
   * The kind of request that the server sent again, although its proposer had already begun that
   * phase in the same ballot.
   */
  readonly sentAgain: ClusterMessage['kind'];
  /** The owner of the ballot that the server used. */
  readonly ballotOwner: Address;
  /** The acceptors that the server uses from a given slot on. */
  readonly acceptors: { readonly slot: number; readonly servers: readonly Address[] };
  /**
   * The acceptors that the slot should have, according to the reconfigurations that the server has
   * decided.
   */
  readonly requiredAcceptors: readonly Address[];
  /** The acceptors that have promised the server's ballot or a higher one. */
  readonly followers: readonly Address[];
  /** The other servers that hold the lease at the same time as this server. */
  readonly otherHolders: readonly Address[];

  // ---- progress and garbage collection ----

  readonly min: number;
  readonly max: number;
  readonly ownDone: number;
  /** The highest slot that each server has really marked as applied by calling Done. */
  readonly done: Progress;
  /**
   * The highest slot that each server has marked as applied by calling Done, as far as this server
   * knows.
   */
  readonly knownDone: Progress;
  /** The last slot that each server has ever applied. */
  readonly appliedBy: Progress;
  readonly discarded: number;
  /** The slot up to which the server has garbage-collected. */
  readonly cleared: number;
  readonly acceptorCleared: number;
  readonly announcedCleared: number;
  readonly announcedDecided: number;
  /** How many replicas must have applied a slot before it is garbage-collected. */
  readonly neededReplicas: number;
  readonly firstNonCleared: number;
  readonly lastNonEmpty: number;
  /** A slot for which the server still has an entry. */
  readonly kept: number;
  /** The slot that the step's message or call is about. */
  readonly heard: number;
  /** A slot in which the state of the server's acceptor changed. */
  readonly changed: number;
  readonly status: { readonly slot: number; readonly status: DslabsSlotStatus };
  /** The slot up to which the server's log counts as applied. */
  readonly executed: number;
  /** The slot up to which the server's key/value store counts as applied. */
  readonly applied: number;
  readonly slotIn: number;
  readonly slotOut: number;
  readonly window: number;
  /** A slot whose decision the server knows. */
  readonly decided: number;
  /** A slot whose decision the server does not know. */
  readonly undecided: number;
  /** A slot in which nothing is chosen. */
  readonly unchosen: number;

  // ---- the key/value service ----

  readonly store: StoreEntries;
  /**
   * The store that results from applying the chosen values up to a slot, each operation only once.
   */
  readonly logStore: { readonly upTo: number; readonly entries: StoreEntries };
  /** Some of the replies in the server's reply cache. */
  readonly replies: readonly ClerkSession[];
  /**
   * The replies that the cache would hold instead of `replies` if the chosen values had been
   * applied correctly.
   */
  readonly logReplies: readonly ClerkSession[];
  /** A call that is chosen in two slots. */
  readonly chosenTwice: CallId & { readonly slots: readonly [number, number] };
  /** The reply that the server sent to a client. */
  readonly answered: ClerkSession;
  /** A client call that the server has not applied. */
  readonly unappliedCall: CallId;
  /** A call that is not chosen in any slot. */
  readonly unchosenCall: CallId;
  /** The result that a client received. */
  readonly returned: ClerkSession;
  /**
   * The value that the key has if the calls before the one that violates linearizability are
   * applied in a valid order.
   */
  readonly validValue: string | null;
}

/** The values that one check compared, in the order in which to show them. */
export type ComparedValues = Partial<ComparableValues>;

interface Comparison {
  readonly now: ComparedValues;
  /** The compared values as they were before the step, if the violation is that they changed. */
  readonly before: ComparedValues;
}

const NO_COMPARISON: Comparison = { now: {}, before: {} };

/** Turns compared values into facts that a check can return. The type checker rejects unknown names. */
export function compared(now: ComparedValues, before: ComparedValues = {}): RuleFacts {
  return { comparison: { now, before } } as unknown as RuleFacts;
}

/** Reads what {@link compared} has put into a violation's facts. */
export function getComparison({ comparison }: RuleFacts): Comparison {
  return (comparison as Comparison | undefined) ?? NO_COMPARISON;
}
