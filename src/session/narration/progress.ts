import { getSlotFacts, type SlotFacts } from '../../check/recordFacts';
import { getAcceptorsAt, getQuorumSizeAt } from '../../cluster/members';
import { isProposing } from '../../cluster/serverQueries';
import { forEachEntry } from '../../lib/intMap';
import { type PhraseOrString, phrase } from '../../paxos/phrase';
import { formatList } from '../../paxos/ruleText';
import { formatShortEntry } from '../../paxos/valueLabels';
import type { ClusterWorld } from '../../protocol-api/world';
import { getProtocol } from '../../protocols/registry';
import type { Step } from '../../scenario/format';
import type { Snapshot } from '../../scenario/run';
import { type Address, formatAddress } from '../../sim/address';
import { isLinkCut } from '../../sim/links';
import { getNode } from '../../sim/world';
import { getServerRoles } from '../queries/serverRoles';
import { formatServerList } from './describeEnvironment';
import { getProtocolLabels } from './protocolLabels';

/** A crash or network fault that keeps the cluster, a proposer or a client from making progress; null if there is none. */
export function describeProgressObstacle(snapshot: Snapshot): string | null {
  return (
    missingMajority(snapshot) ??
    missingRole(snapshot) ??
    cutOff(snapshot) ??
    strandedClient(snapshot)
  );
}

/**
 * Describes the decided and undecided parts of a run that has settled.
 * @param pending the script's calls that were not made
 */
export function describeOutcome(snapshot: Snapshot, pending: readonly Step[]): PhraseOrString {
  const reason =
    describeProgressObstacle(snapshot) ?? unfinished(snapshot) ?? notProposed(snapshot, pending);
  return phrase`${describeDecisions(snapshot)} ${reason ?? 'Nothing is left to do.'}`;
}

const isUp = (world: ClusterWorld, node: Address): boolean => getNode(world, node).status === 'up';

const upServers = (world: ClusterWorld) => world.nodes.filter(({ status }) => status === 'up');

const isOrAre = (count: number): string => (count === 1 ? 'is' : 'are');

function canCall(world: ClusterWorld, from: Address, to: Address): boolean {
  if (from === to) return true;
  const { cuts } = world;
  return (
    isUp(world, to) &&
    !getNode(world, to).deaf &&
    !isLinkCut(cuts, from, to) &&
    !isLinkCut(cuts, to, from)
  );
}

/** The acceptors of the first slot in which nothing is chosen yet. */
function currentAcceptors({ world, facts, protocol }: Snapshot) {
  let slot: number = getProtocol(protocol).first;
  while (getSlotFacts(facts, slot).chosen.length > 0) slot++;
  return { acceptors: getAcceptorsAt(world, slot), majority: getQuorumSizeAt(world, slot) };
}

function missingMajority(snapshot: Snapshot): string | null {
  const { acceptors, majority } = currentAcceptors(snapshot);
  const up = acceptors.filter((address) => isUp(snapshot.world, address)).length;
  if (up >= majority) return null;
  const kind = acceptors.length === snapshot.world.nodes.length ? 'servers' : 'acceptors';
  if (up === 0) return `No majority: all ${kind} are down.`;
  return `No majority: only ${up} of ${acceptors.length} ${kind} ${isOrAre(up)} up.`;
}

function missingRole(snapshot: Snapshot): string | null {
  const roles = upServers(snapshot.world).flatMap(({ address }) =>
    getServerRoles(snapshot, address),
  );
  if (!roles.includes('leader')) return 'Every server that can lead is down.';
  return roles.includes('replica') ? null : 'Every replica is down.';
}

function cutOff(snapshot: Snapshot): string | null {
  const { world } = snapshot;
  const { acceptors, majority } = currentAcceptors(snapshot);
  const up = upServers(world);
  const isolated = up.filter(
    ({ address }) => acceptors.filter((to) => canCall(world, address, to)).length < majority,
  );
  if (isolated.length === up.length) return 'No server can reach a majority.';
  const proposers = isolated.flatMap(({ address, state }) =>
    state && isProposing(state) ? [address] : [],
  );
  if (proposers.length === 0) return null;
  return `${formatServerList(proposers)} ${isOrAre(proposers.length)} cut off from a majority.`;
}

function strandedClient({ world }: Snapshot): string | null {
  for (const { address, state } of world.clerks) {
    if (!state?.context.operation) continue;
    const { servers } = state.context;
    if (servers.some((server) => canCall(world, address, server))) continue;
    const why = servers.some((server) => isUp(world, server)) ? 'unreachable' : 'down';
    return `${formatAddress(address)} only calls ${formatServerList(servers)}, which ${isOrAre(servers.length)} ${why}.`;
  }
  return null;
}

function slotsOf({ facts }: Snapshot): readonly SlotFacts[] {
  const slots: SlotFacts[] = [];
  forEachEntry(facts.instances, (slot) => slots.push(slot));
  return slots;
}

export function describeDecisions(snapshot: Snapshot): PhraseOrString {
  const decided = slotsOf(snapshot).filter(({ learned }) => learned.length > 0);
  const [only] = decided;
  if (!only) return phrase`Nothing is decided.`;
  if (decided.length > 1) {
    const kind = `${getProtocolLabels(snapshot.protocol).position}s`;
    return phrase`${decided.length} ${kind} are decided.`;
  }
  // With a bug switched on, servers can decide different values.
  const values = [...new Set(only.learned.map(({ value }) => value))];
  return phrase`${formatList(values.map(quoted))} ${isOrAre(values.length)} decided.`;
}

/** The first proposal that no server has seen through. */
function unfinished(snapshot: Snapshot): PhraseOrString | null {
  const { world } = snapshot;
  const open = slotsOf(snapshot).find(
    ({ proposed, learned }) => proposed.length > 0 && learned.length === 0,
  );
  if (!open) return null;
  const [choice] = open.chosen;
  const state = choice
    ? phrase`A majority accepted ${quoted(choice.value)}, but no server knows that`
    : phrase`No majority accepted ${open.proposed.map(quoted).join(' or ')}`;
  const proposers = open.begun.map(({ proposer }) => proposer);
  if (proposers.length === 0 || proposers.some((one) => isUp(world, one))) return phrase`${state}.`;
  const who = proposers.length === 1 ? 'the only proposer' : 'the only proposers';
  return phrase`${state}: ${formatServerList(proposers)}, ${who}, ${isOrAre(proposers.length)} down.`;
}

function notProposed({ world }: Snapshot, pending: readonly Step[]): string | null {
  for (const { verb, arg } of pending) {
    if (verb === 'propose') return `No leader is elected to propose ${quoted(arg.value)}.`;
    if (
      verb === 'start' &&
      !upServers(world).some(({ address }) => formatAddress(address) === arg.peer)
    )
      return `${arg.peer} is down, so it cannot propose ${quoted(arg.value)}.`;
  }
  const waiting = world.clerks.find(({ state }) => state?.context.operation);
  return waiting ? `${formatAddress(waiting.address)} is still waiting for a reply.` : null;
}

const quoted = (value: string): string => `“${formatShortEntry(value)}”`;
