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
 * The values that a failed check can show as evidence. A name has one meaning, whichever property
 * uses it. Unless its comment says otherwise, it is about the server that took the step.
 */
export interface ComparableValues {
  // ---- quorums and proposals ----

  /** The servers whose replies it counted, once for each time. */
  readonly counted: readonly Address[];
  /** The vote in the promise that it sent. */
  readonly reportedVote: Vote | null;
  /** The slot up to which its promise says that it has garbage-collected. */
  readonly reportedCleared: number;
  /** The message on which it decided. */
  readonly decidedOn: { readonly kind: ClusterMessage['kind']; readonly from: Address };
  /** The values that any server was asked to propose in the slot. */
  readonly requestedValues: readonly Value[];
  /** The value that the earlier votes require a new leader to propose. */
  readonly required: { readonly slot: number; readonly value: Value };
  /** A command that no client sent. */
  readonly unsent: Value;
  /** The last slot in which it, or a server that it counted, has voted or decided. */
  readonly lastUsed: number;
  readonly lastProposed: number;
  readonly nextFree: number;
  readonly sent: ClusterMessage['kind'];
  readonly sentTwice: { readonly kind: ClusterMessage['kind']; readonly to: Address };
  /** A request of a phase that its round had already reached. */
  readonly sentAgain: ClusterMessage['kind'];
  /** The owner of the ballot that it used. */
  readonly ballotOwner: Address;
  /** The acceptors that it uses from a slot on. */
  readonly acceptors: { readonly slot: number; readonly servers: readonly Address[] };
  /** The acceptors that its decided reconfigurations give that slot. */
  readonly requiredAcceptors: readonly Address[];
  /** Those of the acceptors that have promised its ballot or a higher one. */
  readonly followers: readonly Address[];
  /** The servers that hold the lease besides it. */
  readonly otherHolders: readonly Address[];

  // ---- progress and garbage collection ----

  readonly min: number;
  readonly max: number;
  readonly ownDone: number;
  /** The real Done of each server. */
  readonly done: Progress;
  /** Its record of each server's Done. */
  readonly knownDone: Progress;
  /** The last slot that each server has ever applied. */
  readonly appliedBy: Progress;
  readonly discarded: number;
  /** The slot up to which it has garbage-collected. */
  readonly cleared: number;
  readonly acceptorCleared: number;
  readonly announcedCleared: number;
  readonly announcedDecided: number;
  /** How many replicas must have applied a slot before it is garbage-collected. */
  readonly neededReplicas: number;
  readonly firstNonCleared: number;
  readonly lastNonEmpty: number;
  /** A slot for which it has an entry. */
  readonly kept: number;
  /** The slot that the step's message or call is about. */
  readonly heard: number;
  /** A slot in which its acceptor's state changed. */
  readonly changed: number;
  readonly status: { readonly slot: number; readonly status: DslabsSlotStatus };
  /** The slot up to which its log counts as applied. */
  readonly executed: number;
  /** The slot up to which its store counts as applied. */
  readonly applied: number;
  readonly slotIn: number;
  readonly slotOut: number;
  readonly window: number;
  /** A slot whose decision it knows. */
  readonly decided: number;
  /** A slot whose decision it does not know. */
  readonly undecided: number;
  /** A slot in which nothing is chosen. */
  readonly unchosen: number;

  // ---- the key/value service ----

  readonly store: StoreEntries;
  /** What applying the chosen values up to a slot gives, each operation once. */
  readonly logStore: { readonly upTo: number; readonly entries: StoreEntries };
  /** Some of the replies in its cache. */
  readonly replies: readonly ClerkSession[];
  /** What the cache would hold in their place after applying the chosen values. */
  readonly logReplies: readonly ClerkSession[];
  /** A call that is chosen in two slots. */
  readonly chosenTwice: CallId & { readonly slots: readonly [number, number] };
  /** The reply that it sent. */
  readonly answered: ClerkSession;
  /** A call that it has not applied. */
  readonly unappliedCall: CallId;
  /** A call that is not chosen in any slot. */
  readonly unchosenCall: CallId;
  /** The result that a client received. */
  readonly returned: ClerkSession;
  /** The key's value after a valid order of the calls before that one. */
  readonly validValue: string | null;
}

/** The values that one check compared, in the order in which to show them. */
export type ComparedValues = Partial<ComparableValues>;

interface Comparison {
  readonly now: ComparedValues;
  /** The same values before the step, if the violation is that they changed. */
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
