import { greatest } from 'd3-array';
import type { ClusterEvent } from '#protocols/api/world';
import { getProtocol } from '#protocols/registry/protocols';
import { hasMessageInFlight } from '../../history/visibleChanges.ts';
import type { Run, Snapshot } from '../../scenario/run.ts';
import { getLeaders } from '../../snapshot/requestOutlook.ts';

/**
 * The maximum number of events to simulate for a run's first election. For comparison, nine PMMC
 * servers need 144.
 */
const MAX_EVENTS = 500;

/**
 * The events from the start of a run until a server leads and the election's messages have arrived.
 * Empty if there is no such point, as when leaders duel or the network loses too much.
 */
export function simulateFirstElection(run: Run): readonly ClusterEvent[] {
  if (!getProtocol(run.initial.protocol).hasLeader) return [];
  const events: ClusterEvent[] = [];
  let snapshot = run.initial;
  while (getLeaders(snapshot.world).length === 0 || hasMessageInFlight(snapshot.world)) {
    const event = getNextEvent(run, snapshot);
    if (!event || events.length === MAX_EVENTS) return [];
    events.push(event);
    snapshot = run.step(snapshot, event).state;
  }
  return events;
}

/**
 * Returns the next event of the first election. All of PMMC's leaders send a prepare at startup,
 * and of those that arrive at the same instant, this delivers the highest ballot first. Otherwise
 * several servers would become leader, and find that out only during the first request.
 */
function getNextEvent(run: Run, snapshot: Snapshot): ClusterEvent | null {
  const event = run.next(snapshot);
  if (event?.type !== 'deliver') return event;
  const due = snapshot.world.wires.filter(({ sentAt, at }) => sentAt === 0 && at === event.at);
  const highest = greatest(due, ({ from }) => from);
  return highest ? { ...event, wire: highest.id } : event;
}
