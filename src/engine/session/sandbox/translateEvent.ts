import type { ClusterEvent } from '#protocols/api/world';
import { getProtocol } from '#protocols/registry/protocols';
import type { QueuedCall } from '#protocols/shared/kv/index';
import type { Address } from '#simulator/address';
import type { ClusterSettings } from '../../scenario/format/index.ts';

/**
 * Adapts a user's or script's action so that it can be replayed under another protocol for
 * comparison. Returns null for actions on single messages, and for calls that only one protocol
 * has.
 */
export function translateEventToProtocol(
  action: ClusterEvent,
  from: ClusterSettings['protocol'],
  to: ClusterSettings['protocol'],
  servers: readonly Address[],
): ClusterEvent | null {
  if ('wire' in action) return null;
  // Bugs are specific to a protocol.
  if (action.type === 'rules') return from === to ? action : null;
  if (action.type !== 'call') return action;
  const { request } = action;
  // Clients of a leader-based protocol find the leader by asking every server. The servers that
  // a client knew under another protocol need not include it.
  const adapt = <C extends Pick<QueuedCall, 'servers'>>(call: C): C =>
    from !== to && getProtocol(to).hasLeader ? { ...call, servers } : call;
  switch (request.type) {
    case 'call':
      return { ...action, request: { ...request, call: adapt(request.call) } };
    case 'workload':
      return { ...action, request: { ...request, calls: request.calls.map(adapt) } };
    case 'redirect':
      return { ...action, request: adapt(request) };
    default:
      return null;
  }
}
