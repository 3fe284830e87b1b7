import type { Address } from '#simulator/address';
import type { PmmcConfiguration } from './configuration.ts';
import type { LeaseGrantMessage, LeaseRequestMessage } from './messages.ts';

/** The state of the lease in one configuration. */
export interface LeaseTerm {
  /** The first slot of the configuration whose acceptors grant the lease. */
  readonly since: number;
  /**
   * The first round of lease requests since the last pause or restart. The age of earlier rounds is
   * unknown.
   */
  readonly firstRound: number;
  /** The round of lease requests after which the replica pauses if it still has no lease. */
  readonly lastRound: number;
  /** The first round of lease requests that the replica started while holding the lease. */
  readonly heldFrom: number;
  /**
   * Whether a reply arrived after the requested lease had ended, and the replica has held no lease
   * since.
   */
  readonly isTooShort: boolean;
}

/** A replica that requests or holds the lease. */
export interface LeaseHolderContext {
  readonly acceptors: readonly Address[];
  /** The milliseconds between two rounds of lease requests, which is a quarter of a lease. */
  readonly every: number;
  /** The number of the replica's current round of lease requests. */
  readonly round: number;
  /** The latest round of lease requests that a majority granted; 0 for none. */
  readonly granted: number;
  /** Each acceptor's latest grant. */
  readonly grants: readonly ReceivedGrant[];
  /** All slots up to this one must be performed before a local read; null if not known yet. */
  readonly upTo: number | null;
  /**
   * The state of the lease in the current configuration. It is absent in the older lease protocol
   * of `editions/lease.ts`.
   */
  readonly term?: LeaseTerm;
}

export interface ReceivedGrant {
  readonly from: Address;
  readonly round: number;
  /** The last slot in which the acceptor had accepted anything. */
  readonly highest: number;
}

export interface GrantEvent extends LeaseGrantMessage {
  readonly type: 'GRANT';
  readonly from: Address;
}

/** The local replica has applied every slot before this configuration. */
export interface ReconfiguredEvent {
  readonly type: 'RECONFIGURED';
  readonly configuration: PmmcConfiguration;
}

export type LeaseHolderEvent = { readonly type: 'DUE' } | GrantEvent | ReconfiguredEvent;
/** An acceptor's record of the lease it has granted. */
export interface LeaseGranterContext {
  readonly holder: Address | null;
  /** Lease length in milliseconds. */
  readonly length: number;
}

export interface LeaseRequestEvent extends LeaseRequestMessage {
  readonly type: 'LEASE';
  readonly from: Address;
  /** The last slot in which the local acceptor accepted anything. */
  readonly highest: number;
}

export type LeaseGranterEvent = { readonly type: 'EXPIRED' } | LeaseRequestEvent;
