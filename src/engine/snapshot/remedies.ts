import type { ClusterCall, ClusterWorld } from '#protocols/api/world';
import { type Address, formatAddress } from '#simulator/address';
import type { UntimedEvent } from '#simulator/events';
import { getNode } from '#simulator/world';

/** What the user can do about an obstacle with one click. */
export interface Remedy {
  readonly label: string;
  /** Reports it afterwards. */
  readonly description: string;
  readonly events: readonly UntimedEvent<ClusterCall>[];
}

export const HEAL_REMEDY: Remedy = {
  label: 'Heal the network',
  description: 'Healed the network.',
  events: [{ type: 'heal' }],
};

/** Brings back the first of these servers that is not up; null if all are. */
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
