import { memoize } from '#lib/memoize';
import { type Address, formatAddress, parseAddress } from '#simulator/address';
import type { Value } from './value.ts';

/** A command that changes the membership. The leaders are unchanged if omitted. */
export interface Reconfiguration {
  readonly acceptors: readonly Address[];
  readonly leaders?: readonly Address[];
}

const ENTRY_PATTERN = /^reconfigure\(([S\d ]+)(?:, leaders ([S\d ]+))?\)$/;

/** Encodes a log entry such as `reconfigure(S1 S2 S4)` or `reconfigure(S1 S2 S4, leaders S1)`. */
export function encodeReconfiguration({ acceptors, leaders }: Reconfiguration): Value {
  const named = leaders ? `, leaders ${encodeServers(leaders)}` : '';
  return `reconfigure(${encodeServers(acceptors)}${named})`;
}

/** Decodes a log entry into a reconfiguration, or returns null for any other command. */
export const decodeReconfiguration = memoize(parse, 100);

function parse(entry: Value): Reconfiguration | null {
  const [, acceptors = '', leaders] = ENTRY_PATTERN.exec(entry) ?? [];
  const voters = parseServers(acceptors);
  if (!voters) return null;
  if (leaders === undefined) return { acceptors: voters };
  const named = parseServers(leaders);
  return named && { acceptors: voters, leaders: named };
}

/**
 * Parses a list of server names separated by spaces. Returns null unless the servers are distinct
 * and ascending.
 */
function parseServers(text: string): readonly Address[] | null {
  const servers = text.split(' ').map(parseAddress);
  const isAscending = servers.every(
    (server, i) => server !== null && server > (servers[i - 1] ?? 0),
  );
  return isAscending ? (servers as readonly Address[]) : null;
}

const encodeServers = (servers: readonly Address[]) =>
  [...new Set(servers)]
    .sort((a, b) => a - b)
    .map(formatAddress)
    .join(' ');

/** Formats a reconfiguration as `use S2,S3,S5`, followed by `led by S1` if it names new leaders. */
export function formatReconfiguration({ acceptors, leaders }: Reconfiguration): string {
  const led = leaders ? ` led by ${abbreviateServers(leaders)}` : '';
  return `use ${abbreviateServers(acceptors)}${led}`;
}

/**
 * Formats servers as `S2,S3,S5`, or as `S4–S6` for three or more consecutive ones. `servers` must
 * be in ascending order.
 */
export function abbreviateServers(servers: readonly Address[]): string {
  const names = servers.map(formatAddress);
  return isServerRange(servers) ? `${names[0]}–${names.at(-1)}` : names.join();
}

/** Whether these are three or more servers with consecutive numbers. */
export function isServerRange(servers: readonly Address[]): boolean {
  return servers.length > 2 && servers.every((server, i) => server - i === servers[0]);
}
