import { MAX_PEERS } from '#engine/scenario/format/limits';
import { type Address, formatAddress, parseAddress } from '#simulator/address';

/** A peer's number or name as written in a file. */
export type RawPeer = number | string;

export interface PeerDirectory {
  /** The peers' names, ordered by address. The first name has address 1. */
  readonly names: readonly string[];
  readonly isFromZero?: boolean;
  readonly isNamed?: boolean;
  addressOf(raw: RawPeer): Address;
}

/**
 * The maximum number of peers in an imported run, including clients. It is the number of lanes (one
 * per peer) that the timeline can show.
 */
export const MAX_IMPORTED_PEERS = 40;

export interface PeerNumberingHints {
  /** The number of peers, if the file declares it. */
  readonly peers: number | null;
  /**
   * The number of a peer that sends a request, and the server that the request's ballot names, such
   * as S1 in "2.S1". The pair shows how the log numbers its peers. It is null if ballots name no
   * server.
   */
  readonly owner: readonly [peer: number, server: Address] | null;
}

/**
 * Assigns an address to each peer in a log. Numbers and names like "S1" may be mixed, and numbering
 * may start at 0, as in the MIT lab, or at 1. Other names are sorted in natural order.
 */
export function assignPeerAddresses(
  used: ReadonlySet<RawPeer>,
  hints: PeerNumberingHints,
): PeerDirectory {
  const given = [...used];
  return given.every(isNumbered) ? numbered(given, hints) : named(given, hints);
}

/**
 * Returns a lower bound on the number of peers, which is cheap to compute. If peers are numbered,
 * it includes lower numbers that never appear.
 */
export function countPeers(
  statements: readonly Record<'peer' | 'from' | 'to', RawPeer | null>[],
): number {
  const used = new Set<RawPeer | null>();
  for (const { peer, from, to } of statements) used.add(peer).add(from).add(to);
  used.delete(null);
  if (used.size > MAX_IMPORTED_PEERS) return used.size;
  const given = [...used] as RawPeer[];
  if (!given.every(isNumbered)) return given.length;
  const first = used.has(0) ? 0 : 1;
  return Math.max(
    ...given.map((raw) => (typeof raw === 'number' ? raw + 1 - first : Number(raw.slice(1)))),
  );
}

export const isNumbered = (raw: RawPeer): boolean =>
  typeof raw === 'number' || /^S[1-9]\d?$/.test(raw);

function numbered(given: readonly RawPeer[], hints: PeerNumberingHints): PeerDirectory {
  const first = firstNumber(given, hints);
  const address = (raw: RawPeer) =>
    typeof raw === 'number' ? raw + 1 - first : (parseAddress(raw) as Address);
  const count = Math.max(hints.peers ?? 0, ...given.map(address));
  const names = Array.from({ length: count }, (_, i) => formatAddress(i + 1));
  const isFromZero = first === 0 && given.some((raw) => typeof raw === 'number');
  return { names, isFromZero, addressOf: address };
}

function firstNumber(given: readonly RawPeer[], { peers, owner }: PeerNumberingHints): 0 | 1 {
  const numbers = given.filter((raw) => typeof raw === 'number');
  if (numbers.length === 0 || numbers.includes(0)) return 0;
  if (owner) return owner[0] === owner[1] ? 1 : 0;
  const highest = Math.max(...numbers);
  if (highest >= (peers ?? MAX_PEERS)) return 1;
  return peers === null && numbers.length === given.length ? 1 : 0;
}

function named(given: readonly RawPeer[], { peers }: PeerNumberingHints): PeerDirectory {
  const order = new Intl.Collator('en', { numeric: true });
  const names = given.map(String).sort(order.compare);
  for (let i = names.length; i < (peers ?? 0); i++) names.push(`peer ${i + 1}`);
  const addresses = new Map(names.map((name, i) => [name, i + 1]));
  return { names, isNamed: true, addressOf: (raw) => addresses.get(String(raw)) as Address };
}
