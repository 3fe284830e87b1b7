/*
 * Builds the sequence of model-checker searches that runs when the user asks "Is it still safe?".
 */

import type { SmallSearch } from '#protocols/api/smallSearch';
import { getProtocol } from '#protocols/registry/protocols';
import { getLastKnownSlot } from '#protocols/registry/serverQueries';
import { SMALL_SEARCHES } from '#protocols/registry/smallSearches';
import { parseScenario } from '../format/decode.ts';
import { scenarioToJson } from '../format/encode.ts';
import type { ClusterSettings } from '../format/index.ts';
import { playUntilHarm, type RunPoint } from './runPoint.ts';
import type { SearchBounds } from './types.ts';

/**
 * One of the searches that the *Is it still safe?* check runs in sequence. It is limited by numbers
 * of states and random walks rather than by time, so every computer gives the same answer.
 */
export interface LadderSearch extends Pick<SmallSearch, 'title' | 'start' | 'walks'> {
  readonly from: RunPoint;
  readonly bounds: SearchBounds;
}

/**
 * Returns the sequence of searches that answers "Is it still safe?". Most of them use small
 * clusters that have the protocol, variants and bugs of `cluster`, but not its size or timing.
 * @param own the user's own run, if it should be searched first
 */
export function createLadder(
  cluster: ClusterSettings,
  own: RunPoint | null,
): readonly LadderSearch[] {
  const { protocol, broken } = cluster;
  const { serviceBugs } = getProtocol(protocol);
  // Bugs of the key/value service have no effect without clients.
  const needsClients =
    broken.length > 0 && broken.every((id) => serviceBugs.some((bug) => bug.id === id));
  const small = SMALL_SEARCHES[protocol](cluster)
    .filter((search) => !needsClients || search.cluster?.clerks)
    .map((search) => prepareSmallSearch(cluster, search));
  return own ? [prepareOwnSearch(own), ...small] : small;
}

const SMALL_CLUSTER = {
  ...{ peers: 3, clerks: 0, roles: {}, seed: 1, delivery: 'manual', timers: {} },
  // The scripts of the searches deliver no message from a server to itself.
  toSelf: 'call',
  network: { delay: [10, 10], loss: 0, replyLoss: 0, duplicate: 0 },
} as const satisfies Partial<ClusterSettings>;

function prepareSmallSearch(users: ClusterSettings, search: SmallSearch): LadderSearch {
  const { title, start, script, faults, states, walks } = search;
  const cluster = { ...users, ...SMALL_CLUSTER, ...search.cluster };
  const file = { ...scenarioToJson({ title, cluster, script: [], origin: [] }), script };
  const from = playUntilHarm(parseScenario(file));
  return { title, start, walks, from, bounds: { ...faults, states } };
}

/**
 * The numbers of states and random walks allowed for searching the user's own run, if it has one
 * slot and three servers. Larger runs get fewer.
 */
const OWN_BUDGETS = { states: 4000, walks: 20 };

/**
 * Returns the search that starts from the user's own run. A longer run is allowed fewer states,
 * because each state holds the whole history.
 */
function prepareOwnSearch(from: RunPoint): LadderSearch {
  const { world, facts } = from.snapshot;
  const slots = world.nodes.map(({ state }) => (state ? getLastKnownSlot(state) : 0));
  const size = Math.max(1, facts.calls.length, ...slots) * Math.ceil(world.nodes.length / 3);
  return {
    title: 'Your run',
    start: `your run has reached event ${from.path.length}`,
    walks: Math.floor(OWN_BUDGETS.walks / size),
    from,
    // A run that starts from a typed-in log has no message in flight, and starting an election
    // takes two timeouts.
    bounds: {
      timeouts: from.run.scenario.prelude ? 2 : 1,
      states: Math.ceil(OWN_BUDGETS.states / size),
    },
  };
}
