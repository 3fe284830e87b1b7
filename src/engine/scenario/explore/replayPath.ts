import { isJsonEqual } from '#lib/json';
import type { ClusterCall, ClusterEvent, ClusterMessage, ClusterWorld } from '#protocols/api/world';
import type { UntimedEvent } from '#simulator/events';
import { getManualEventTime } from '#simulator/manualEventTime';
import type { SystemAction } from '../../safety/explorer/actorSystem.ts';
import type { Run, Snapshot } from '../run.ts';
import { toNodeAction } from './clusterSystem.ts';
import type { NodeSimulator } from './nodeSimulator.ts';

export interface ReplayedPath {
  readonly events: readonly ClusterEvent[];
  readonly snapshot: Snapshot;
}

/**
 * Replays a search path on the real kernel. Random loss and duplication are switched off first,
 * because the path decides those.
 * @throws ImpossibleEvent or Error if the path cannot be played, which means the explorer and the
 * kernel disagree
 */
export function replayPath(
  run: Pick<Run, 'step'>,
  from: Snapshot,
  path: readonly SystemAction<ClusterMessage>[],
  simulator: Pick<NodeSimulator, 'addressOf'>,
): ReplayedPath {
  const events: ClusterEvent[] = [];
  let snapshot = from;
  const apply = (untimedEvent: UntimedEvent<ClusterCall>) => {
    const event = { ...untimedEvent, at: getManualEventTime(snapshot.world, untimedEvent) };
    snapshot = run.step(snapshot, event).state;
    events.push(event);
  };
  const disableFaults = disableNetworkFaults(from.world);
  if (disableFaults) apply(disableFaults);
  for (const action of path) apply(toUntimedEvent(action, snapshot.world, simulator.addressOf));
  return { events, snapshot };
}

function disableNetworkFaults({
  weather: networkConditions,
}: ClusterWorld): UntimedEvent<ClusterCall> | null {
  const { loss, replyLoss, duplicate } = networkConditions;
  if (loss === 0 && replyLoss === 0 && duplicate === 0) return null;
  return {
    type: 'weather',
    weather: { ...networkConditions, loss: 0, replyLoss: 0, duplicate: 0 },
  };
}

const EVENT_TYPE_BY_ACTION = { deliver: 'deliver', lose: 'drop', duplicate: 'duplicate' } as const;

function toUntimedEvent(
  action: SystemAction<ClusterMessage>,
  { wires: envelopes, held }: ClusterWorld,
  addressOf: NodeSimulator['addressOf'],
): UntimedEvent<ClusterCall> {
  if (action.type === 'move')
    return { ...toNodeAction(action.move), node: addressOf(action.place) };
  const [from, to] = [addressOf(action.from), addressOf(action.to)];
  const envelope = [...envelopes, ...held].find((one) => {
    return one.from === from && one.to === to && isJsonEqual(one.message, action.message);
  });
  if (!envelope) throw new Error(`no ${action.message.kind} from ${from} to ${to} is in flight`);
  return { type: EVENT_TYPE_BY_ACTION[action.type], wire: envelope.id };
}
