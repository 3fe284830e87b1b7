import { changedKeys, type IntMap } from '../../../lib/intMap';
import type { MultiRecords } from '..';

export const EMPTY_SLOT_MAP: IntMap<never> = { size: 0, chunks: [] };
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
