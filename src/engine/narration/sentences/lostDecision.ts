import { type ClusterMessage, type ClusterWorld, getServerState } from '#protocols/api/world';
import { isPaxosMessage } from '#protocols/registry/messages';
import { getPresenterOf } from '#protocols/registry/presenters';
import {
  getFirstRetainedSlot,
  getServerDataAt,
  getSlotState,
} from '#protocols/registry/serverQueries';
import type { PhraseOrString } from '#protocols/shared/phrase';
import type { Envelope } from '#simulator/world';
import { getMessageSlot } from '../../snapshot/messageTitles.ts';

type Lost = Pick<Envelope<ClusterMessage>, 'from' | 'to' | 'message'>;

/**
 * Returns an extra sentence that says what happens next after a decision message is dropped.
 * Returns an empty string for other messages, or if the receiver already knows the decision.
 */
export function describeLostDecision(lost: Lost, world: ClusterWorld): PhraseOrString {
  const { from, to, message } = lost;
  const slot = getMessageSlot(message);
  if (!isPaxosMessage(message) || slot === null || knows(world, to, slot)) return '';
  const { events } = getPresenterOf(message);
  return events.describeLostDecision?.(message, getServerState(world, from), to) ?? '';
}

function knows(world: ClusterWorld, server: number, seq: number): boolean {
  const serverData = getServerDataAt(world, server);
  if (!serverData) return false;
  return (
    seq < getFirstRetainedSlot(serverData) ||
    (getSlotState(serverData, seq)?.decided ?? null) !== null
  );
}
