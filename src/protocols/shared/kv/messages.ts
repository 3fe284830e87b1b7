import { keyedHash } from '#lib/random';
import type { Effect } from '#simulator/actor';
import type { Address } from '#simulator/address';
import type { KvOperation, OperationId } from './operation.ts';

/**
 * A clerk's request to a server. `attempt` counts from 0, and exists only to give each retry its
 * own random delay and loss.
 */
export interface KvRequestMessage {
  readonly kind: 'request';
  readonly operation: KvOperation;
  readonly attempt: number;
}

export interface KvReplyMessage {
  readonly kind: 'reply';
  readonly clerk: Address;
  readonly id: number;
  readonly result: string | null;
  readonly attempt: number;
}

export type KvMessage = KvRequestMessage | KvReplyMessage;

/**
 * Returns a number that identifies a clerk's request or the reply to it. The message's random delay
 * and loss are derived from it.
 */
export function getKvMessageIdentity(message: KvMessage): number {
  const id = message.kind === 'request' ? message.operation.id : message.id;
  return keyedHash(message.kind, id, message.attempt);
}

export function sendReply(
  { clerk, id }: OperationId,
  result: string | null,
  attempt: number,
): Effect<KvMessage> {
  return { type: 'send', to: clerk, message: { kind: 'reply', clerk, id, result, attempt } };
}
