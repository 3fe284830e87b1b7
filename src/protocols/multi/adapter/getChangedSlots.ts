import { changedKeys, type IntMap } from '#lib/intMap';
import type { Address } from '#simulator/address';
import { getServerState, type ObservedStep } from '../../api/world.ts';
import type { MultiRecords, MultiServer } from '../index.ts';

const EMPTY_SLOT_MAP: IntMap<never> = { size: 0, chunks: [] };
const EMPTY = {
  acceptor: { context: { accepted: EMPTY_SLOT_MAP } },
  learner: { context: { decided: EMPTY_SLOT_MAP } },
};

/** The slots whose vote or decision differs, ascending. */
export function getChangedSlots(was: MultiRecords | null, is: MultiRecords): readonly number[] {
  const before = was ?? EMPTY;
  const voted = changedKeys(before.acceptor.context.accepted, is.acceptor.context.accepted);
  const learned = changedKeys(before.learner.context.decided, is.learner.context.decided);
  if (voted.length === 0 || learned.length === 0) return voted.length === 0 ? learned : voted;
  return [...new Set([...voted, ...learned])].sort((a, b) => a - b);
}

/** The slots whose proposal or vote count changed at the leader, ascending. */
export function getChangedProposalSlots(
  { before, after }: ObservedStep,
  server: Address,
): readonly number[] {
  const was = getServerState(before, server) as MultiServer | null;
  const is = getServerState(after, server) as MultiServer | null;
  return is
    ? changedKeys(was?.leader.context.proposals ?? EMPTY_SLOT_MAP, is.leader.context.proposals)
    : [];
}
