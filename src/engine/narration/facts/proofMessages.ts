import type { MessagePattern, ViolationProof } from '#protocols/api/properties/proof';
import { getMessageBallot, isPaxosMessage } from '#protocols/registry/messages';
import { isSameBallot } from '#protocols/shared/ballot';
import type { RunTrace, TracedMessage } from '../../history/runTrace.ts';
import { getMessageSlot } from '../../snapshot/messageTitles.ts';

/**
 * Returns the messages sent up to `step` that a violation's proof refers to, including duplicates.
 */
export function getProofMessages(
  { messages }: Pick<ViolationProof, 'messages'>,
  step: number,
  trace: RunTrace,
): readonly TracedMessage[] {
  return trace.messages.filter(
    (traced) =>
      traced.sentEventIndex <= step &&
      messages.some((signature) => matchesSignature(traced, signature)),
  );
}

function matchesSignature(
  { from, to, message }: TracedMessage,
  signature: MessagePattern,
): boolean {
  if (message.kind !== signature.kind || from !== signature.from || to !== signature.to)
    return false;
  if (signature.position !== null && getMessageSlot(message) !== signature.position) return false;
  return (
    signature.ballot === null ||
    (isPaxosMessage(message) && isSameBallot(getMessageBallot(message), signature.ballot))
  );
}
