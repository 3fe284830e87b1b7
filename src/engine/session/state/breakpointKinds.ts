import { getProtocol } from '#protocols/registry/protocols';
import type { Snapshot } from '../../scenario/run';

/** The current protocol's message kinds, plus faults. */
export function getBreakpointKinds({ protocol, world }: Snapshot): readonly string[] {
  const { messageKinds, hasLeader } = getProtocol(protocol);
  const messages = hasLeader ? [...messageKinds, 'reject'] : messageKinds;
  const clerks = world.clerks.length > 0 ? ['request', 'reply'] : [];
  return [...messages, ...clerks, 'crash', 'restart'];
}
