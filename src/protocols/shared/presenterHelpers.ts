import type { Address } from '#simulator/address';
import type {
  GarbageCollectionView,
  MessageCategory,
  MessageField,
  MessageView,
  ServerProgress,
  ServerRole,
} from './viewModels.ts';

/**
 * Creates the default view of a message, which has no content and is named after its category.
 * Presenters override the fields that apply.
 */
export function createMessageView(category: MessageCategory, attempt = 0): MessageView {
  const isHeartbeat = category === 'heartbeat' || category === 'heartbeat-reply';
  return {
    category,
    name: category.replace('-reply', ' reply'),
    ballot: null,
    slots: null,
    coversAllSlots: false,
    values: [],
    reports: [],
    higherBallot: null,
    routine: isHeartbeat ? 'heartbeat' : attempt > 0 ? 'retry' : null,
    quorumReplyKind: null,
  };
}

/**
 * Returns the field that shows how often a message has been sent. The list is empty for the first
 * attempt.
 */
export const getAttemptField = (attempt: number): readonly MessageField[] =>
  attempt === 0 ? [] : [['sending', String(attempt + 1)]];

export const ALL_SERVER_ROLES: readonly ServerRole[] = ['replica', 'leader', 'acceptor'];

export const NO_PROGRESS_HEARD: GarbageCollectionView = { heardProgress: [], blockers: [] };

/**
 * Returns a server's view of garbage collection: how far each server is, and which servers hold it
 * up. Those are the servers that have not passed `bound`, provided that some other server has.
 * @param slots the slot that each of `servers` has reached, or less than `first` if it has reached
 *   none
 * @param bound the last slot that may be collected. By default, it is the slot that all servers
 *   have reached.
 */
export function describeProgress(
  servers: readonly Address[],
  slots: readonly number[],
  first: number,
  bound = Math.min(...slots),
): GarbageCollectionView {
  const slotAt = (i: number) => slots[i] ?? first - 1;
  const heardProgress = servers.map(
    (server, i): ServerProgress => ({ server, slot: slotAt(i) < first ? null : slotAt(i) }),
  );
  const behind = servers.filter((_, i) => slotAt(i) <= bound);
  return { heardProgress, blockers: behind.length < servers.length ? behind : [] };
}
