import type { ClusterEvent, ClusterOutcome, ServerData } from '#protocols/api/world';
import { getMessageSlots, isPaxosMessage } from '#protocols/registry/messages';
import {
  getFirstRetainedSlot,
  getLastDecidedSlot,
  getServerDataAt,
  getSlotState,
} from '#protocols/registry/serverQueries';
import { hasTrait } from '#simulator/eventTraits';
import { findEnvelope } from '#simulator/world';
import type { Branch, BranchStep } from '../../history/branch.ts';
import { getStep, isCrashed } from '../../history/visibleChanges.ts';
import type { Snapshot } from '../../scenario/run.ts';
import { isRoutineHeartbeat } from '../../snapshot/heartbeats.ts';
import { isHeartbeat } from '../../snapshot/messageTitles.ts';

/**
 * Whether stepping through an exercise should pause at this event, because it has a visible effect.
 * Retries that reach no server repeat forever, so only the first of such a series counts.
 */
export function isExerciseMove(branch: Branch, eventIndex: number): boolean {
  const step = getStep(branch, eventIndex);
  if (!step || !hasEffect(step)) return false;
  if (!reachesNobody(step)) return true;
  let previous = getStep(branch, eventIndex - 1);
  while (previous && !hasEffect(previous) && isAutomatic(previous.event))
    previous = getStep(branch, previous.eventIndex - 1);
  return !previous || !reachesNobody(previous);
}

const isAutomatic = (event: ClusterEvent): boolean =>
  hasTrait(event, 'scheduled') || event.type === 'wait';

const hasEffect = ({ event, outcome, before, after }: BranchStep): boolean =>
  !isLeftover(event, before, after) && isVisibleEvent(event, outcome);

function reachesNobody({ event, outcome, after }: BranchStep): boolean {
  if (event.type !== 'fire') return false;
  return outcome.posted.every(
    ({ wire, fate }) =>
      (fate !== 'underWay' && fate !== 'lost') ||
      isHeartbeat(wire.message) ||
      isCrashed(after.world, wire.to),
  );
}

/**
 * Whether the event delivers a late message between two servers that have both decided its slot,
 * and changes nothing. Lessons leave many such messages in flight without drawing them.
 */
export function isLeftover(event: ClusterEvent, before: Snapshot, after: Snapshot): boolean {
  const envelope = event.type === 'deliver' ? findEnvelope(before.world, event.wire) : undefined;
  if (!envelope || !isPaxosMessage(envelope.message)) return false;
  if (after.violations.length > before.violations.length) return false;
  const { from, to, message } = envelope;
  const [sender, receiver] = [from, to].map((server) => getServerDataAt(before.world, server));
  const received = getServerDataAt(after.world, to);
  const slots = getMessageSlots(message);
  if (!sender || !receiver || !received || !slots || slots[0] !== slots.at(-1)) return false;
  const hasDecided = (server: ServerData): boolean =>
    slots[0] < getFirstRetainedSlot(server) ||
    (getSlotState(server, slots[0])?.decided ?? null) !== null;
  return (
    hasDecided(sender) &&
    hasDecided(receiver) &&
    getFirstRetainedSlot(received) === getFirstRetainedSlot(receiver) &&
    getLastDecidedSlot(received) === getLastDecidedSlot(receiver)
  );
}

/**
 * Whether an event has an effect that the user can see. A timer or a ping counts only if it makes
 * its server send something other than a heartbeat.
 */
function isVisibleEvent(event: ClusterEvent, outcome: ClusterOutcome): boolean {
  if (event.type === 'call') return true;
  if (outcome.explanations.length === 0 || isRoutineHeartbeat(event, outcome)) return false;
  const kind = outcome.ended?.wire.message.kind;
  const isPeriodic = event.type === 'fire' || kind === 'ping' || kind === 'pong';
  return !isPeriodic || outcome.posted.some(({ wire: envelope }) => !isHeartbeat(envelope.message));
}
