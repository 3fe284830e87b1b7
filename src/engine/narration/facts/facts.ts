import type { Value } from '#protocols/shared/value';
import type { Vote } from '#protocols/shared/vote';
import type { Address } from '#simulator/address';

/**
 * What a caption can state about Min, the log's slots and adoption. `sentences/factWords.ts` has the
 * words for each kind, and those for the faults of `faults.ts`.
 */
export type Fact = MinFact | SlotFact | AdoptionFact;

export type MinFact = Forgetting | MinReason | CollectionHeld | SlotsHeld | MinFormula | HolderFact;

/**
 * One server's Min, below which it forgets slots, and the servers (`holders`) whose progress it
 * must hear of before that Min can rise.
 */
export interface MinView {
  readonly observer: Address;
  readonly min: number;
  readonly holders: readonly Address[];
}

/** The fact that a server cannot forget these slots while the servers in `holders` are out of reach. */
export interface SlotsHeld {
  readonly kind: 'slotsHeld';
  readonly observer: Address;
  readonly first: number;
  readonly last: number;
  readonly holders: readonly Address[];
}

/** The numbers from which one server, the observer, works out its Min. */
export interface MinFormula extends MinView {
  readonly kind: 'minFormula';
  /** The lowest Done that the observer has heard. Null until it has heard one from every server. */
  readonly lowestHeard: number | null;
}

/**
 * Why one server keeps another's Min from rising: it is behind, or the other server (`observer`)
 * has not heard of its progress.
 */
export type HolderFact =
  | { readonly kind: 'holderBehind' }
  | {
      readonly kind: 'holderUnheard';
      readonly observer: Address;
      /** The last Done that has reached the observer, or null if none has. */
      readonly heard: number | null;
    };

/** The fact that nothing more can be garbage-collected without these servers. */
interface CollectionHeld {
  readonly kind: 'collectionHeld';
  readonly holders: readonly Address[];
}

/** Why the observer's Min is no higher. Without holders, it has heard the same from every server. */
export type MinReason = MinView &
  (
    | { readonly kind: 'holdersStuck' | 'noDoneHeard' | 'lowestDone' | 'slotKept' | 'allCleared' }
    /** The brief form of any reason: the server waits to hear more from those that hold Min back. */
    | { readonly kind: 'progressAwaited' }
    | { readonly kind: 'newerDoneUnheard'; readonly done: number }
  );

/** The servers have just forgotten the slots from `from` to just below `min`. */
export interface Forgetting {
  readonly kind: 'forgetting';
  readonly servers: readonly Address[];
  readonly from: number;
  readonly min: number;
  /**
   * Whether this is the run's first rise of Min, or a rise by several slots. The caption then gives
   * the cause.
   */
  readonly isNotable: boolean;
}

export type SlotFact =
  /** The decision of slot `later` has just left these holes. */
  | { readonly kind: 'newHoles'; readonly slots: readonly number[]; readonly later: number }
  /** Only this server has the hole, because it has missed the decision. */
  | { readonly kind: 'ownHoles'; readonly server: Address; readonly slots: readonly number[] }
  | {
      readonly kind: 'fillingOwnHole';
      readonly server: Address;
      readonly slot: number;
    }
  /** The server is now proposing a no-op for each of these holes. */
  | { readonly kind: 'proposingNoOp'; readonly server: Address; readonly slots: readonly number[] }
  /** A no-op has just been decided in this slot, which was a hole. */
  | { readonly kind: 'fillingHole'; readonly slot: number }
  /** These replicas can apply nothing more until the hole is filled. */
  | { readonly kind: 'holeAwaited'; readonly servers: readonly Address[]; readonly slot: number }
  /** The brief form of `holeAwaited`: nothing more can be applied until this slot is decided. */
  | { readonly kind: 'applyingBlocked'; readonly slot: number };

export type AdoptionFact =
  /** The proposer is now sending accepts for a value that an earlier ballot got accepted. */
  | ({ readonly kind: 'adopting'; readonly proposer: Address } & SlotValue)
  /** The proposer has heard of votes for different values, and takes that of the highest ballot. */
  | {
      readonly kind: 'highestVote';
      readonly proposer: Address;
      readonly highest: Vote;
      readonly beaten: Vote;
    }
  /** What a new leader proposes at once, in the slots that its predecessors left open. */
  | {
      readonly kind: 'takeover';
      readonly leader: Address;
      readonly adopted: readonly SlotValue[];
      readonly filled: readonly number[];
    };

interface SlotValue {
  readonly slot: number;
  readonly value: Value;
}
