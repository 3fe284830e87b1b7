import type { Json } from '../lib/json';
import type { RuleFacts } from '../sim/actor';
import { formatAddress } from '../sim/address';
import { type Ballot, formatBallot } from './ballot';
import type { PhraseOrString } from './phrase';
import type { Vote } from './vote';

/** The type of a rule description, and text helpers shared by all protocols. */

export interface RuleDescription {
  /** A few words, for lists and tooltips. */
  readonly title: string;
  /**
   * Describes what happened and which comparison caused it. `me` is the server's name, such as
   * "S3". Callers may add facts that rules do not know: `servers` (cluster size), `phase` (the
   * proposer's previous state), `behind` (the promise that caused a rejection) and `forgot`
   * (whether the acceptor lost an earlier promise).
   */
  sentence(because: RuleFacts, me: string): PhraseOrString;
}

// ---- values and numbers --------------------------------------------------------------------------------------------

/** Puts a value on one line. Long values are truncated and followed by their length. */
export function formatShortValue(value: string): string {
  if (value === '') return 'the empty value';
  const line = value.slice(0, MAX_FULL_LENGTH + 1).replace(/\s/g, ' ');
  if (value.length <= MAX_FULL_LENGTH) return line;
  // Drop half a surrogate pair at the cut.
  const head = line.slice(0, TRUNCATED_LENGTH).replace(/[\uD800-\uDBFF]$/, '');
  return `${head}… (${formatThousands(value.length)} characters)`;
}

/** "12 345", with non-breaking spaces. */
export function formatThousands(integer: number): string {
  return String(integer).replace(/\B(?=(\d{3})+$)/g, '\u00a0');
}

/** Longer values are truncated well below this, to leave room for their length. */
const MAX_FULL_LENGTH = 24;
const TRUNCATED_LENGTH = 12;

/** "slot 3", "slots 3 to 5". */
export function formatSlotRange(first: number, last: number): string {
  return first === last ? `slot ${first}` : `slots ${first} to ${last}`;
}

// ---- sentence fragments ----

export function formatTally(because: RuleFacts): string {
  const [counted, needed] = [readNumber(because.count), readNumber(because.majority)];
  return counted > needed
    ? `it has the ${needed} it needs already`
    : `${counted} of the ${needed} it needs`;
}

/** "3 of 5" where the size of the cluster is known, else "3 servers". */
export function formatCountOfServers(because: RuleFacts): string {
  const all = readNumber(because.servers);
  return all > 0
    ? `${readNumber(because.count)} of ${all}`
    : `${readNumber(because.count)} servers`;
}

export function formatMajority(because: RuleFacts): string {
  return `${formatCountOfServers(because)}, a majority`;
}

export function formatPossessive(from: Json | undefined, me: string): string {
  return serverText(from) === me ? 'its own' : `${serverText(from)}’s`;
}

// ---- reading untyped rule facts ----

export function readBallot(fact: Json | undefined): Ballot | null {
  if (typeof fact !== 'object' || fact === null || !('round' in fact) || !('server' in fact))
    return null;
  const { round, server: owner } = fact;
  return typeof round === 'number' && typeof owner === 'number' ? { round, server: owner } : null;
}

/** "S1", "S1 and S3", "S1, S2 and S3". */
export function formatList(items: readonly string[]): string {
  const last = items.at(-1) ?? 'nobody';
  return items.length < 2 ? last : `${items.slice(0, -1).join(', ')} and ${last}`;
}

/** "2.S3", or "–" for none. */
export function ballotText(fact: Json | undefined): string {
  return formatBallot(readBallot(fact));
}

export function readVote(fact: Json | undefined): Vote | null {
  if (typeof fact !== 'object' || fact === null || !('ballot' in fact) || !('value' in fact))
    return null;
  const votedAt = readBallot(fact.ballot);
  return votedAt && typeof fact.value === 'string' ? { ballot: votedAt, value: fact.value } : null;
}

export function valueText(fact: Json | undefined): string {
  return typeof fact === 'string' ? formatShortValue(fact) : 'nothing';
}

export function serverText(fact: Json | undefined): string {
  return typeof fact === 'number' ? formatAddress(fact) : 'a server';
}

export function readNumber(fact: Json | undefined): number {
  return typeof fact === 'number' ? fact : 0;
}
