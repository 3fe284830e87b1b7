import type { Json } from '#lib/json';
import type { RuleFacts } from '#simulator/actor';
import { type Address, formatAddress } from '#simulator/address';
import { type Micros, microsToMs } from '#simulator/time';
import type { Ballot } from './ballot.ts';
import { decodeOperation } from './kv/operation.ts';
import { joinPhrases, type Phrase, type PhraseOrString, phrase } from './phrase.ts';
import { decodeReconfiguration, formatReconfiguration } from './reconfiguration.ts';
import type { Tally } from './ruleFacts.ts';
import { NO_OP, type Value } from './value.ts';

/** The type of a rule description, and text helpers shared by all protocols. */

/** Facts that a rule cannot know. They are added when its event is described. */
export type ContextFacts = {
  /** The size of the cluster. */
  servers?: number;
  /** The proposer's state before the event. */
  phase?: string | undefined;
  /** The promised ballot that made an acceptor reject the request. */
  behind?: Ballot | undefined;
  /** Whether the acceptor has lost an earlier promise. */
  forgot?: boolean;
  /**
   * Whether timers fire only when the user or a script says so. A sentence must then not claim that
   * time has run out.
   */
  hasManualTimers?: boolean;
  /** Whether a bug is enabled. A sentence then gives no reason that holds only for the correct rules. */
  hasBug?: boolean;
};

/**
 * A function that returns the sentence describing a rule, including the comparison that triggered
 * it. `me` is the server's name, such as "S3".
 */
export type Sentence<Facts> = (because: Facts & ContextFacts, me: string) => PhraseOrString;

/** A description for every rule in `Facts`, a map from rule id to that rule's facts. */
export type RuleDescriptions<Facts> = {
  readonly [Rule in keyof Facts]: Sentence<Facts[Rule]>;
};

/** The description of any rule. Callers must pass it the facts that this rule reported. */
export type RuleDescription = {
  // It is declared as a method, so that descriptions which take one rule's own facts are assignable
  // to it.
  describe(because: RuleFacts, me: string): PhraseOrString;
}['describe'];

// ---- values and numbers --------------------------------------------------------------------------------------------

/**
 * Formats a value on one line. A long value is truncated and followed by its length, if that makes
 * the result shorter.
 */
export function formatShortValue(value: string): string {
  if (value === '') return 'the empty value';
  const ending = `… (${formatThousands(value.length)} characters)`;
  const toLine = (text: string): string => text.replace(/\s/g, ' ');
  if (value.length <= TRUNCATED_LENGTH + ending.length) return toLine(value);
  // Drop half a surrogate pair at the cut.
  const head = value.slice(0, TRUNCATED_LENGTH).replace(/[\uD800-\uDBFF]$/, '');
  return `${toLine(head)}${ending}`;
}

/** Formats an integer with non-breaking spaces between the thousands, such as "12 345". */
export function formatThousands(integer: number): string {
  return String(integer).replace(/\B(?=(\d{3})+$)/g, '\u00a0');
}

const TRUNCATED_LENGTH = 12;

/** Formats a count with its noun, such as "1 scout" or "0 scouts". */
export const pluralize = (count: number, noun: string): string =>
  `${count} ${count === 1 ? noun : `${noun}s`}`;

/** Formats a delay such as "in 25 ms", rounded up. */
export const formatCountdown = (delay: Micros): string =>
  `in ${formatThousands(Math.max(0, Math.ceil(microsToMs(delay))))}\u00a0ms`;

/** Formats a range of slots, such as "slot 3" or "slots 3 to 5". */
export function formatSlotRange(first: number, last: number): string {
  return first === last ? `slot ${first}` : `slots ${first} to ${last}`;
}

// ---- sentence fragments ----

/**
 * A sentence on what a server does, which ends with the correct rule's reason unless a bug is
 * enabled. The reason begins with its own punctuation, as in ": every server has applied it".
 */
export const explainAction = (
  { hasBug }: ContextFacts,
  deed: PhraseOrString,
  reason: PhraseOrString,
): Phrase => phrase`${deed}${hasBug ? '' : reason}.`;

export function formatTally({ count, majority }: Tally): string {
  return count > majority
    ? `it already had the ${majority} it needs`
    : `${count} of the ${majority} it needs`;
}

/**
 * Formats a count of replies as "3 of 5 servers" if the size of the cluster is known, and as "3
 * servers" otherwise.
 */
export function formatCountOfServers({ count, servers }: Tally & ContextFacts): string {
  return servers ? `${count} of ${servers} servers` : pluralize(count, 'server');
}

/** Whether a tally is a real majority. A bug can settle for fewer replies, or be wrong about how many it needs. */
export const isMajority = ({ count, majority, servers = 0 }: Tally & ContextFacts): boolean =>
  count >= majority && 2 * count > servers;

/**
 * Whether a count of replies looks like a majority but may not be one, because an enabled bug can
 * count a reply twice, a stale reply or a rejection. Captions leave such a count out.
 */
export const isDoubtfulMajority = (because: Tally & ContextFacts): boolean =>
  because.hasBug === true && isMajority(because);

/**
 * Returns the end of a clause such as "S1 has promises from …". That is "2 of 3 servers, a
 * majority" or, if a bug settles for fewer, "only 1 of 3 servers, but treats that as enough".
 * @param counted the words for the servers that replied
 */
export function formatMajority(
  because: Tally & ContextFacts,
  counted: string = formatCountOfServers(because),
): string {
  return isMajority(because)
    ? `${counted}, a majority`
    : `only ${counted}, but treats that as enough`;
}

export function formatPossessive(from: Address | null, me: string): string {
  return formatServer(from) === me ? 'its own' : `${formatServer(from)}’s`;
}

/** Joins items into a list such as "S1", "S1 and S3" or "S1, S2 and S3". */
export function formatList(items: readonly string[], conjunction: 'and' | 'or' = 'and'): string {
  return items.length === 0 ? 'nobody' : LIST_FORMATS[conjunction].format(items);
}

/**
 * The formatters for lists. They use British English, which puts no comma before the conjunction.
 */
const LIST_FORMATS = {
  and: new Intl.ListFormat('en-GB'),
  or: new Intl.ListFormat('en-GB', { type: 'disjunction' }),
};

export function formatValue(value: Value | null): string {
  return value === null ? 'nothing' : formatOperation(value);
}

/** A log entry as a noun in a sentence: "a=1", "the no-op", or “get a” in quotes, which would otherwise read as a verb. */
export function nameValue(value: Value | null): Phrase {
  if (value === null) return phrase`nothing`;
  if (value === NO_OP) return { ...phrase`the no-op`, namedValue: value };
  const text = formatOperation(value);
  const isGet = decodeOperation(value)?.op === 'get';
  return { ...phrase`${isGet ? `“${text}”` : text}`, namedValue: value };
}

/**
 * Names a log entry that is only now being proposed. It is like `nameValue`, except that a no-op is
 * called "a no-op".
 */
export const nameNewValue = (value: Value | null): Phrase =>
  value === NO_OP ? { ...phrase`a no-op`, namedValue: value } : nameValue(value);

/** Names several log entries in a sentence, such as "a=1 and b=2" or "a=1, a no-op and b=2". */
export function nameValues(values: readonly Value[]): Phrase {
  const names = values.map(nameNewValue);
  if (names.length < 2) return joinPhrases(names);
  return phrase`${joinPhrases(names.slice(0, -1))} and ${names.at(-1) as Phrase}`;
}

/** A log entry as the diagrams write it: `a=1`, `a+=1`, `get a` or “use S2–S4”. Other values are only shortened. */
export function formatOperation(entry: Value): string {
  const members = decodeReconfiguration(entry);
  // Without the quotes, its words would run into those of the sentence.
  if (members) return `“${formatReconfiguration(members)}”`;
  const operation = decodeOperation(entry);
  if (!operation) return formatShortValue(entry);
  const { op, key, value } = operation;
  const shorten = (text: string): string => (text === '' ? '""' : formatShortValue(text));
  if (op === 'get') return `get ${shorten(key)}`;
  return `${shorten(key)}${op === 'put' ? '=' : '+='}${shorten(value)}`;
}

export function formatServer(server: Address | null): string {
  return server === null ? 'a server' : formatAddress(server);
}

/** Formats servers as "S1, S2 or S3", to follow a negation such as "has no reply from". */
export function formatAnyServer(servers: readonly Address[]): string {
  return formatList(servers.map(formatAddress), 'or');
}

export function formatServers(servers: readonly Address[]): string {
  return formatList(servers.map(formatAddress));
}

/**
 * Returns a fact as a ballot, or null if it is not one. Use it for the facts of a rule whose type
 * is not known.
 */
export function readBallot(fact: Json | undefined): Ballot | null {
  if (typeof fact !== 'object' || fact === null || !('round' in fact) || !('server' in fact))
    return null;
  const { round, server: owner } = fact;
  return typeof round === 'number' && typeof owner === 'number' ? { round, server: owner } : null;
}
