import type { Address } from '#simulator/address';
import type {
  GarbageCollectionView,
  MessageCategory,
  MessageField,
  MessageView,
  ServerProgress,
  ServerRole,
} from './viewModels.ts';

/** A message that carries nothing and is named after its category. Presenters override the rest. */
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

/** Omitted for the first attempt. */
export const getAttemptField = (attempt: number): readonly MessageField[] =>
  attempt === 0 ? [] : [['sending', String(attempt + 1)]];

export const ALL_SERVER_ROLES: readonly ServerRole[] = ['replica', 'leader', 'acceptor'];

export const NO_PROGRESS_HEARD: GarbageCollectionView = { heardProgress: [], blockers: [] };

/**
 * Servers that have not passed `bound` hold up garbage collection once another one has.
 * @param slots how far each of `servers` is; less than `first` for nowhere
 * @param bound the last slot that may be collected; by default, the one that all have reached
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
