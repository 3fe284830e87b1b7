import { type ClusterWorld, getServerState } from '#protocols/api/world';
import { getProtocol, getProtocolOf } from '#protocols/registry/protocols';
import { isProposing } from '#protocols/registry/serverQueries';
import { phrase } from '#protocols/shared/phrase';
import { capitalize } from '#protocols/shared/protocolLabels';
import { formatServers } from '#protocols/shared/ruleText';
import { type Address, formatAddress } from '#simulator/address';
import { isLinkCut } from '#simulator/links';
import { MAX_SLOT_EVENTS, sliceBetween } from '../../../history/traceQueries.ts';
import { listConnected } from '../../../snapshot/connectedServers.ts';
import { listMissingSlots } from '../../../snapshot/missingSlots.ts';
import {
  describeNetworkFault,
  findObstacleClause,
  getCutOffServers,
  isOrAre,
  isUp,
} from '../../../snapshot/obstacles.ts';
import { getLeaders, lookAhead } from '../../../snapshot/requestOutlook.ts';
import { getServerView } from '../../../snapshot/serverView.ts';
import { cite, citeCopies, type Statement } from '../../facts/evidence.ts';
import type { OutcomeScope } from '../../facts/focus/outcomeScope.ts';
import { listMessagesSentAt } from '../../facts/traceSelections.ts';
import { describeMissingMajority, describeSendOnlyLeader } from '../oneWayCuts.ts';
import { nameSlots, type Sentence } from './names.ts';

export function describeObstacle({ snapshot }: OutcomeScope): Sentence {
  const obstacle = findObstacleClause(snapshot);
  return obstacle && cite(capitalize(obstacle.text), { state: 'obstacle' });
}

export function describeReadiness({ snapshot, actions }: OutcomeScope): Statement {
  const connected = listConnected(snapshot);
  const event = actions.at(-1)?.event;
  const isBack =
    (event?.type === 'restart' || event?.type === 'resume') && connected.includes(event.node);
  if (isBack && listMissingSlots(snapshot, event.node).length === 0)
    return cite(phrase`${formatAddress(event.node)} is back, and has no decision to catch up on`, {
      server: event.node,
      state: 'cells',
    });
  if (connected.length === snapshot.world.nodes.length)
    return cite(phrase`every server can reach a majority`, {});
  const crashed = event?.type === 'crash' ? event.node : null;
  return cite(`${formatServers(connected)} can still reach a majority`, { server: crashed });
}

/**
 * Returns the closing-caption sentence saying that a server that cannot reach a majority has begun
 * a round or an election since the requests ended.
 */
export function describeVainAttempt(scope: OutcomeScope): Sentence {
  const { snapshot, trace, since, eventIndex, requests } = scope;
  const { world } = snapshot;
  const attempts = sliceBetween(
    trace.attempts,
    (one) => one.startedAt,
    since,
    eventIndex,
    MAX_SLOT_EVENTS,
  );
  const latest = attempts.at(-1);
  if (!latest || listConnected(snapshot).length === 0) return null;
  const { server, slot, startedAt } = latest;
  const endedAt = requests[0]?.endedAt ?? since;
  const hasTriedBefore = attempts.some((one) => one.server === server && one.startedAt < endedAt);
  const isInVain = isTrying(world, server) && getCutOffServers(snapshot, [server]).length > 0;
  if (hasTriedBefore || !isInVain) return null;
  const deed =
    slot === null
      ? 'has started an election'
      : phrase`has started a round in ${nameSlots(scope, slot)}`;
  return cite(
    phrase`${formatAddress(server)} ${deed}, but ${describeMissingMajority(snapshot, server)}`,
    {
      server,
      slot,
      citations: citeCopies(listMessagesSentAt(trace, startedAt)),
    },
  );
}

/**
 * Returns the closing-caption sentence that names the candidates whose elections are unfinished
 * when the run becomes idle, for example because their prepares were lost.
 */
export function describeOpenElections({ snapshot, requests }: OutcomeScope): Sentence {
  const { hasLeader, first } = getProtocol(snapshot.protocol);
  if (!hasLeader || requests.some(({ endedAt }) => Number.isFinite(endedAt))) return null;
  const candidates = listConnected(snapshot).filter((server) => {
    const { activity } = getServerView(snapshot, server, first);
    return 'replies' in activity && activity.phase === 1;
  });
  if (candidates.length === 0) return null;
  return cite(
    phrase`${formatServers(candidates)} ${isOrAre(candidates.length)} trying to get elected, but too few promises have arrived`,
    { server: candidates[0] ?? null },
  );
}

const listIdleClients = ({ clerks, delivery }: ClusterWorld): readonly Address[] =>
  delivery === 'auto'
    ? clerks.filter(({ state }) => state && !state.context.operation).map(({ address }) => address)
    : [];

/**
 * Simulates a request from each idle client, and returns a sentence saying that no request would be
 * answered. Returns null if one would be answered, or if no client is idle.
 */
export function describeStall({ run, snapshot, request }: OutcomeScope): Sentence {
  const { world } = snapshot;
  // Crashes alone never stall a majority.
  if (request || !describeNetworkFault(world)) return null;
  const servers = world.nodes.map(({ address }) => address);
  function wouldBeAnswered(node: Address): boolean {
    const call = { op: 'get', key: 'a', value: '', servers } as const;
    const event = { type: 'call', node, request: { type: 'call', call }, at: world.now } as const;
    const asked = run.step(snapshot, event, []).state;
    const id = asked.facts.calls.at(-1)?.id ?? 0;
    return lookAhead(run, asked, { client: node, id }).finishesAt !== null;
  }
  const clients = listIdleClients(world);
  if (clients.length === 0 || clients.some(wouldBeAnswered)) return null;
  const [leader = 0] = getLeaders(world);
  const unheard = leader > 0 && describeSendOnlyLeader(snapshot, leader);
  if (unheard) return cite(unheard, { server: leader });
  const disruptor = getCutOffServers(
    snapshot,
    servers.filter((one) => isTrying(world, one)),
  ).find((from) =>
    servers.some((to) => to !== from && isUp(world, to) && !isLinkCut(world.cuts, from, to)),
  );
  const cause = disruptor
    ? phrase`: ${formatAddress(disruptor)} can send its prepares, but cannot hear a majority`
    : '';
  return cite(phrase`no request would be answered${cause}`, { server: disruptor ?? null });
}

/**
 * Whether the server is a candidate for leader or, in a protocol without leaders, has a proposal in
 * progress.
 */
function isTrying(world: ClusterWorld, server: Address): boolean {
  const state = isUp(world, server) ? getServerState(world, server) : null;
  const campaign = state && getProtocolOf(state).getCampaign(state);
  return state !== null && (campaign ? !campaign.leads : isProposing(state));
}
