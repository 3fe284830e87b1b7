import type { ClerkCall } from '#protocols/api/clerkCalls';
import type { ServerState } from '#protocols/api/world';
import { getProtocolOf } from '#protocols/registry/protocols';
import {
  getKvState,
  getLastKnownSlot,
  getNodeKvState,
  getSlotStatus,
  isHole,
} from '#protocols/registry/serverQueries';
import { encodeOperation, formatOperation, isSameOperation } from '#protocols/shared/kv/index';
import type { Address } from '#simulator/address';
import type { Snapshot } from '../scenario/run.ts';

/** One replica, as shown in the Key/value panel. */
export interface ReplicaView {
  readonly server: Address;
  /**
   * The highest slot that the replica has applied in order. It is less than the first slot if
   * nothing has been applied.
   */
  readonly applied: number;
  /**
   * The next slot that the replica must apply, if that slot is undecided and blocks a request or a
   * later slot. Otherwise it is null.
   */
  readonly waitsFor: { readonly seq: number; readonly hole: boolean } | null;
  readonly entries: readonly (readonly [key: string, value: string])[];
  /** The client requests that this replica has not answered yet, formatted for display. */
  readonly pending: readonly string[];
}

export function getReplicaViews({ world, facts }: Snapshot): readonly ReplicaView[] {
  return world.nodes.map((node) => {
    const { address, state } = node;
    const service = getNodeKvState(node);
    return {
      server: address,
      applied: service?.applied ?? -1,
      waitsFor: state ? waitsFor(state) : null,
      entries: service?.database ?? [],
      pending: state ? pendingAt(state, facts.calls) : [],
    };
  });
}

function waitsFor(state: ServerState): ReplicaView['waitsFor'] {
  const applied = getKvState(state)?.applied;
  if (applied === undefined) return null;
  const seq = applied + 1;
  if (seq > getLastKnownSlot(state) || getSlotStatus(state, seq).fate !== 'pending') return null;
  const hole = isHole(state, seq);
  return hole || getProtocolOf(state).getPendingRequests(state).isWaiting ? { seq, hole } : null;
}

function pendingAt(state: ServerState, calls: readonly ClerkCall[]): readonly string[] {
  return getProtocolOf(state)
    .getPendingRequests(state)
    .requests.flatMap((tag) => {
      const call = calls.findLast((known) => isSameOperation(tag, known));
      return call ? [formatClerkCall(call)] : [];
    });
}

export const formatClerkCall = (call: ClerkCall): string => formatOperation(encodeOperation(call));
