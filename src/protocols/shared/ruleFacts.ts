import type { Address } from '#simulator/address';
import type { Ballot } from './ballot.ts';
import type { Value } from './value.ts';

// Groups of facts that the rules of several protocols report.

/** The sender and ballot of the message being handled. */
export type Received = { from: Address; ballot: Ballot };

/** The replies counted so far, and the number needed. */
export type Tally = { count: number; majority: number };

export type SlotValue = { slot: number; value: Value };

/** A range of slots, including both ends. */
export type SlotRange = { first: number; last: number };
