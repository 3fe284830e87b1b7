import type { Address } from '#simulator/address';
import type { SimEvent, StepOutcome } from '#simulator/events';
import { findServer, type World } from '#simulator/world';
import type { ProtocolName, ProtocolTypes } from '../registry/protocolTypes.ts';
import type { ClerkCommand, ClerkState, KvMessage } from '../shared/kv/index.ts';

/**
 * The state of a running server in any protocol. All servers in a cluster run the same protocol.
 */
export type ServerState = ProtocolTypes[ProtocolName]['state'];
/** The data available from both a running server and a crashed server's disk. */
export type ServerData = ProtocolTypes[ProtocolName]['data'];
/** A message between servers. */
export type PaxosMessage = ProtocolTypes[ProtocolName]['message'];
/** Any message in a cluster: one between servers, or a clerk's request or the reply to it. */
export type ClusterMessage = PaxosMessage | KvMessage;
export type ClusterCall = ProtocolTypes[ProtocolName]['call'] | ClerkCommand;
export type ClusterWorld = World<ServerState, ClusterMessage, ClerkState>;
export type ClusterEvent = SimEvent<ClusterCall>;
export type ClusterOutcome = StepOutcome<ClusterMessage>;

/** One simulation step, with the world before and after it, as passed to safety properties. */
export interface ObservedStep {
  readonly before: ClusterWorld;
  readonly event: ClusterEvent;
  readonly outcome: ClusterOutcome;
  readonly after: ClusterWorld;
}

/** Returns a server's state, or null if the server is down. */
export function getServerState(world: ClusterWorld, server: Address): ServerState | null {
  return findServer(world, server)?.state ?? null;
}
