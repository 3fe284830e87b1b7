import { type Address, CLERK_ADDRESS_BASE } from '#simulator/address';
import type { BranchRecords } from '../../history/branchRecords.ts';
import type { RunTrace } from '../../history/runTrace.ts';

/**
 * Returns the server at which an event happened, or null if there is none. For a message that did
 * not arrive, it returns the intended receiver.
 */
export function getEventServer(
  eventIndex: number,
  trace: RunTrace,
  { eventAt, recordAt }: BranchRecords,
): Address | null {
  const event = eventAt(eventIndex);
  const receiver = event && 'wire' in event ? trace.messages[event.wire - 1]?.to : undefined;
  const named = event && 'node' in event ? event.node : undefined;
  const address = recordAt(eventIndex)?.node ?? named ?? receiver;
  return address !== undefined && isServer(address) ? address : null;
}

export const isServer = (address: Address): boolean => address > 0 && address < CLERK_ADDRESS_BASE;

/**
 * Returns the server or client at which an event happened. For a crash it reads the event itself,
 * because no node handles a crash and so the event's outcome names none.
 */
export function findActor(eventIndex: number, records: BranchRecords): Address | null {
  const event = records.eventAt(eventIndex);
  return event?.type === 'crash' ? event.node : (records.recordAt(eventIndex)?.node ?? null);
}
