import { forEachEntry } from '#lib/intMap';
import type { PmmcServerState } from '#protocols/pmmc/adapter/types';
import { getConfigurationAt } from '#protocols/pmmc/configuration';
import type { ReplicaContext } from '#protocols/pmmc/replicaRules';
import { getServerDataAt } from '#protocols/registry/serverQueries';
import { decodeReconfiguration, encodeReconfiguration } from '#protocols/shared/reconfiguration';
import { NO_OP } from '#protocols/shared/value';
import { propose } from '../engine/scenario/cluster.testkit.ts';
import { pickItem, RuleCountingWalk } from './randomRun.testkit.ts';

/** The command that the random runs repeatedly propose directly at a replica, without a client. */
export const MANUAL_COMMAND = 'inc';

/** Returns a non-empty subset of the addresses, determined by the bits of `pick`. */
export function some(addresses: readonly number[], pick: number): readonly number[] {
  const chosen = addresses.filter((address) => (pick >> (address - 1)) % 2 === 0);
  return chosen.length > 0 ? chosen : [pickItem(addresses, pick) as number];
}

/**
 * Returns the servers that are named in a replica's pending reconfigurations, whether queued or
 * proposed.
 */
function namedBy({ requests, proposals }: ReplicaContext): readonly number[] {
  const pending = [...requests];
  forEachEntry(proposals, (value) => pending.push(value));
  return pending.flatMap((value) => Object.values(decodeReconfiguration(value) ?? {}).flat());
}

/**
 * A random PMMC run that also does what an operator does: reconfigure, switch old members off and
 * replace a disk.
 */
export class PmmcWalk extends RuleCountingWalk {
  /** The servers that have been switched off permanently. */
  readonly retired = new Set<number>();
  /**
   * For each command proposed without a client, the replica that received it. The entry becomes
   * null once that replica has lost its disk.
   */
  byHand: readonly (number | null)[] = [];
  /**
   * The servers named in a reconfiguration that may still be in flight, although the replica that
   * proposed it has lost its disk.
   */
  private readonly named = new Set<number>();

  /**
   * Returns all replicas, up or down, sorted so that the one that has applied the most comes first.
   * Among equals, retired ones come last.
   */
  private replicas(): { address: number; replica: ReplicaContext }[] {
    const { world } = this.snapshot;
    const all = world.nodes.flatMap(({ address }) => {
      const replica = (getServerDataAt(world, address) as PmmcServerState | null)?.replica?.context;
      return replica ? [{ address, replica }] : [];
    });
    const rank = ({ address, replica }: (typeof all)[number]) =>
      2 * replica.slotOut - (this.retired.has(address) ? 1 : 0);
    return all.sort((a, b) => rank(b) - rank(a));
  }

  private replicaUp(pick: number): number | undefined {
    const { nodes } = this.snapshot.world;
    const up = this.replicas().filter(({ address }) => nodes[address - 1]?.status === 'up');
    return pickItem(up, pick)?.address;
  }

  private crash(node: number): void {
    if (this.snapshot.world.nodes[node - 1]?.status !== 'crashed')
      this.act({ type: 'crash', node });
  }

  proposeByHand(pick: number): void {
    const replica = this.replicaUp(pick);
    if (!replica) return;
    this.byHand = [...this.byHand, replica];
    this.act(propose(replica, MANUAL_COMMAND));
  }

  reconfigure(pick: number, other: number): void {
    const replica = this.replicaUp(other);
    const servers = this.snapshot.world.nodes.map(({ address }) => address);
    const available = servers.filter((server) => !this.retired.has(server));
    const leaders = other % 3 !== 0 && { leaders: some(available, other) };
    const value = encodeReconfiguration({ acceptors: some(available, pick), ...leaders });
    if (replica) this.act(propose(replica, value));
  }

  /**
   * Reconfigures the cluster while one replica is down, and proposes no-ops to fill PMMC's window
   * of slots. It then shuts down the servers that are no longer needed.
   */
  replaceMembers(pick: number, other: number): void {
    this.heal(this.retired);
    const absent = pickItem(this.replicas().slice(1), other);
    if (absent) this.crash(absent.address);
    this.reconfigure(pick, other);
    const replica = this.replicaUp(other);
    const window = this.replicas()[0]?.replica.window ?? 1;
    for (let i = 1; replica && i < window; i++) this.act(propose(replica, NO_OP));
    this.rest(300);
    this.retire(absent?.address);
  }

  /**
   * Permanently switches off the servers that are no longer needed. It keeps `spared`, the replica
   * that has applied the most, and the members of every configuration that has slots left or may
   * yet take effect.
   */
  private retire(spared: number | undefined): void {
    const all = this.replicas();
    const [furthest] = all;
    if (!furthest) return;
    const { configurations, slotOut } = furthest.replica;
    const present = getConfigurationAt(configurations, slotOut);
    const members = configurations
      .filter(({ since }) => since >= present.since)
      .flatMap(({ acceptors, leaders }) => [...acceptors, ...leaders]);
    const named = all.flatMap(({ replica }) => namedBy(replica));
    const needed = new Set([furthest.address, spared, ...members, ...named, ...this.named]);
    for (const { address } of this.snapshot.world.nodes) {
      if (needed.has(address)) continue;
      this.retired.add(address);
      this.crash(address);
    }
  }

  /**
   * Restarts a server with an empty disk. It picks only a server whose sole role is replica, and
   * never the replica that has applied the most.
   */
  loseDisk(pick: number): void {
    const candidates = this.replicas()
      .slice(1)
      .filter(({ address }) => {
        const state = this.snapshot.world.nodes[address - 1]?.state as PmmcServerState | null;
        return state && !state.leader && !state.acceptor;
      });
    const found = pickItem(candidates, pick);
    if (!found) return;
    for (const server of namedBy(found.replica)) this.named.add(server);
    this.byHand = this.byHand.map((replica) => (replica === found.address ? null : replica));
    this.crash(found.address);
    this.act({ type: 'restart', node: found.address, storage: 'lost' });
  }
}
