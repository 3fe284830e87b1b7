import { useSession } from '../../page/hooks/useSession';
import type { Envelope } from '../../sim/world';
import { getMessageOffset, type MessageOffset } from './messageOffsets';

/** Returns a lookup of message offsets on the current branch. */
export function useMessageOffsets(): (envelope: Pick<Envelope<unknown>, 'id'>) => MessageOffset {
  const messages = useSession(({ trace }) => trace.messages);
  const manual = useSession(({ snapshot }) => snapshot.world.delivery === 'manual');
  const heartbeats = useSession(({ preferences }) => preferences.heartbeats === 'full');
  return ({ id }) => getMessageOffset(messages, id, { manual, heartbeats });
}
