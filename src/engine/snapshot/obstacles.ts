import type { ClusterWorld } from '#protocols/api/world';
import { isProposing } from '#protocols/registry/serverQueries';
import { capitalize } from '#protocols/shared/protocolLabels';
import { formatServers } from '#protocols/shared/ruleText';
import type { ServerRole, ServerStatus } from '#protocols/shared/viewModels';
import { type Address, formatAddress } from '#simulator/address';
import { ALL_IMPAIRMENTS, type Impairment, listImpairedServers } from '#simulator/impairments';
import { isLinkCut } from '#simulator/links';
import { findBlockage } from '#simulator/network';
import { getNode } from '#simulator/world';
import type { Snapshot } from '../scenario/run.ts';
import { getCurrentAcceptors, getCurrentConfiguration, isCutOff } from './cutOff.ts';
import { getPartitionGroups } from './partitionGroups.ts';
import { createRestartRemedy, HEAL_REMEDY, type Remedy } from './remedies.ts';
import { getServerRoles } from './serverRoles.ts';

/**
 * A current condition that blocks progress, such as a missing majority, with the text that
 * describes it and a one-click fix.
 */
export interface Obstacle {
  readonly text: string;
  /**
   * Set if the user caused the wait on purpose, by holding messages. The obstacle is then shown as
   * a reminder rather than as the main message.
   */
  readonly isReminder?: boolean;
  /**
   * Whether the obstacle keeps any further value from being chosen, at any server. The caption that
   * reports the run's outcome then begins with the same sentence.
   */
  readonly stopsCluster?: boolean;
  /** The one-click fix for the obstacle, or null if no single action removes it. */
  readonly remedy: Remedy | null;
  /**
   * A different retry policy that would remove the obstacle. It is offered for a new run, because
   * that setting cannot change within a run.
   */
  readonly otherPolicy?: 'backoff';
  /**
   * A second one-click fix, which sends the waiting client to other servers. It is offered if the
   * client calls only some servers and the others would answer.
   */
  readonly redirect?: Remedy;
}

/**
 * Returns a sentence about the crash or network fault that keeps the cluster, a proposer or a
 * client from making progress. Returns null if there is none.
 */
export function describeProgressObstacle(snapshot: Snapshot): string | null {
  const { nodes, clerks } = snapshot.world;
  const proposers = nodes.filter(({ state }) => state && isProposing(state)).map(getAddress);
  const obstacle =
    findClusterObstacle(snapshot) ??
    findCutOff(snapshot, proposers) ??
    clerks.map(({ address }) => findStrandedClient(snapshot, address)).find(Boolean);
  return obstacle?.text ?? null;
}

/**
 * Returns the fault that keeps any further value from being chosen at any server, such as a missing
 * majority. Its text is a full sentence. Returns null if there is none.
 */
export function findClusterObstacle(snapshot: Snapshot): Obstacle | null {
  const obstacle = findObstacleClause(snapshot);
  return (
    obstacle && {
      remedy: obstacle.remedy,
      text: `${capitalize(obstacle.text)}.`,
      stopsCluster: true,
    }
  );
}

/**
 * Returns the fault that keeps any further value from being chosen, or null. Unlike in
 * `findClusterObstacle`, its text is a clause that can be used inside a longer caption.
 */
export function findObstacleClause(snapshot: Snapshot): Obstacle | null {
  return (
    findMissingMajority(snapshot) ??
    findOutage(snapshot, listPossibleLeaders(snapshot), 'every server that can lead') ??
    findOutage(snapshot, listHolders(snapshot, 'replica'), 'every replica') ??
    findSplitNetwork(snapshot)
  );
}

/**
 * Whether no majority is available, because too many servers are down or cut off from each other.
 */
export const hasNoMajority = (snapshot: Snapshot): boolean =>
  (findMissingMajority(snapshot) ?? findSplitNetwork(snapshot)) !== null;

const getAddress = ({ address }: { readonly address: Address }): Address => address;

export const isUp = (world: ClusterWorld, node: Address): boolean =>
  getNode(world, node).status === 'up';

export const isOrAre = (count: number): string => (count === 1 ? 'is' : 'are');

/** Whether a request from `from` would reach `to`, and its reply would get back. */
export function canCall(world: ClusterWorld, from: Address, to: Address): boolean {
  if (from === to) return true;
  return (
    isUp(world, to) && !findBlockage(world, from, to, false) && !findBlockage(world, to, from, true)
  );
}

/**
 * Returns "down", "suspended" or "down or suspended", to describe servers that are not running.
 * @param servers the servers to describe, none of which is up
 */
function nameOutage(world: ClusterWorld, servers: readonly Address[]): string {
  const words = servers.map((one) =>
    getNode(world, one).status === 'paused' ? 'suspended' : 'down',
  );
  return [...new Set(words)].sort().join(' or ');
}

const nameAcceptors = ({ nodes }: ClusterWorld, acceptors: readonly Address[]): string =>
  acceptors.length === nodes.length ? 'servers' : 'acceptors';

function findMissingMajority(snapshot: Snapshot): Obstacle | null {
  const { world } = snapshot;
  const { acceptors, majority } = getCurrentAcceptors(snapshot);
  const up = acceptors.filter((address) => isUp(world, address)).length;
  if (up >= majority) return null;
  const kind = nameAcceptors(world, acceptors);
  const count =
    up === 0
      ? `all ${kind} are ${nameOutage(world, acceptors)}`
      : `only ${up} of ${acceptors.length} ${kind} ${isOrAre(up)} up, and ${majority} are needed`;
  return {
    text: `no majority: ${count}`,
    remedy: createRestartRemedy(world, acceptors),
  };
}

const listHolders = (snapshot: Snapshot, role: ServerRole): readonly Address[] =>
  snapshot.world.nodes
    .map(getAddress)
    .filter((server) => getServerRoles(snapshot, server).includes(role));

/**
 * Returns the servers that may lead the next slot. The current configuration is used if there is
 * one, because a spare server gets its leader role only when it is first asked to lead.
 */
const listPossibleLeaders = (snapshot: Snapshot): readonly Address[] =>
  getCurrentConfiguration(snapshot)?.leaders ?? listHolders(snapshot, 'leader');

/**
 * Returns an obstacle if none of the servers that have some role is up, and otherwise null.
 * @param holders the servers that have the role
 * @param subject the phrase that names them in the text, such as "every replica"
 */
function findOutage(
  { world }: Snapshot,
  holders: readonly Address[],
  subject: string,
): Obstacle | null {
  if (holders.some((server) => isUp(world, server))) return null;
  const text = `${subject} is ${nameOutage(world, holders)}`;
  return { text, remedy: createRestartRemedy(world, holders) };
}

/** Returns those of the given servers that are up but cannot reach a majority. */
export function getCutOffServers(
  snapshot: Snapshot,
  servers: readonly Address[],
): readonly Address[] {
  const { world } = snapshot;
  return servers.filter(
    (from) => isUp(world, from) && isCutOff(snapshot, (to) => canCall(world, from, to)),
  );
}

function findSplitNetwork(snapshot: Snapshot): Obstacle | null {
  const { world } = snapshot;
  const up = world.nodes.map(getAddress).filter((server) => isUp(world, server));
  if (getCutOffServers(snapshot, up).length < up.length) return null;
  return { text: describeSplit(snapshot), remedy: HEAL_REMEDY };
}

function describeSplit(snapshot: Snapshot): string {
  const { world } = snapshot;
  const { acceptors, majority } = getCurrentAcceptors(snapshot);
  const down = describeDownServers(world);
  const sizes = (getPartitionGroups(world) ?? []).map(
    (side) => acceptors.filter((one) => side.includes(one)).length,
  );
  const largest = Math.max(0, ...sizes);
  const isDueToPartition = down === null && largest > 0 && largest < majority;
  if (isDueToPartition) {
    const sides = sizes.every((size) => size === largest) ? 'each side' : 'the largest side';
    return `${sides} has ${largest} of ${acceptors.length} ${nameAcceptors(world, acceptors)}, and a majority is ${majority}`;
  }
  const faults = [down, describeNetworkFault(world)].filter(Boolean);
  return `no server can reach a majority: ${faults.join(', and ')}`;
}

/**
 * Returns an obstacle whose text names the given proposers that cannot reach a majority, or null if
 * none is cut off.
 */
export function findCutOff(snapshot: Snapshot, proposers: readonly Address[]): Obstacle | null {
  const cutOff = getCutOffServers(snapshot, proposers);
  if (cutOff.length === 0) return null;
  return {
    text: `${formatServers(cutOff)} ${isOrAre(cutOff.length)} cut off from a majority.`,
    remedy: HEAL_REMEDY,
  };
}

/** The servers to which the client sends its outstanding request; none if it has no request. */
export function getCalledServers(world: ClusterWorld, client: Address): readonly Address[] {
  const context = world.clerks.find(({ address }) => address === client)?.state?.context;
  return context?.operation ? context.servers : [];
}

export function findStrandedClient({ world }: Snapshot, client: Address): Obstacle | null {
  const servers = getCalledServers(world, client);
  if (servers.length === 0 || servers.some((server) => canCall(world, client, server))) return null;
  const areDown = !servers.some((server) => isUp(world, server));
  const state = areDown ? nameOutage(world, servers) : 'unreachable';
  const name = formatAddress(client);
  return {
    text:
      servers.length === world.nodes.length
        ? `${name} cannot reach any server.`
        : `${name} only calls ${formatServers(servers)}, which ${isOrAre(servers.length)} ${state}.`,
    remedy: areDown ? createRestartRemedy(world, servers) : HEAL_REMEDY,
  };
}

/**
 * Returns a clause about the crashed and suspended servers, such as "S3 is down", or null if all
 * servers are up.
 */
export function describeDownServers(world: ClusterWorld): string | null {
  const describe = (status: ServerStatus, word: string): readonly string[] => {
    const servers = world.nodes.filter((node) => node.status === status).map(getAddress);
    return servers.length > 0
      ? [`${formatServers(servers)} ${isOrAre(servers.length)} ${word}`]
      : [];
  };
  return (
    [...describe('crashed', 'down'), ...describe('paused', 'suspended')].join(', and ') || null
  );
}

/** The clause for each impairment that can prevent progress. */
const IMPAIRMENT_CLAUSES: Readonly<Record<Impairment, ((servers: string) => string) | null>> = {
  deaf: (servers) => `requests to ${servers} are blocked`,
  slow: null,
};

/**
 * Returns a clause about the network faults between running nodes, such as "the network is
 * partitioned". Returns null if there are none.
 */
export function describeNetworkFault(world: ClusterWorld): string | null {
  const cuts = world.cuts.filter(({ from, to }) => isUp(world, from) && isUp(world, to));
  const [first] = cuts;
  if (!first) {
    for (const impairment of ALL_IMPAIRMENTS) {
      const servers = listImpairedServers(world, impairment).filter((one) => isUp(world, one));
      const clause = servers.length > 0 && IMPAIRMENT_CLAUSES[impairment]?.(formatServers(servers));
      if (clause) return clause;
    }
    return null;
  }
  if (getPartitionGroups(world)) return 'the network is partitioned';
  const [from, to] = [formatAddress(first.from), formatAddress(first.to)];
  if (cuts.length === 1) return `the link from ${from} to ${to} is cut`;
  return cuts.length === 2 && isLinkCut(cuts, first.to, first.from)
    ? `the link between ${from} and ${to} is cut`
    : 'several links are cut';
}
