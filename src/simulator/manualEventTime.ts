import type { UntimedEvent } from './events.ts';
import type { Micros } from './time.ts';
import { findEnvelope, type World } from './world.ts';

/**
 * Returns the time at which a manually triggered event happens. This is the current time, unless
 * `world.keepsTime` is set, in which case a delivery or timer waits until it is due.
 */
export function getManualEventTime<S, M, K, C>(
  world: World<S, M, K>,
  event: UntimedEvent<C>,
): Micros {
  return Math.max(world.now, world.keepsTime ? dueTime(world, event) : 0);
}

function dueTime<S, M, K, C>(world: World<S, M, K>, event: UntimedEvent<C>): Micros {
  if (event.type === 'deliver') return findEnvelope(world, event.wire)?.at ?? 0;
  if (event.type !== 'fire') return 0;
  const { node, timer } = event;
  return world.timers.find((one) => one.node === node && one.name === timer)?.at ?? 0;
}
