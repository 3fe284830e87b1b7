/* The searches that answer "Is it still safe?", in the order in which they run. */

import type { SmallSearch } from '#protocols/api/smallSearch';
import { getProtocol } from '#protocols/registry/protocols';
import { getLastKnownSlot } from '#protocols/registry/serverQueries';
import { SMALL_SEARCHES } from '#protocols/registry/smallSearches';
import { parseScenario } from '../format/decode.ts';
import { scenarioToJson } from '../format/encode.ts';
import type { ClusterSettings } from '../format/index.ts';
import { playUntilHarm, type RunPoint } from './runPoint.ts';
import type { SearchBounds } from './types.ts';

/** One search of the ladder. Its budgets count work, not time, so every machine gives the same answer. */
export interface LadderSearch extends Pick<SmallSearch, 'title' | 'start' | 'walks'> {
  readonly from: RunPoint;
  readonly bounds: SearchBounds;
}

/**
 * The small clusters have the protocol, variants and bugs of `cluster`, but not its size or timing.
 * @param own the user's run, if it is to be searched first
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

/** The budgets for a run of one slot. */
const OWN_BUDGETS = { states: 4000, walks: 20 };

/** A state holds the whole history, so a longer run gets fewer of them. */
function prepareOwnSearch(from: RunPoint): LadderSearch {
  const { world, facts } = from.snapshot;
  const slots = world.nodes.map(({ state }) => (state ? getLastKnownSlot(state) : 0));
  const size = Math.max(1, facts.calls.length, ...slots) * Math.ceil(world.nodes.length / 3);
  return {
    title: 'Your run',
    start: `your run has reached event ${from.path.length}`,
    walks: Math.floor(OWN_BUDGETS.walks / size),
    from,
    // A log that was set up has no message in flight, and an election takes two checks.
    bounds: {
      timeouts: from.run.scenario.prelude ? 2 : 1,
      states: Math.ceil(OWN_BUDGETS.states / size),
    },
  };
}
