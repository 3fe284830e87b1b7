import { type Address, formatAddress } from '#simulator/address';
import type { Snapshot } from '../../scenario/run.ts';
import { findLostSlot } from '../../snapshot/missingSlots.ts';
import { getProtocolLabels } from '../../snapshot/protocolLabels.ts';

/**
 * Returns text saying that a server cannot catch up, because the others have garbage-collected a
 * slot that it lacks. Returns null if the server can catch up.
 */
export function describeLostSlot(snapshot: Snapshot, server: Address): string | null {
  const slot = findLostSlot(snapshot, server);
  if (slot === null) return null;
  const { position, forgotten } = getProtocolLabels(snapshot.protocol);
  return `${formatAddress(server)} cannot catch up: the others have ${forgotten} ${position} ${slot}`;
}
