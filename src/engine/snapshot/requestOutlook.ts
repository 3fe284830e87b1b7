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

/**
 * A request that has not finished: a client's call without a reply, or a slot that has a proposal
 * but is not decided at any server.
 */
export type WaitingRequest =
  { readonly client: Address; readonly id: number } | { readonly slot: number };

/**
 * A prediction of what happens to an unfinished request if the user does nothing more. It is made
 * by simulating the run ahead.
 */
export interface RequestOutlook {
  /**
   * The virtual time at which the request finishes, or null if it is still unfinished when the
   * simulation ahead ends.
   */
  readonly finishesAt: Micros | null;
  /**
   * The servers that lead at some point in the second half of the simulated period. It is empty if
   * the request finishes.
   */
  readonly leaders: readonly Address[];
  /**
   * The servers that start an election with a new ballot in the second half of the simulated
   * period.
   */
  readonly candidates: readonly Address[];
}

/**
 * The minimum virtual time that is simulated to predict whether a request finishes, in
 * milliseconds. It is enough for a client to try nine servers, and for several elections.
 */
const LOOK_AHEAD_MS = 4000;
/**
 * The minimum period that is simulated to predict whether a request finishes, as a multiple of the
 * longest message delay. It matters on a slow network.
 */
const LOOK_AHEAD_DELAYS = 40;
/**
 * The minimum period that is simulated to predict whether a request finishes, as a multiple of the
 * longest timeout. It matters when timeouts are long.
 */
const LOOK_AHEAD_TIMEOUTS = 5;
/**
 * The maximum number of events that are simulated to predict whether a request finishes. It keeps
 * the prediction for a large cluster from delaying a frame.
 */
const MAX_EVENTS = 3000;
/**
 * The maximum number of events that are simulated to predict whether a request finishes while
 * nothing can be chosen, as when there is no majority. It is smaller than `MAX_EVENTS`, because
 * only requests that are already chosen can still be answered then.
 */
const MAX_EVENTS_WITHOUT_MAJORITY = 400;
const MAX_SLOTS_BACK = 50;

/**
 * Returns the unanswered client call that has waited longest. If there is none, it returns the
 * highest undecided slot in which a user's value is being proposed, or null.
 */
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

/**
 * Whether a value was proposed directly by the user or a script, rather than being a no-op or a
 * client's operation. Operations are excluded because a server can keep proposing one after its
 * client already has the answer.
 */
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

/**
 * Predicts whether a request finishes, by simulating the run from the snapshot `from`. The script
 * is not played, and nothing is recorded.
 * @param events actions to apply first, to test whether a fix would help
 */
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
