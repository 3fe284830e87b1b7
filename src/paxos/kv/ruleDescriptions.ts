import type { Json } from '../../lib/json';
import type { RuleFacts } from '../../sim/actor';
import { formatAddress } from '../../sim/address';
import { type PhraseOrString, say } from '../phrase';
import { formatList, formatShortValue } from '../ruleText';
import { formatOperation } from './formatOperation';
import { decodeOperation } from './operation';

/** Ids of the clerk and replica rules. This file holds all of their English descriptions. */

export type KvRuleId =
  | 'clerk.call'
  | 'clerk.queue'
  | 'clerk.retry'
  | 'clerk.return'
  | 'clerk.ignoreReply'
  | 'replica.propose'
  | 'replica.proposeAgain'
  | 'replica.pending'
  | 'replica.duplicate'
  | 'replica.heard'
  | 'replica.poll'
  | 'replica.apply'
  | 'replica.skipRepeated'
  | 'replica.fillHole'
  | 'service.take'
  | 'service.duplicate'
  | 'service.apply'
  | 'service.skipRepeated';

type Sentence = (because: RuleFacts, me: string) => PhraseOrString;

export const KV_RULE_DESCRIPTIONS: Readonly<Record<KvRuleId, Sentence>> = {
  'clerk.call': ({ operation, to, among, servers }, me) =>
    say`${me} calls ${formatCall(operation)} and asks ${asked(to, among, servers)}.`,
  'clerk.queue': ({ waiting, isCalling }, me) =>
    say`${me} ${isCalling === false ? 'pauses before its next call' : 'has a call outstanding'}: this one waits its turn, number ${count(waiting)} in line.`,
  'clerk.retry': ({ operation, silent, to, servers }, me) =>
    say`${me} has no answer from ${formatServers(silent, servers)} to ${formatCall(operation)}: it asks ${isSame(silent, to) ? 'again' : formatServers(to, servers)}, not knowing whether it was done.`,
  'clerk.return': ({ operation, from, result }, me) =>
    say`${me} gets its answer from ${formatServers(from)}: ${formatAnswer(operation, result)}.`,
  'clerk.ignoreReply': ({ from }, me) =>
    say`${me} ignores ${formatServers(from)}’s reply: that call has been answered already.`,
  'replica.propose': ({ operation, seq }, me) =>
    say`${me} takes instance ${count(seq)} for the next free one and proposes ${formatCall(operation)} there.`,
  'replica.proposeAgain': ({ operation, lost, seq }, me) =>
    say`${me} did not get instance ${count(lost)}, where something else is decided: it proposes ${formatCall(operation)} for ${count(seq)} instead.`,
  'replica.pending': ({ operation }, me) =>
    say`${me} is asked for ${formatCall(operation)} again and is already working on it: it starts nothing new.`,
  'replica.duplicate': ({ operation, isLatest }, me) =>
    isLatest === false
      ? describeOldRequest(operation, me)
      : say`${me} has applied ${formatCall(operation)} before: it repeats the answer and changes nothing.`,
  'replica.heard': ({ max, applied }, me) =>
    say`${me} has heard of instance ${count(max)} and has applied ${upTo(applied)}: it begins to look at Status.`,
  'replica.poll': ({ waitsFor, pollMs }, me) =>
    say`${me} looks at Status: it does not know yet what is decided in instance ${count(waitsFor)}; it looks again in ${count(pollMs)} ms.`,
  'replica.apply': ({ operation, seq }, me) =>
    say`${me} applies instance ${count(seq)}: ${formatEntry(operation)}.`,
  'replica.skipRepeated': ({ operation, seq }, me) =>
    say`${me} skips instance ${count(seq)}: ${formatCall(operation)} stood earlier in the log and counts once.`,
  'replica.fillHole': ({ seq, waitedMs }, me) =>
    say`${me} has applied nothing for ${count(waitedMs)} ms: it calls Start(${count(seq)}, no-op), to learn what is decided there or to fill the hole.`,
  'service.take': ({ operation }, me) =>
    say`${me} leads, so it takes ${formatCall(operation)} in hand and will answer once it is applied.`,
  'service.duplicate': ({ operation, isLatest }, me) =>
    isLatest === false
      ? describeOldRequest(operation, me)
      : say`${me} has applied ${formatCall(operation)} before: it repeats the answer and proposes nothing.`,
  'service.apply': ({ operation, slot }, me) =>
    say`${me} applies slot ${count(slot)}: ${formatEntry(operation)}.`,
  'service.skipRepeated': ({ operation, slot }, me) =>
    say`${me} passes over slot ${count(slot)}: ${formatCall(operation)} stood earlier in the log and counts once.`,
};

/** Null if the rule is not a clerk or replica rule. */
export function describeKvRule(
  rule: string,
  because: RuleFacts,
  me: string,
): PhraseOrString | null {
  return Object.hasOwn(KV_RULE_DESCRIPTIONS, rule)
    ? KV_RULE_DESCRIPTIONS[rule as KvRuleId](because, me)
    : null;
}

function formatCall(written: Json | undefined): string {
  return typeof written === 'string' ? formatOperation(written) : 'a call';
}

function formatEntry(written: Json | undefined): string {
  const operation = typeof written === 'string' ? decodeOperation(written) : null;
  return operation
    ? `${formatCall(written)} of ${formatAddress(operation.clerk)}`
    : formatCall(written);
}

function formatAnswer(written: Json | undefined, result: Json | undefined): string {
  const operation = typeof written === 'string' ? decodeOperation(written) : null;
  if (operation?.op !== 'get') return `${formatCall(written)} is done`;
  return typeof result === 'string'
    ? `${formatCall(written)} is ${formatShortValue(result)}`
    : `${formatCall(written)} finds nothing`;
}

/** A newer call shows that the clerk got the earlier reply, so an old request needs no answer. */
function describeOldRequest(written: Json | undefined, me: string): string {
  const operation = typeof written === 'string' ? decodeOperation(written) : null;
  const clerk = operation ? formatAddress(operation.clerk) : 'its clerk';
  return `${me} ignores an old request for ${formatCall(written)}: ${clerk} was answered long ago.`;
}

/** Describes which servers a clerk contacts, now and on retries. */
function asked(to: Json | undefined, among: Json | undefined, servers: Json | undefined): string {
  if (addresses(to).length > 1) return `${formatServers(to, servers)} at once`;
  return addresses(among).length > 1
    ? `${formatServers(among, servers)} in turn until one answers, ${formatServers(to, servers)} first`
    : formatServers(to, servers);
}

/** @param servers the cluster size, if known */
function formatServers(asked: Json | undefined, servers?: Json): string {
  const named = addresses(asked);
  if (named.length > 1 && named.length === servers) return 'all servers';
  return named.length > 0 ? formatList(named.map(formatAddress)) : 'a server';
}

function addresses(asked: Json | undefined): readonly number[] {
  const all = Array.isArray(asked) ? (asked as readonly Json[]) : [asked];
  return all.filter((one) => typeof one === 'number');
}

const isSame = (one: Json | undefined, other: Json | undefined) =>
  JSON.stringify(one) === JSON.stringify(other);

function count(fact: Json | undefined): number {
  return typeof fact === 'number' ? fact : 0;
}

function upTo(applied: Json | undefined): string {
  return typeof applied === 'number' && applied >= 0
    ? `everything up to ${applied}`
    : 'nothing yet';
}
