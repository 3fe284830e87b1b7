import type { Address } from '#simulator/address';
import { getServerDataAt } from '../serverData.ts';
import type { ObservedStep, ServerData } from '../world.ts';

/**
 * A server's data before a step, in memory or on disk. A disk that the step's restart discards does
 * not count.
 */
export function getServerDataBefore(
  { before, event }: ObservedStep,
  server: Address,
): ServerData | null {
  return event.type === 'restart' && event.storage === 'lost'
    ? null
    : getServerDataAt(before, server);
}
