import type { ProtocolName, ProtocolTypes } from '../registry/protocolTypes.ts';
import type { Edition } from '../shared/edition.ts';
import type { PreemptionPolicy } from '../shared/preemption.ts';

export type { ProtocolName };

type Intersection<U> = (U extends unknown ? (member: U) => void : never) extends (
  all: infer I,
) => void
  ? I
  : never;

/**
 * The options that protocols define for themselves. A cluster's settings include the options of
 * every protocol, whichever one it runs.
 */
export type ProtocolOptions = Intersection<ProtocolTypes[ProtocolName]['options']>;

export interface NetworkSettings {
  /** The minimum and maximum delay of a message, in milliseconds. */
  readonly delay: readonly [number, number];
  readonly loss: number;
  readonly replyLoss: number;
  readonly duplicate: number;
}

/** A cluster's initial settings, with all defaults filled in. */
export interface ClusterSettings extends ProtocolOptions {
  readonly protocol: ProtocolName;
  readonly peers: number;
  readonly clerks: number;
  readonly seed: number;
  readonly delivery: 'auto' | 'manual';
  readonly network: NetworkSettings;
  readonly storage: 'durable' | 'volatile';
  readonly timers: Readonly<Record<string, number>>;
  readonly broken: readonly string[];
  /** How a leader or candidate reacts to a higher ballot (protocols with a leader). */
  readonly preemption: PreemptionPolicy;
  /**
   * Whether a server's messages to itself are function calls or go over the network (protocols with a leader).
   */
  readonly toSelf: 'call' | 'message';
  /** The version of the protocol's bug-free behaviour. Edition 1 is that of the first release. */
  readonly edition: Edition;
}
