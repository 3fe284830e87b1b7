import { pluralize } from '../../paxos/ruleText';
import type { ClusterCall, ClusterWorld } from '../../protocol-api/world';
import { type Address, formatAddress } from '../../sim/address';
import type { UntimedEvent } from '../../sim/events';
import { getNode } from '../../sim/world';
import type { UserActions } from './userActions';

/** What the user can do about an obstacle with one click. */
export interface Remedy {
  readonly label: string;
  /** Reports it afterwards. */
  readonly description: string;
  readonly events: readonly UntimedEvent<ClusterCall>[];
}

export function applyRemedy(
  { performAll }: Pick<UserActions, 'performAll'>,
  { events, description }: Remedy,
): void {
  performAll(events, description);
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

export function createReleaseRemedy({ held }: ClusterWorld): Remedy {
  return {
    label: held.length === 1 ? 'Release it' : 'Release them',
    description: `Released ${pluralize(held.length, 'held message')}.`,
    events: held.map(({ id }) => ({ type: 'release', wire: id })),
  };
}

export const createLosslessRemedy = ({ weather }: ClusterWorld): Remedy => ({
  label: 'Stop the loss',
  description: 'The network no longer loses messages.',
  events: [{ type: 'weather', weather: { ...weather, loss: 0, replyLoss: 0 } }],
});

/** A follower gives up on its leader at the third check at the latest. Null if it does not check. */
export function createElectionRemedy({ timers }: ClusterWorld, node: Address): Remedy | null {
  const timer = 'heartbeatCheck';
  if (!timers.some((one) => one.node === node && one.name === timer)) return null;
  const check = { type: 'fire', node, timer } as const;
  return {
    label: `Start an election at ${formatAddress(node)}`,
    description: `${formatAddress(node)} times out on the leader.`,
    events: [check, check, check],
  };
}
