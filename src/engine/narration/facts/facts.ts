import type { Value } from '#protocols/shared/value';
import type { Vote } from '#protocols/shared/vote';
import type { Address } from '#simulator/address';
import type { SlotRange } from './slots/slotRanges.ts';

/**
 * A fact that a caption can state about garbage collection, about the log's slots, or about a
 * proposer adopting a value. `sentences/factWords.ts` turns each kind into text.
 */
export type Fact = MinFact | SlotFact | AdoptionFact;

export type MinFact = Forgetting | MinReason | CollectionHeld | SlotsHeld | MinFormula | HolderFact;

/**
 * The Min of one server (`observer`), below which it forgets slots. `holders` are the servers whose
 * progress it must hear of before that Min can rise.
 */
export interface MinView {
  readonly observer: Address;
  readonly min: number;
  readonly holders: readonly Address[];
}

/**
 * The fact that the server `observer` cannot forget the slots from `first` to `last` while the
 * servers in `holders` are unreachable.
 */
export interface SlotsHeld {
  readonly kind: 'slotsHeld';
  readonly observer: Address;
  readonly first: number;
  readonly last: number;
  readonly holders: readonly Address[];
}

/**
 * The numbers from which the server `observer` computes its Min, the point below which it forgets
 * slots.
 */
export interface MinFormula extends MinView {
  readonly kind: 'minFormula';
  /**
   * The lowest Done (the highest slot that a server has applied) among those that the servers have
   * reported to `observer`. It is null until every server has reported one.
   */
  readonly lowestHeard: number | null;
}

/**
 * Why one server keeps another server (`observer`) from garbage-collecting more slots. Either the
 * first server is behind, or the observer has not heard of its progress.
 */
export type HolderFact =
  | { readonly kind: 'holderBehind' }
  | {
      readonly kind: 'holderUnheard';
      readonly observer: Address;
      /**
       * The highest applied slot (Done) that the server holding up garbage collection has reported
       * to `observer`, or null if it has reported none.
       */
      readonly heard: number | null;
    };

/** The fact that garbage collection cannot advance without the servers in `holders`. */
interface CollectionHeld {
  readonly kind: 'collectionHeld';
  readonly holders: readonly Address[];
}

/**
 * Why a server cannot garbage-collect more slots. If `holders` is empty, every server has reported
 * the same progress to it.
 */
export type MinReason = MinView &
  (
    | { readonly kind: 'holdersStuck' | 'noDoneHeard' | 'lowestDone' | 'slotKept' | 'allCleared' }
    /**
     * A short form that can stand in for any other reason: the server is waiting for news from the
     * servers that hold up its garbage collection.
     */
    | { readonly kind: 'progressAwaited' }
    | { readonly kind: 'newerDoneUnheard'; readonly done: number }
  );

/**
 * The fact that `servers` have just garbage-collected the slots from `from` up to, but not
 * including, `min`.
 */
export interface Forgetting {
  readonly kind: 'forgetting';
  readonly servers: readonly Address[];
  readonly from: number;
  readonly min: number;
  /**
   * Whether this is the run's first garbage collection, or one that frees several slots at once. If
   * so, the caption also gives the cause.
   */
  readonly isNotable: boolean;
}

export type SlotFact =
  /**
   * The slot `later` has just been decided while the earlier `slots` are undecided, which makes
   * them holes.
   */
  | { readonly kind: 'newHoles'; readonly slots: readonly SlotRange[]; readonly later: number }
  /** Only this server has holes in these slots, because it missed their decisions. */
  | { readonly kind: 'ownHoles'; readonly server: Address; readonly slots: readonly SlotRange[] }
  | {
      readonly kind: 'fillingOwnHole';
      readonly server: Address;
      readonly slot: number;
    }
  /** The server is now proposing a no-op for each of these holes. */
  | { readonly kind: 'proposingNoOp'; readonly server: Address; readonly slots: readonly number[] }
  /** A no-op has just been decided in this slot, which was a hole. */
  | { readonly kind: 'fillingHole'; readonly slot: number }
  /** These replicas can apply nothing more until the hole in `slot` is filled. */
  | { readonly kind: 'holeAwaited'; readonly servers: readonly Address[]; readonly slot: number }
  /** The brief form of `holeAwaited`: nothing more can be applied until this slot is decided. */
  | { readonly kind: 'applyingBlocked'; readonly slot: number };

export type AdoptionFact =
  /**
   * The proposer is now sending accepts for a value that it adopted from a vote in an earlier
   * ballot.
   */
  | ({ readonly kind: 'adopting'; readonly proposer: Address } & SlotValue)
  /**
   * The proposer's promises report votes for different values, so it takes the value with the
   * highest ballot.
   */
  | {
      readonly kind: 'highestVote';
      readonly proposer: Address;
      readonly highest: Vote;
      readonly beaten: Vote;
    }
  /**
   * A new leader proposes in the slots that earlier leaders left open: it re-proposes the `adopted`
   * values, and no-ops in the `filled` slots.
   */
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
