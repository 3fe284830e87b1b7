import { getAt } from '#lib/intMap';
import type { ServerState } from '../../api/world.ts';
import type { PaxosInstance } from '../index.ts';

/** A basic Paxos peer's three roles in one instance. Undefined for other protocols. */
export function getInstance(
  state: ServerState | null | undefined,
  seq: number,
): PaxosInstance | undefined {
  return state && 'instances' in state ? getAt(state.instances, seq) : undefined;
}
