/**
 * Identifies a sender or receiver. Servers are 1, 2, … (shown as S1, S2, …; the MIT lab's peer 0 is
 * S1). Clerks start after {@link CLERK_ADDRESS_BASE} (C1, C2, …). 0 is a server's local
 * application.
 */
export type Address = number;

export const APPLICATION_ADDRESS: Address = 0;
export const CLERK_ADDRESS_BASE: Address = 100;

/** Formats an address as "S3", "C1" or "the application". */
export function formatAddress(address: Address): string {
  if (address === APPLICATION_ADDRESS) return 'the application';
  return address > CLERK_ADDRESS_BASE ? `C${address - CLERK_ADDRESS_BASE}` : `S${address}`;
}

/** Parses "S3" or "C1". Returns null for any other text. */
export function parseAddress(name: string): Address | null {
  const match = /^([SC])([1-9]\d*)$/.exec(name);
  if (!match) return null;
  const ordinal = Number(match[2]);
  return match[1] === 'C' ? CLERK_ADDRESS_BASE + ordinal : ordinal;
}
