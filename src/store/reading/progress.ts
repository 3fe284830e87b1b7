import { type Address, nameOf } from '../../base/address';
import { forEachAt } from '../../base/intMap';
import { factsOf, type InstanceFacts } from '../../check/facts';
import { membersAt, quorumAt } from '../../cluster/members';
import { PROTOCOLS } from '../../cluster/protocols';
import { isProposing } from '../../cluster/reading';
import type { ClusterWorld } from '../../cluster/world';
import { type Said, say } from '../../protocol/saying';
import type { Step } from '../../scenarios/format';
import type { Moment } from '../../scenarios/run';
import { isCut } from '../../sim/links';
import { nodeAt } from '../../sim/world';
import { list } from './environmentWords';
import { rolesOf } from './livingRoles';
import { listed, shortValue } from './words';

/** A crash or network fault that keeps the cluster, a proposer or a client from making progress; null if there is none. */
export function obstacleToProgress(moment: Moment): string | null {
  return missingMajority(moment) ?? missingRole(moment) ?? cutOff(moment) ?? strandedClient(moment);
}

/**
 * What a run has decided and what it has left open, for when nothing new happens any more.
 * @param pending the script's calls that were not made
 */
export function describeOutcome(moment: Moment, pending: readonly Step[]): Said {
  const reason = obstacleToProgress(moment) ?? unfinished(moment) ?? notProposed(moment, pending);
  return say`${decidedSoFar(moment)} ${reason ?? 'Nothing is left to do.'}`;
}

const isUp = (world: ClusterWorld, node: Address): boolean => nodeAt(world, node).status === 'up';

const upServers = (world: ClusterWorld) => world.nodes.filter(({ status }) => status === 'up');

const isOrAre = (count: number): string => (count === 1 ? 'is' : 'are');

function canCall(world: ClusterWorld, from: Address, to: Address): boolean {
  if (from === to) return true;
  const { cuts } = world;
  return (
    isUp(world, to) && !nodeAt(world, to).deaf && !isCut(cuts, from, to) && !isCut(cuts, to, from)
  );
}

/** The acceptors of the first slot in which nothing is chosen yet. */
function currentAcceptors({ world, facts, protocol }: Moment) {
  let slot: number = PROTOCOLS[protocol].first;
  while (factsOf(facts, slot).chosen.length > 0) slot++;
  return { acceptors: membersAt(world, slot), majority: quorumAt(world, slot) };
}

function missingMajority(moment: Moment): string | null {
  const { acceptors, majority } = currentAcceptors(moment);
  const up = acceptors.filter((address) => isUp(moment.world, address)).length;
  if (up >= majority) return null;
  const kind = acceptors.length === moment.world.nodes.length ? 'servers' : 'acceptors';
  if (up === 0) return `No majority: all ${kind} are down.`;
  return `No majority: only ${up} of ${acceptors.length} ${kind} ${isOrAre(up)} up.`;
}

function missingRole(moment: Moment): string | null {
  const roles = upServers(moment.world).flatMap(({ address }) => rolesOf(moment, address));
  if (!roles.includes('leader')) return 'Every server that can lead is down.';
  return roles.includes('replica') ? null : 'Every replica is down.';
}

function cutOff(moment: Moment): string | null {
  const { world } = moment;
  const { acceptors, majority } = currentAcceptors(moment);
  const up = upServers(world);
  const isolated = up.filter(
    ({ address }) => acceptors.filter((to) => canCall(world, address, to)).length < majority,
  );
  if (isolated.length === up.length) return 'No server can reach a majority.';
  const proposers = isolated.flatMap(({ address, state }) =>
    state && isProposing(state) ? [address] : [],
  );
  if (proposers.length === 0) return null;
  return `${list(proposers)} ${isOrAre(proposers.length)} cut off from a majority.`;
}

function strandedClient({ world }: Moment): string | null {
  for (const { address, state } of world.clerks) {
    if (!state?.context.operation) continue;
    const { servers } = state.context;
    if (servers.some((server) => canCall(world, address, server))) continue;
    const why = servers.some((server) => isUp(world, server)) ? 'unreachable' : 'down';
    return `${nameOf(address)} only calls ${list(servers)}, which ${isOrAre(servers.length)} ${why}.`;
  }
  return null;
}

function slotsOf({ facts }: Moment): readonly InstanceFacts[] {
  const slots: InstanceFacts[] = [];
  forEachAt(facts.instances, (slot) => slots.push(slot));
  return slots;
}

function decidedSoFar(moment: Moment): Said {
  const decided = slotsOf(moment).filter(({ learned }) => learned.length > 0);
  const [only] = decided;
  if (!only) return say`Nothing is decided.`;
  if (decided.length > 1) {
    const kind = PROTOCOLS[moment.protocol].isPerInstance ? 'instances' : 'slots';
    return say`${decided.length} ${kind} are decided.`;
  }
  // With a bug switched on, servers can decide different values.
  const values = [...new Set(only.learned.map(({ value }) => value))];
  return say`${listed(values.map(quoted))} ${isOrAre(values.length)} decided.`;
}

/** The first proposal that no server has seen through. */
function unfinished(moment: Moment): Said | null {
  const { world } = moment;
  const open = slotsOf(moment).find(
    ({ proposed, learned }) => proposed.length > 0 && learned.length === 0,
  );
  if (!open) return null;
  const [choice] = open.chosen;
  const state = choice
    ? say`A majority accepted ${quoted(choice.value)}, but no server knows that`
    : say`No majority accepted ${open.proposed.map(quoted).join(' or ')}`;
  const proposers = open.begun.map(({ proposer }) => proposer);
  if (proposers.length === 0 || proposers.some((one) => isUp(world, one))) return say`${state}.`;
  const who = proposers.length === 1 ? 'the only proposer' : 'the only proposers';
  return say`${state}: ${list(proposers)}, ${who}, ${isOrAre(proposers.length)} down.`;
}

function notProposed({ world }: Moment, pending: readonly Step[]): string | null {
  for (const { verb, arg } of pending) {
    if (verb === 'propose') return `No leader is elected to propose ${quoted(arg.value)}.`;
    if (verb === 'start' && !upServers(world).some(({ address }) => nameOf(address) === arg.peer))
      return `${arg.peer} is down, so it cannot propose ${quoted(arg.value)}.`;
  }
  const waiting = world.clerks.find(({ state }) => state?.context.operation);
  return waiting ? `${nameOf(waiting.address)} is still waiting for an answer.` : null;
}

const quoted = (value: string): string => `“${shortValue(value)}”`;
