import type { NodeReaction, SystemEnvelope } from '../actorSystem.ts';

/** Messages of the register clients, which write once and then read once. */
export type RegisterMessage =
  | { readonly type: 'put'; readonly request: number; readonly value: string }
  | { readonly type: 'get'; readonly request: number }
  | { readonly type: 'putOk'; readonly request: number }
  | { readonly type: 'getOk'; readonly request: number; readonly value: string };

export interface RegisterClient {
  readonly type: 'client';
  /** The id of the request whose reply the client is waiting for, or null once it has finished. */
  readonly awaiting: number | null;
}

/**
 * Creates the initial states of the clients, each waiting for the reply to its write. Clients are
 * numbered after the servers, and each writes a different letter.
 */
export function createClients(servers: number, count: number): RegisterClient[] {
  return Array.from({ length: count }, (_, i) => ({ type: 'client', awaiting: servers + i }));
}

export function firstPuts(servers: number, count: number): SystemEnvelope<RegisterMessage>[] {
  return Array.from({ length: count }, (_, i) => {
    const place = servers + i;
    return { from: place, to: place % servers, message: putOf(place, i) };
  });
}

function putOf(request: number, client: number): RegisterMessage {
  return { type: 'put', request, value: getClientValue(client) };
}

export function getClientValue(client: number): string {
  return String.fromCharCode(65 + client);
}

export function clientReceives(
  servers: number,
  place: number,
  client: RegisterClient,
  message: { readonly type: string; readonly request?: number },
): NodeReaction<RegisterClient, RegisterMessage> | null {
  if (message.request !== client.awaiting) return null;
  if (message.type === 'getOk') return { node: { ...client, awaiting: null }, sent: [] };
  if (message.type !== 'putOk') return null;
  const request = 2 * place;
  return {
    node: { ...client, awaiting: request },
    sent: [{ to: (place + 1) % servers, message: { type: 'get', request } }],
  };
}
