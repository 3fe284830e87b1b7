import { isProposing } from '../../../cluster/serverQueries';
import { type PhraseOrString, phrase, toPhrase } from '../../../paxos/phrase';
import { formatServers } from '../../../paxos/ruleText';
import { type ClusterWorld, getServerState } from '../../../protocol-api/world';
import { getProtocolOf } from '../../../protocols/registry';
import { listConnected } from '../../../run/snapshot/connectedServers';
import { getCurrentAcceptors } from '../../../run/snapshot/cutOff';
import { listMissingSlots } from '../../../run/snapshot/missingSlots';
import {
  describeNetworkFault,
  findObstacleClause,
  getCutOffServers,
  hasNoMajority,
  isOrAre,
  isUp,
} from '../../../run/snapshot/obstacles';
import { lookAhead } from '../../../run/snapshot/requestOutlook';
import { type Address, formatAddress } from '../../../sim/address';
import { isLinkCut } from '../../../sim/links';
import type { OutcomeScope } from '../../facts/outcomeScope';
import type { Sentence } from './names';

export function describeNoMajority({ snapshot, hasBug }: OutcomeScope): Sentence {
  const obstacle = findObstacleClause(snapshot);
  if (!obstacle) return null;
  // With a bug, less than a majority may do.
  if (hasBug) return toPhrase(obstacle.text);
  if (!hasNoMajority(snapshot)) return phrase`no request would be answered: ${obstacle.text}`;
  const { acceptors, majority } = getCurrentAcceptors(snapshot);
  const up = acceptors.filter((one) => isUp(snapshot.world, one));
  if (up.length >= majority) return phrase`nothing can be chosen: no server can reach a majority`;
  const group = acceptors.length < snapshot.world.nodes.length ? 'of the acceptors, ' : '';
  const who = up.length > 0 ? `only ${formatServers(up)} ${isOrAre(up.length)}` : 'no server is';
  return phrase`nothing can be chosen: ${group}${who} up`;
}

export function describeReadiness({ snapshot, actions }: OutcomeScope): PhraseOrString {
  const connected = listConnected(snapshot);
  const event = actions.at(-1)?.event;
  const isBack =
    (event?.type === 'restart' || event?.type === 'resume') && connected.includes(event.node);
  if (isBack && listMissingSlots(snapshot, event.node).length === 0)
    return phrase`${formatAddress(event.node)} is back, and has no decision to catch up on`;
  if (connected.length === snapshot.world.nodes.length)
    return phrase`every server can reach a majority`;
  return `${formatServers(connected)} can still reach a majority`;
}

const listIdleClients = ({ clerks, delivery }: ClusterWorld): readonly Address[] =>
  delivery === 'auto'
    ? clerks.filter(({ state }) => state && !state.context.operation).map(({ address }) => address)
    : [];

/** Tries a request at each idle client, without recording it. Null if one would be answered, or if none is idle. */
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
  const disruptor = getCutOffServers(
    snapshot,
    servers.filter((one) => isTrying(world, one)),
  ).find((from) =>
    servers.some((to) => to !== from && isUp(world, to) && !isLinkCut(world.cuts, from, to)),
  );
  const cause = disruptor
    ? `: ${formatAddress(disruptor)} can send its prepares, but cannot hear a majority`
    : '';
  return phrase`no request would be answered${cause}`;
}

/** Whether the server is a candidate for leader or, without leaders, has a proposal open. */
function isTrying(world: ClusterWorld, server: Address): boolean {
  const state = isUp(world, server) ? getServerState(world, server) : null;
  const campaign = state && getProtocolOf(state).getCampaign(state);
  return state !== null && (campaign ? !campaign.leads : isProposing(state));
}
