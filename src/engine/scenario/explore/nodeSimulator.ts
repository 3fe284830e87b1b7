import type {
  ClusterCall,
  ClusterEvent,
  ClusterMessage,
  ClusterWorld,
  ObservedStep,
} from '#protocols/api/world';
import type { ClusterKernel } from '#protocols/registry/kernels';
import { type Address, CLERK_ADDRESS_BASE } from '#simulator/address';
import { getNode, type SimNode } from '#simulator/world';
import type { NodeReaction, SystemEnvelope } from '../../safety/explorer/actorSystem.ts';

/** The complete state of a server or clerk, including its pending timers. */
export interface ExplorerNodeState extends SimNode<unknown> {
  /**
   * The names of the node's pending timers, sorted. They have no due times, because the search
   * decides when they fire.
   */
  readonly timers: readonly string[];
}

/**
 * Steps one node at a time for the model checker, in a minimal world with just the message that the
 * node receives. It uses the normal simulator kernel, so node behaviour has a single definition.
 * The model checker caches the results.
 */
export interface NodeSimulator {
  /** Returns the states of all nodes: the servers in order, then the clerks. */
  nodesOf(world: ClusterWorld): readonly ExplorerNodeState[];
  envelopesOf(world: ClusterWorld): readonly SystemEnvelope<ClusterMessage>[];
  receive(node: ExplorerNodeState, from: number, message: ClusterMessage): ClusterReaction;
  act(node: ExplorerNodeState, event: NodeAction): ClusterReaction;
  /** A world of these nodes with no messages in flight. */
  worldOf(nodes: readonly ExplorerNodeState[]): ClusterWorld;
  addressOf(nodeIndex: number): Address;
}

export interface ClusterReaction extends NodeReaction<ExplorerNodeState, ClusterMessage> {
  readonly extra: ObservedStep;
}

/** A step that is not triggered by a message. */
export type NodeAction =
  | { readonly type: 'fire'; readonly timer: string }
  | { readonly type: 'crash' | 'restart' }
  | { readonly type: 'call'; readonly request: ClusterCall };

/**
 * Network conditions with no random loss, duplication or delay. The search decides what happens to
 * each message instead.
 */
export const PERFECT_NETWORK = { delay: [0, 0], loss: 0, replyLoss: 0, duplicate: 0 } as const;

/**
 * Creates a simulator that steps one server or clerk at a time, for the model checker.
 * @param present the starting world, whose links, bugs and storage settings stay fixed
 */
export function createNodeSimulator(kernel: ClusterKernel, present: ClusterWorld): NodeSimulator {
  const servers = present.nodes.length;
  const empty: ClusterWorld = {
    ...present,
    ...{ now: 0, sent: 0, delivery: 'manual', weather: PERFECT_NETWORK },
    ...{ wires: [], held: [], timers: [] },
  };

  const nodeIndexOf = (address: Address) =>
    address > CLERK_ADDRESS_BASE ? servers + address - CLERK_ADDRESS_BASE - 1 : address - 1;
  const addressOf = (nodeIndex: number) =>
    nodeIndex < servers ? nodeIndex + 1 : CLERK_ADDRESS_BASE + 1 + nodeIndex - servers;

  function nodeIn(world: ClusterWorld, node: SimNode<unknown>): ExplorerNodeState {
    const timers = world.timers.filter((timer) => timer.node === node.address);
    return { ...node, timers: timers.map(({ name }) => name).sort() };
  }

  function nodesOf(world: ClusterWorld): readonly ExplorerNodeState[] {
    return [...world.nodes, ...world.clerks].map((node) => nodeIn(world, node));
  }

  function envelopesOf({
    wires: envelopes,
    held,
  }: ClusterWorld): readonly SystemEnvelope<ClusterMessage>[] {
    return [...envelopes, ...held].map(({ from, to, message }) => {
      return { from: nodeIndexOf(from), to: nodeIndexOf(to), message };
    });
  }

  function worldOf(states: readonly ExplorerNodeState[]): ClusterWorld {
    const nodes = states.map(({ timers: _timers, ...node }) => node);
    return {
      ...empty,
      nodes: nodes.slice(0, servers) as ClusterWorld['nodes'],
      clerks: nodes.slice(servers) as ClusterWorld['clerks'],
    };
  }

  /**
   * Returns a world in which to step one node. The other nodes keep their starting state, because a
   * step depends only on the state of the node that takes it.
   */
  function isolatedWorld({ timers, ...node }: ExplorerNodeState): ClusterWorld {
    const pending = timers.map((name) => ({ node: node.address, name, at: 0 }));
    const { address } = node;
    const [nodes, clerks] =
      address > CLERK_ADDRESS_BASE
        ? [empty.nodes, empty.clerks.with(address - CLERK_ADDRESS_BASE - 1, node as never)]
        : [empty.nodes.with(address - 1, node as never), empty.clerks];
    return { ...empty, nodes, clerks, timers: pending };
  }

  function applyEvent(
    before: ClusterWorld,
    event: ClusterEvent,
    { address }: ExplorerNodeState,
  ): ClusterReaction {
    const { world: after, outcome } = kernel.step(before, event);
    const node = getNode(after, address);
    const sent = outcome.posted
      .filter(({ fate }) => fate === 'underWay')
      .map(({ wire: { to, message } }) => ({ to: nodeIndexOf(to), message }));
    return {
      node: nodeIn(after, node as SimNode<unknown>),
      sent,
      extra: { before, event, outcome, after },
    };
  }

  return {
    nodesOf,
    envelopesOf,
    worldOf,
    addressOf,
    receive(node, from, message) {
      const envelope = { id: 1, from: addressOf(from), to: node.address, message };
      const envelopes = [{ ...envelope, sentAt: 0, at: 0, copy: 0 }];
      const world = { ...isolatedWorld(node), sent: 1, wires: envelopes };
      return applyEvent(world, { type: 'deliver', wire: 1, at: 0 }, node);
    },
    act(node, action) {
      return applyEvent(isolatedWorld(node), { ...action, node: node.address, at: 0 }, node);
    },
  };
}
