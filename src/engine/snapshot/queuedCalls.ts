/*
 * Queries on the clients' queues. A client makes one call at a time, and queues any further calls
 * that it is given in the meantime.
 */

import { range, sum } from 'd3-array';
import { getAt, keysFrom } from '#lib/intMap';
import type { ClusterWorld } from '#protocols/api/world';
import { encodeOperation, formatOperation } from '#protocols/shared/kv/index';

type Clerk = ClusterWorld['clerks'][number];

export const getQueueLength = ({ state }: Clerk): number => state?.context.queue.size ?? 0;

export const countQueuedCalls = ({ clerks }: ClusterWorld): number => sum(clerks, getQueueLength);

/** The number of Puts and Appends that the clients have yet to send. */
export const countQueuedWrites = ({ clerks }: ClusterWorld): number =>
  sum(clerks, ({ state }) => {
    const queue = state?.context.queue;
    return queue ? sum(keysFrom(queue, 0), (id) => Number(getAt(queue, id)?.op !== 'get')) : 0;
  });

/**
 * Formats the first `maxCount` calls in a client's queue, such as "a=x", in the order in which the
 * client will send them.
 */
export function formatQueuedCalls(clerk: Clerk, maxCount: number): readonly string[] {
  if (!clerk.state) return [];
  const { queue, calls } = clerk.state.context;
  return range(calls + 1, calls + 1 + maxCount).flatMap((id) => {
    const call = getAt(queue, id);
    return call ? formatOperation(encodeOperation({ ...call, clerk: clerk.address, id })) : [];
  });
}
