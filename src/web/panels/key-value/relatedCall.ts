import type { RunTrace } from '#engine/history/runTrace';
import { getSlotFacts } from '#engine/safety/recordFacts';
import type { Snapshot } from '#engine/scenario/run';
import type { SelectionTarget } from '#engine/snapshot/selectionTarget';
import type { ClerkCall } from '#protocols/api/clerkCalls';
import { isPaxosMessage } from '#protocols/registry/messages';
import { decodeOperation, type KvOperation } from '#protocols/shared/kv/index';

interface RunContext {
  readonly snapshot: Snapshot;
  readonly trace: RunTrace;
}

/**
 * Returns the client call that a selection relates to, or null. The selection can be the call
 * itself, one of its messages, or the slot in which it was chosen.
 */
export function findRelatedCall(
  target: SelectionTarget | null,
  { snapshot, trace }: RunContext,
): ClerkCall | null {
  const tag = target && getCallId(target, { snapshot, trace });
  if (!tag) return null;
  return snapshot.facts.calls.find(({ clerk, id }) => clerk === tag.clerk && id === tag.id) ?? null;
}

function getCallId(
  target: SelectionTarget,
  { snapshot, trace }: RunContext,
): Pick<KvOperation, 'clerk' | 'id'> | null {
  switch (target.kind) {
    case 'call':
      return target;
    case 'instance':
    case 'cell':
      return decodeOperation(getSlotFacts(snapshot.facts, target.seq).chosen[0]?.value ?? '');
    case 'message': {
      const message = trace.messages[target.id - 1]?.message;
      if (!message) return null;
      if (message.kind === 'request') return message.operation;
      if (message.kind === 'reply') return message;
      return isPaxosMessage(message) && 'value' in message ? decodeOperation(message.value) : null;
    }
    default:
      return null;
  }
}
