import { getFirstRetainedSlot, getServerDataAt, getSlotState } from '../../cluster/serverQueries';
import { type ClusterMessage, type ClusterWorld, getServerState } from '../../cluster/world';
import { type PhraseOrString, say } from '../../paxos/phrase';
import { getInstance } from '../../protocols/basic/adapter/getInstance';
import { formatAddress } from '../../sim/address';
import type { Envelope } from '../../sim/world';

type Lost = Pick<Envelope<ClusterMessage>, 'from' | 'to' | 'message'>;

/**
 * An extra sentence on what happens after a decision message is dropped. Empty for other messages,
 * or if the receiver already knows.
 */
export function describeLostDecision(lost: Lost, world: ClusterWorld): PhraseOrString {
  const { from, to, message } = lost;
  if (message.kind !== 'decided' || knows(world, to, message.seq)) return '';
  if (message.attempt === undefined)
    return say` The lecture’s pseudo-code does not send a lost decision again.`;
  const announcement = getInstance(getServerState(world, from), message.seq)?.proposer.context
    .announcement;
  return announcement && !announcement.answered.includes(to)
    ? say` ${formatAddress(from)} will send it again, until ${formatAddress(to)} answers.`
    : '';
}

function knows(world: ClusterWorld, server: number, seq: number): boolean {
  const serverData = getServerDataAt(world, server);
  if (!serverData) return false;
  return (
    seq < getFirstRetainedSlot(serverData) ||
    (getSlotState(serverData, seq)?.decided ?? null) !== null
  );
}
