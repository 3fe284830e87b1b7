import type { Effect } from '#simulator/actor';
import type { Address } from '#simulator/address';

/** A role message waiting to be delivered within a server. */
export interface RoleDelivery<RoleMessage> {
  readonly from: Address;
  readonly roleMessage: RoleMessage;
}

/**
 * A server's working state during one event: the effects so far and the role messages still to
 * deliver.
 */
export interface RouterState<Server extends { readonly self: Address }, RoleMessage, Message> {
  server: Server;
  readonly effects: Effect<Message>[];
  readonly roleMessages: RoleDelivery<RoleMessage>[];
}

/**
 * Sends a role message over the network, or queues it for local delivery if `toNetworkMessage`
 * returns null.
 */
export function routeEffect<Server extends { readonly self: Address }, RoleMessage, Message>(
  router: RouterState<Server, RoleMessage, Message>,
  effect: Effect<RoleMessage>,
  toNetworkMessage: (to: Address, roleMessage: RoleMessage) => Message | null,
): void {
  if (effect.type !== 'send') {
    router.effects.push(effect);
    return;
  }
  const { to, message: roleMessage } = effect;
  const message = toNetworkMessage(to, roleMessage);
  if (message === null) router.roleMessages.push({ from: router.server.self, roleMessage });
  else router.effects.push({ type: 'send', to, message });
}

/** Delivers queued role messages in order until none are left. */
export function deliverLocalMessages<
  Router extends { readonly roleMessages: RoleDelivery<unknown>[] },
>(
  router: Router,
  deliver: (router: Router, delivery: Router['roleMessages'][number]) => void,
): void {
  for (let next = router.roleMessages.shift(); next; next = router.roleMessages.shift())
    deliver(router, next);
}
