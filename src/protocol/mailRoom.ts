import type { Effect } from '../base/actor';
import type { Address } from '../base/address';

/** A letter is what one role says to another. One that leaves its server is a message. */
export interface Delivery<Letter> {
  readonly from: Address;
  readonly letter: Letter;
}

/** A server on its way through one event: what it asks of the world, and the letters still to be handed over. */
export interface MailRoom<Server extends { readonly self: Address }, Letter, Message> {
  server: Server;
  readonly effects: Effect<Message>[];
  readonly letters: Delivery<Letter>[];
}

/** Sends a letter as the message that `seal` makes of it. Where that is null, the letter stays inside, as a function call. */
export function post<Server extends { readonly self: Address }, Letter, Message>(
  room: MailRoom<Server, Letter, Message>,
  effect: Effect<Letter>,
  seal: (to: Address, letter: Letter) => Message | null,
): void {
  if (effect.type !== 'send') {
    room.effects.push(effect);
    return;
  }
  const { to, message: letter } = effect;
  const message = seal(to, letter);
  if (message === null) room.letters.push({ from: room.server.self, letter });
  else room.effects.push({ type: 'send', to, message });
}

/** Hands letters to their roles, in the order in which they were posted, until none is left. */
export function handOver<Room extends { readonly letters: Delivery<unknown>[] }>(
  room: Room,
  deliver: (room: Room, delivery: Room['letters'][number]) => void,
): void {
  for (let next = room.letters.shift(); next; next = room.letters.shift()) deliver(room, next);
}
