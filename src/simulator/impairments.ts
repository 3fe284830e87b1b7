import type { Address } from './address.ts';
import type { UntimedEvent } from './events.ts';
import type { EventTypeWith } from './eventTraits.ts';
import type { SimNode, World } from './world.ts';

/** A lasting network fault of one server. Each is named after the event that causes it. */
export type Impairment = Extract<UntimedEvent<unknown>, { nodes: unknown }>['type'] &
  EventTypeWith<'fault'>;

type Node = SimNode<unknown>;
type Network = Pick<World<unknown, unknown>, 'cuts' | 'nodes'>;

/** Each impairment's field in a node, and whether it blocks messages until the network is healed. */
const IMPAIRMENTS: Readonly<Record<Impairment, { field: keyof Node; blocks: boolean }>> = {
  deaf: { field: 'deaf', blocks: true },
  slow: { field: 'isSlow', blocks: false },
};

export const ALL_IMPAIRMENTS = Object.keys(IMPAIRMENTS) as readonly Impairment[];

export const BLOCKING_IMPAIRMENTS = ALL_IMPAIRMENTS.filter((one) => IMPAIRMENTS[one].blocks);

export const listImpairments = (node: Node | undefined, among = ALL_IMPAIRMENTS): Impairment[] =>
  among.filter((one) => node?.[IMPAIRMENTS[one].field]);

export const listImpairedServers = ({ nodes }: Network, impairment: Impairment): Address[] =>
  nodes.flatMap((node) => (node[IMPAIRMENTS[impairment].field] ? node.address : []));

export const isBlocked = (node: Node): boolean =>
  listImpairments(node, BLOCKING_IMPAIRMENTS).length > 0;

/** Whether a link is cut or a server is blocked, so that there is something to heal. */
export const isNetworkDamaged = (world: Network): boolean =>
  world.cuts.length > 0 || world.nodes.some(isBlocked);
