import type { MessageCategory } from '../../cluster/protocol';
import type { ProtocolName } from '../../cluster/settings';
import { PROTOCOL_TRAITS } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';

/** A message icon and its name in the current protocol. */
export interface LegendEntry {
  readonly sign: MessageCategory;
  readonly label: string;
}

const BASIC_ENTRIES: readonly LegendEntry[] = [
  { sign: 'prepare', label: 'prepare' },
  { sign: 'promise', label: 'promise' },
  { sign: 'accept', label: 'accept' },
  { sign: 'accepted', label: 'accepted' },
  { sign: 'reject', label: 'reject' },
  { sign: 'decided', label: 'decided' },
];

/** Only if decisions are resent until acknowledged. */
const ACK_ENTRIES: readonly LegendEntry[] = [{ sign: 'ack', label: 'ack' }];

/** The same icons with their Multi-Paxos names. */
const MULTI_ENTRIES: readonly LegendEntry[] = [
  { sign: 'prepare', label: 'p1a' },
  { sign: 'promise', label: 'p1b' },
  { sign: 'accept', label: 'p2a' },
  { sign: 'accepted', label: 'p2b' },
  { sign: 'reject', label: 'refused' },
  { sign: 'decided', label: 'decision' },
];

/** PMMC adds the replicas' proposals. */
const PMMC_ENTRIES: readonly LegendEntry[] = [
  { sign: 'request', label: 'propose' },
  ...MULTI_ENTRIES,
];

const AGREEMENT: Readonly<Record<ProtocolName, readonly LegendEntry[]>> = {
  basic: BASIC_ENTRIES,
  multi: MULTI_ENTRIES,
  pmmc: PMMC_ENTRIES,
};

const HEARTBEATS: readonly LegendEntry[] = [
  { sign: 'heartbeat', label: 'heartbeat' },
  { sign: 'heartbeat-reply', label: 'its reply' },
];

const PRE_VOTES: readonly LegendEntry[] = [
  { sign: 'pre-vote', label: 'pre-vote' },
  { sign: 'pre-vote-reply', label: 'its reply' },
];

const CLERKS: readonly LegendEntry[] = [
  { sign: 'request', label: 'request' },
  { sign: 'reply', label: 'reply' },
];

/** The messages that a diagram shows in addition to agreement. */
interface LegendOptions {
  readonly clerks: boolean;
  readonly heartbeats: boolean;
  /** A server that misses the leader polls the others before running. */
  readonly preVotes?: boolean;
  /** Decisions are acknowledged. */
  readonly acks?: boolean;
}

export function getLegendEntries(
  protocol: Snapshot['protocol'],
  { clerks, heartbeats, preVotes = false, acks = false }: LegendOptions,
): readonly LegendEntry[] {
  const extras = PROTOCOL_TRAITS[protocol].hasLeader
    ? [...(preVotes ? PRE_VOTES : []), ...(heartbeats ? HEARTBEATS : [])]
    : [...(acks ? ACK_ENTRIES : [])];
  return [...AGREEMENT[protocol], ...extras, ...(clerks ? CLERKS : [])];
}
