import type { ActorSystem } from '../actorSystem.ts';
import {
  clientReceives,
  createClients,
  firstPuts,
  type RegisterClient,
  type RegisterMessage,
} from './registerClients.testkit.ts';
import {
  createInitialHistory,
  INITIAL_VALUE,
  type RegisterHistory,
  watchClients,
} from './registerHistory.testkit.ts';

export type CopyNode = Copy | RegisterClient;

interface Copy {
  readonly type: 'server';
  readonly value: string;
}

/**
 * Builds a system in which each server has an unreplicated register, as in Stateright's
 * `single-copy-register.rs`. With two servers, it is not linearizable.
 */
export function singleCopyRegister(
  servers: number,
  clients: number,
): ActorSystem<CopyNode, RegisterMessage, RegisterHistory> {
  const empty: Copy = { type: 'server', value: INITIAL_VALUE };
  return {
    nodes: [...new Array<CopyNode>(servers).fill(empty), ...createClients(servers, clients)],
    wires: firstPuts(servers, clients),
    ghost: createInitialHistory(clients),
    receive(place, node, from, message) {
      if (node.type === 'client') return clientReceives(servers, place, node, message);
      const { type, request } = message;
      if (type === 'put') {
        const node: Copy = { type: 'server', value: message.value };
        return { node, sent: [{ to: from, message: { type: 'putOk', request } }] };
      }
      if (type !== 'get') return null;
      return { node, sent: [{ to: from, message: { type: 'getOk', request, value: node.value } }] };
    },
    moves: () => [],
    move: () => {
      throw new Error('nobody moves without a message');
    },
    watch: watchClients(servers),
  };
}
