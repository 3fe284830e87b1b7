import type { ClusterCall, ClusterWorld } from '#protocols/api/world';
import { type Address, formatAddress } from '#simulator/address';
import type { UntimedEvent } from '#simulator/events';
import { getNode } from '#simulator/world';

/**
 * A one-click fix that the user is offered when something blocks progress, such as *Heal the
 * network*.
 */
export interface Remedy {
  readonly label: string;
  /** The sentence that reports the fix after it has been applied, such as "Healed the network.". */
  readonly description: string;
  readonly events: readonly UntimedEvent<ClusterCall>[];
}

export const HEAL_REMEDY: Remedy = {
  label: 'Heal the network',
  description: 'Healed the network.',
  events: [{ type: 'heal' }],
};

/**
 * Returns a one-click fix that restarts or resumes the first of these servers that is not up.
 * Returns null if all are up.
 */
export function createRestartRemedy(
  world: ClusterWorld,
  servers: readonly Address[],
): Remedy | null {
  const node = servers.find((server) => getNode(world, server).status !== 'up');
  if (node === undefined) return null;
  const name = formatAddress(node);
  const [type, verb, done] =
    getNode(world, node).status === 'paused'
      ? (['resume', 'Resume', 'Resumed'] as const)
      : (['restart', 'Restart', 'Restarted'] as const);
  return { label: `${verb} ${name}`, description: `${done} ${name}.`, events: [{ type, node }] };
}
