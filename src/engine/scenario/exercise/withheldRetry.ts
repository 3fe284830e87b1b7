import { isJsonEqual } from '#lib/json';
import { isClerk } from '#protocols/api/clerkCalls';
import type { Address } from '#simulator/address';
import { getManualEventTime } from '#simulator/manualEventTime';
import { findEnvelope, getNode } from '#simulator/world';
import type { Snapshot } from '../run.ts';
import type { Exercise } from './exercise.ts';
import { getOfferedTimers } from './offeredTimers.ts';

/**
 * How many times a timer is fired to see whether it causes a resend. A leader or follower lets one
 * or two timeouts pass before it resends anything.
 */
const MAX_FIRINGS = 3;

/**
 * Whether the event between two snapshots used up a message without effect, and the message's
 * sender or receiver would retry on a timeout that the exercise does not let the student fire.
 */
export function isRetryWithheld(
  { run, challenge }: Exercise,
  before: Snapshot,
  after: Snapshot,
): boolean {
  const { world } = after;
  const wasted = before.world.wires.find(({ id }) => !findEnvelope(world, id));
  const hadEffect =
    world.wires.length >= before.world.wires.length ||
    !isJsonEqual(before.world.nodes, world.nodes);
  if (!wasted || hadEffect) return false;
  const ends = [wasted.from, wasted.to];
  if (ends.some((end) => getNode(world, end).status !== 'up')) return false;

  function retries(node: Address, timer: string): boolean {
    const action = { type: 'fire', node, timer } as const;
    let snapshot = after;
    for (let i = 0; i < MAX_FIRINGS; i++) {
      if (!snapshot.world.timers.some((one) => one.node === node && one.name === timer)) break;
      const at = getManualEventTime(snapshot.world, action);
      const { state, record } = run.step(snapshot, { ...action, at }, []);
      // A client tries the next server.
      if (record.posted.some(({ wire }) => isClerk(node) || ends.includes(wire.to))) return true;
      snapshot = state;
    }
    return false;
  }

  const offered = getOfferedTimers(challenge, after);
  return world.timers.some(
    ({ node, name }) =>
      ends.includes(node) &&
      !offered.some((one) => one.node === node && one.name === name) &&
      retries(node, name),
  );
}
