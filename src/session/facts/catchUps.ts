/* Who has come back from a fault, which slots it lacks, since when and until when. */

import { isMessageAboutSlot } from '../../cluster/messages';
import type { Address } from '../../sim/address';
import { getMessageFateAt, type TracedMessage } from '../history/runTrace';
import type {
  ClusterStanding,
  DecisionEvent,
  ServerReturn,
  ServerStanding,
} from '../history/slotTrace';
import { countSlotEvents } from '../history/slotTrace';
import { listConnectedReplicas } from '../snapshot/connectedServers';
import { findLostSlot } from '../snapshot/missingSlots';
import { getStanding } from './busyRunQueries';
import type { RunSource } from './recentEvents';

type Position = Omit<RunSource, 'records'>;

/** The return of a server that has missed at least one slot, and what has come of it. */
export interface CatchUp extends ServerReturn {
  /** Its decisions in those slots so far. */
  readonly decisions: readonly DecisionEvent[];
  /** The event at which it had them all; null while it lacks any. */
  readonly until: number | null;
  /** A slot that it can no longer learn, because the others have forgotten it. */
  readonly lostSlot: number | null;
}

const MAX_SHORT_CATCH_UP = 3;
/** Bounds the search for a message that a server has missed. */
const MAX_EARLIER_MESSAGES = 300;

/** A long catch-up is one column, one stop and one caption. */
export const isLongCatchUp = (slotCount: number): boolean => slotCount > MAX_SHORT_CATCH_UP;

/** How many of the decided slots a server lacks, holes included. */
export const countMissingSlots = (
  { servers, decidedCount }: ClusterStanding,
  server: Address,
): number => decidedCount - (servers[server - 1] as ServerStanding).decidedCount;

export const findReturn = (
  { returns }: ClusterStanding,
  server: Address,
): ServerReturn | undefined => returns.find((one) => one.server === server);

/**
 * Whether the server was away when the slot was decided, or an earlier message about it did not reach it.
 * Otherwise it has learned the decision as usual, however much has happened meanwhile.
 */
export function wasMissed(
  { trace }: Pick<RunSource, 'trace'>,
  { after, server, slot, eventIndex, causeId }: DecisionEvent,
): boolean {
  if (findReturn(after, server)?.missed.includes(slot)) return true;
  const cause = trace.messages[(causeId ?? 0) - 1];
  if (!cause) return false;
  const wasHeld = (cause.endedAt ?? 0) > cause.dueAt;
  const earlier = trace.messages.slice(Math.max(0, cause.id - MAX_EARLIER_MESSAGES), cause.id);
  const hasNotArrived = (one: TracedMessage): boolean =>
    one.to === server &&
    getMessageFateAt(one, eventIndex) !== 'received' &&
    isMessageAboutSlot(one.message, slot);
  return wasHeld || earlier.some(hasNotArrived);
}

/** The pace and the caption ask on every frame, and a snapshot determines the answer. */
const CATCH_UPS = new WeakMap<Position['snapshot'], readonly CatchUp[]>();

/** The latest catch-up of each replica that can reach a majority, whether it is over or not. */
export function listCatchUps(position: Position): readonly CatchUp[] {
  const { snapshot } = position;
  const catchUps =
    CATCH_UPS.get(snapshot) ??
    listConnectedReplicas(snapshot).flatMap((server) => findCatchUp(position, server) ?? []);
  CATCH_UPS.set(snapshot, catchUps);
  return catchUps;
}

export const isInProgress = ({ until, lostSlot }: CatchUp): boolean =>
  until === null && lostSlot === null;

export const awaitsLongCatchUp = (position: Position): boolean =>
  listCatchUps(position).some((one) => isInProgress(one) && isLongCatchUp(one.missed.length));

function findCatchUp(position: Position, server: Address): CatchUp | null {
  const { eventIndex, snapshot } = position;
  const latest = findReturn(getStanding(position, eventIndex), server);
  if (!latest || latest.missed.length === 0) return null;
  const { since, missed } = latest;
  const decisions = findDecisions(position, latest);
  const until = decisions.length === missed.length ? (decisions.at(-1)?.eventIndex ?? null) : null;
  return { server, since, missed, decisions, until, lostSlot: findLostSlot(snapshot, server) };
}

/** The search ends with the last of them, so its work does not grow with the run that follows. */
function findDecisions(
  { trace: { slotEvents }, eventIndex }: Position,
  { server, since, missed }: ServerReturn,
): readonly DecisionEvent[] {
  const lacking = new Set(missed);
  const decisions: DecisionEvent[] = [];
  const end = countSlotEvents(slotEvents, eventIndex);
  for (let index = countSlotEvents(slotEvents, since); index < end && lacking.size > 0; index++) {
    const event = slotEvents[index];
    if (event?.kind !== 'decision' || event.server !== server) continue;
    if (lacking.delete(event.slot)) decisions.push(event);
  }
  return decisions;
}
