import { sort } from 'd3-array';
import { isClerk } from '#protocols/api/clerkCalls';
import type { ClusterMessage, ClusterWorld } from '#protocols/api/world';
import { isRoutineMessage } from '#protocols/registry/presenters';
import type { Envelope, PendingTimer } from '#simulator/world';
import { isUp } from './obstacles.ts';

export interface MessageInFlight extends Envelope<ClusterMessage> {
  readonly isHeld: boolean;
  /**
   * Whether the message is of little interest, because it is routine (such as a heartbeat) or its
   * receiver is not running.
   */
  readonly isMinor: boolean;
}

/**
 * Returns the messages that are in flight or held, in order of arrival. Held messages come after
 * those in flight, and routine or undeliverable messages come last.
 */
export function listMessagesInFlight(world: ClusterWorld): readonly MessageInFlight[] {
  const messages = [...world.wires, ...world.held].map((envelope) => {
    const { message, from, to } = envelope;
    // A client's retry may be the only request that reaches a leader.
    const isRoutine = isRoutineMessage(message) && !isClerk(from);
    return {
      ...envelope,
      isHeld: world.held.includes(envelope),
      isMinor: isRoutine || !isUp(world, to),
    };
  });
  return sort(messages, ({ isMinor }) => isMinor);
}

/**
 * Returns the timer that will fire next. Timers of a suspended server are skipped, because they
 * wait until it is resumed.
 */
export const findNextTimer = (world: ClusterWorld): PendingTimer | undefined =>
  world.timers.find(({ node }) => isUp(world, node));

const TIMER_LABELS: Readonly<Record<string, string>> = {
  clerkRetry: 'retry',
  heartbeatCheck: 'leader check',
  grant: 'lease expiry',
};

/** Returns the display name of a timer, such as "poll timer" or "retry timer for instance 3". */
export function formatTimer(name: string): string {
  const [kind = '', instance] = name.split(' ');
  return `${TIMER_LABELS[kind] ?? kind} timer${instance ? ` for instance ${instance}` : ''}`;
}
