import { getAt, lastKey } from '#lib/intMap';
import type { DslabsSlotStatus } from '../shared/slotStatus.ts';
import type { Value } from '../shared/value.ts';
import type { MultiServer } from './server.ts';

/** The log and votes, available from both a running server and a crashed server's disk. */
export type MultiRecords = Pick<MultiServer, 'acceptor' | 'learner'>;

export function getMultiSlotStatus(
  { acceptor, learner }: MultiRecords,
  slot: number,
): DslabsSlotStatus {
  if (slot <= learner.context.cleared) return 'cleared';
  if (getAt(learner.context.decided, slot) !== undefined) return 'chosen';
  return getAt(acceptor.context.accepted, slot) ? 'accepted' : 'empty';
}

/** The decided command, else the accepted one, else null. */
export function getCommandAt({ acceptor, learner }: MultiRecords, slot: number): Value | null {
  const known = getAt(learner.context.decided, slot);
  return known ?? getAt(acceptor.context.accepted, slot)?.value ?? null;
}

/** The lowest slot not garbage-collected; initially 1. */
export function firstNonCleared({ learner }: MultiRecords): number {
  return learner.context.cleared + 1;
}

/** The highest slot that is not empty; 0 for none. */
export function lastNonEmpty({ acceptor, learner }: MultiRecords): number {
  const { decided, cleared } = learner.context;
  return Math.max(cleared, lastKey(decided), lastKey(acceptor.context.accepted));
}

/** Whether the server believes it is the leader. Only then does it take client requests. */
export function isMultiLeader({ leader }: MultiServer): boolean {
  return leader.value === 'leading';
}
