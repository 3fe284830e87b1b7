import type { ObservedStep } from '../../api/world.ts';

/**
 * Returns the instance that an event is about, or null for events of the environment, a clerk or a
 * replica.
 */
export function getEventInstance({
  event,
  outcome,
}: Pick<ObservedStep, 'event' | 'outcome'>): number | null {
  if (event.type === 'call') return 'seq' in event.request ? event.request.seq : null;
  if (event.type === 'fire') {
    const seq = Number(event.timer.split(' ')[1]);
    return Number.isInteger(seq) ? seq : null;
  }
  const received = outcome.ended?.how === 'received' ? outcome.ended.wire.message : null;
  return received && 'seq' in received ? received.seq : null;
}
