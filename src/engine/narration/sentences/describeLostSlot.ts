import { getProtocol } from '#protocols/registry/protocols';
import { type Address, formatAddress } from '#simulator/address';
import type { Snapshot } from '../../scenario/run';
import { findLostSlot } from '../../snapshot/missingSlots';

/** A server that has lost its disk may learn later decisions, and still apply none of them. Null for any other. */
export function describeLostSlot(snapshot: Snapshot, server: Address): string | null {
  const slot = findLostSlot(snapshot, server);
  if (slot === null) return null;
  const { slotName } = getProtocol(snapshot.protocol);
  return `${formatAddress(server)} cannot catch up: the others have garbage-collected ${slotName} ${slot}`;
}
