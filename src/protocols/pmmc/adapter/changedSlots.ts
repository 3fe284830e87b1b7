import { changedKeys, emptyIntMap, type IntMap } from '#lib/intMap';
import type { Address } from '#simulator/address';
import { type ClusterWorld, getServerState, type ObservedStep } from '../../api/world.ts';
import type { PmmcServer } from '../server.ts';

const NONE: IntMap<unknown> = emptyIntMap();

const serverIn = (world: ClusterWorld, server: Address) =>
  getServerState(world, server) as PmmcServer | null;

/** The slots whose vote or decision changed, ascending. */
export function getTouchedSlots(
  { before, after }: ObservedStep,
  server: Address,
): readonly number[] {
  const [was, is] = [serverIn(before, server), serverIn(after, server)];
  if (!is) return [];
  const voted = changedKeys<unknown>(
    was?.acceptor?.context.accepted ?? NONE,
    is.acceptor?.context.accepted ?? NONE,
  );
  const learned = changedKeys<unknown>(
    was?.replica?.context.decisions ?? NONE,
    is.replica?.context.decisions ?? NONE,
  );
  if (voted.length === 0 || learned.length === 0) return voted.length === 0 ? learned : voted;
  return [...new Set([...voted, ...learned])].sort((a, b) => a - b);
}

/** The slots whose proposal changed at the leader, ascending. */
export function getChangedProposalSlots(
  { before, after }: ObservedStep,
  server: Address,
): readonly number[] {
  const [was, is] = [serverIn(before, server), serverIn(after, server)];
  return changedKeys<unknown>(
    was?.leader?.context.proposals ?? NONE,
    is?.leader?.context.proposals ?? NONE,
  );
}
