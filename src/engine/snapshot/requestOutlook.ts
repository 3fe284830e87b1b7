import type { ClusterEvent, ClusterWorld } from '#protocols/api/world';
import { hasRetired } from '#protocols/registry/members';
import { isLeading, isProposingInSlot } from '#protocols/registry/serverQueries';
import { isSameBallot } from '#protocols/shared/ballot';
import { decodeOperation } from '#protocols/shared/kv/index';
import { NO_OP, type Value } from '#protocols/shared/value';
import type { Address } from '#simulator/address';
import { getDelayRange } from '#simulator/network';
import { type Micros, msToMicros } from '#simulator/time';
import { getSlotFacts } from '../safety/recordFacts.ts';
import type { Run, Snapshot } from '../scenario/run.ts';
import { getHighestSlot } from './logCells.ts';
import { findClusterObstacle } from './obstacles.ts';
import type { Remedy } from './remedies.ts';

/** A client's call without a reply, or a slot that is proposed in but decided nowhere. */
export type WaitingRequest =
  { readonly client: Address; readonly id: number } | { readonly slot: number };

/** What becomes of a request if the user does nothing more. */
export interface RequestOutlook {
  /** Null if it still waits at the end of the look-ahead. */
  readonly finishesAt: Micros | null;
  /** The servers that lead at some time in the second half of the look-ahead. */
  readonly leaders: readonly Address[];
  /** The servers that campaign with a new ballot in that time. */
  readonly candidates: readonly Address[];
}

/** Time for a client to try nine servers, and for several elections. */
const LOOK_AHEAD_MS = 4000;
/** The same on a slow network, in message delays. */
const LOOK_AHEAD_DELAYS = 40;
/** The same with slow timers, in periods of the slowest. */
const LOOK_AHEAD_TIMEOUTS = 5;
/** Keeps a large cluster from holding up a frame. */
const MAX_EVENTS = 3000;
/** Without a majority, only what is chosen already can still be answered. */
const MAX_EVENTS_WITHOUT_MAJORITY = 400;
const MAX_SLOTS_BACK = 50;

/** The call that has waited longest or, without one, the newest open proposal. */
export function findWaitingRequest(snapshot: Snapshot): WaitingRequest | null {
  const call = snapshot.facts.calls.find(({ returnedAt }) => returnedAt === null);
  return call ? { client: call.clerk, id: call.id } : findOpenProposal(snapshot);
}

function findOpenProposal(snapshot: Snapshot): WaitingRequest | null {
  const { world, facts } = snapshot;
  const highest = getHighestSlot(snapshot);
  for (let slot = highest; slot >= 0 && slot > highest - MAX_SLOTS_BACK; slot--)
    if (
      isWaiting(snapshot, { slot }) &&
      getSlotFacts(facts, slot).proposed.some(isUsersValue) &&
      getProposers(world, slot).length > 0
    )
      return { slot };
  return null;
}

/** A server can go on proposing for a client that already has its answer. */
const isUsersValue = (value: Value): boolean => value !== NO_OP && !decodeOperation(value);

export const getProposers = ({ nodes }: ClusterWorld, slot: number): readonly Address[] =>
  nodes.flatMap(({ address, state }) => (state && isProposingInSlot(state, slot) ? address : []));

/** The running servers that have won an election, apart from those that a reconfiguration has retired. */
export const getLeaders = (world: ClusterWorld): readonly Address[] =>
  world.nodes.flatMap(({ address, state, status }) =>
    state && status === 'up' && isLeading(state) && !hasRetired(world, address) ? address : [],
  );

function isWaiting({ world, facts }: Snapshot, request: WaitingRequest): boolean {
  if ('slot' in request) return getSlotFacts(facts, request.slot).learned.length === 0;
  const client = world.clerks.find(({ address }) => address === request.client);
  return client?.state?.context.operation?.id === request.id;
}

/** Simulates the run without its script and without recording it, after the given events. */
export function lookAhead(
  run: Run,
  from: Snapshot,
  request: WaitingRequest,
  events: Remedy['events'] = [],
): RequestOutlook {
  const { now, weather, nodes, timers, timerMs } = from.world;
  const [, delay] = getDelayRange(weather, nodes);
  const timeouts = Object.values(timerMs).map((ms) => LOOK_AHEAD_TIMEOUTS * ms);
  // A timer that has backed off, such as a replica's poll, can be many seconds away.
  const longestWait = Math.max(0, ...timers.map(({ at }) => at - now));
  const span =
    longestWait + msToMicros(Math.max(LOOK_AHEAD_MS, LOOK_AHEAD_DELAYS * delay, ...timeouts));
  const leaders = new Set<Address>();
  let snapshot = from;
  let halfway: Snapshot | undefined;
  // Passing a step its violations skips the safety checks.
  for (const event of events)
    snapshot = run.step(snapshot, { ...event, at: now } as ClusterEvent, []).state;
  const maxEvents = findClusterObstacle(snapshot) ? MAX_EVENTS_WITHOUT_MAJORITY : MAX_EVENTS;
  for (let count = 0; count < maxEvents; count++) {
    const event = run.nextUnscripted(snapshot);
    if (!event || event.at > now + span) break;
    snapshot = run.step(snapshot, event, []).state;
    if (!isWaiting(snapshot, request)) return { finishesAt: event.at, leaders: [], candidates: [] };
    if (count <= maxEvents / 2 && event.at <= now + span / 2) continue;
    halfway ??= snapshot;
    for (const leader of getLeaders(snapshot.world)) leaders.add(leader);
  }
  const candidates = snapshot.facts.campaigns.flatMap(({ ballot }, i) =>
    isSameBallot(ballot, (halfway ?? snapshot).facts.campaigns[i]?.ballot ?? null) || !ballot
      ? []
      : i + 1,
  );
  return { finishesAt: null, leaders: [...leaders].sort(), candidates };
}
