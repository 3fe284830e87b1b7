import type { Address } from '#simulator/address';
import type { PmmcConfiguration } from './configuration.ts';
import type { LeaseGrantMessage, LeaseRequestMessage } from './messages.ts';

/** The state of the lease in one configuration. */
export interface LeaseTerm {
  /** The first slot of the configuration whose acceptors grant the lease. */
  readonly since: number;
  /** The first round since the last pause or restart. The age of earlier rounds is unknown. */
  readonly firstRound: number;
  /** Without the lease, the replica pauses after this round. */
  readonly lastRound: number;
  /** The first round started while holding the lease. */
  readonly heldFrom: number;
  /** A reply arrived after the requested lease had ended, and no lease was held since. */
  readonly isTooShort: boolean;
}

/** A replica that requests or holds the lease. */
export interface LeaseHolderContext {
  readonly acceptors: readonly Address[];
  /** Milliseconds between rounds: a quarter of a lease. */
  readonly every: number;
  /** Number of requests so far. */
  readonly round: number;
  /** The latest round that a majority granted; 0 for none. */
  readonly granted: number;
  /** Each acceptor's latest grant. */
  readonly grants: readonly ReceivedGrant[];
  /** All slots up to this one must be performed before a local read; null if not known yet. */
  readonly upTo: number | null;
  /** Absent in the lease of `editions/lease.ts`. */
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
