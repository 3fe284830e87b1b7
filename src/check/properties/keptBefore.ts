import type { Address } from '../../base/address';
import { remainsAt } from '../../cluster/reading';
import type { Observed, Remains } from '../../cluster/world';

/** What a server held before a step, in memory or on disk. A disk that the step's restart discards does not count. */
export function keptBefore({ before, event }: Observed, server: Address): Remains | null {
  return event.type === 'restart' && event.storage === 'lost' ? null : remainsAt(before, server);
}
