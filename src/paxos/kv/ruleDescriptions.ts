import { isJsonEqual } from '../../lib/json';
import type { RuleFacts } from '../../sim/actor';
import { type Address, formatAddress } from '../../sim/address';
import { type PhraseOrString, phrase } from '../phrase';
import { formatServers, formatShortValue, type RuleDescription, type Sentence } from '../ruleText';
import type { Value } from '../value';
import { formatOperation } from './formatOperation';
import { decodeOperation } from './operation';
import type { KvRuleFacts } from './ruleFacts';

// All English descriptions of the rules of clerks and key/value servers.

export type KvRuleId = keyof KvRuleFacts;

export const KV_RULE_DESCRIPTIONS: { readonly [Rule in KvRuleId]: Sentence<KvRuleFacts[Rule]> } = {
  'clerk.call': ({ operation, to, among, servers }, me) =>
    phrase`${me} calls ${formatCall(operation)} and asks ${describeTargets(to, among, servers)}.`,
  'clerk.queue': ({ waiting, isCalling }, me) =>
    phrase`${me} ${isCalling ? 'has a call outstanding' : 'pauses before its next call'}: this one waits its turn, number ${waiting} in line.`,
  'clerk.retry': ({ operation, silent, to, servers }, me) =>
    phrase`${me} has no answer from ${formatTargets(silent, servers)} to ${formatCall(operation)}: it asks ${isJsonEqual(silent, to) ? 'again' : formatTargets(to, servers)}, not knowing whether it was done.`,
  'clerk.return': ({ operation, from, result }, me) =>
    phrase`${me} gets its answer from ${formatAddress(from)}: ${formatAnswer(operation, result)}.`,
  'clerk.ignoreReply': ({ from }, me) =>
    phrase`${me} ignores ${formatAddress(from)}’s reply: that call has been answered already.`,
  'replica.propose': ({ operation, seq }, me) =>
    phrase`${me} takes instance ${seq} for the next free one and proposes ${formatCall(operation)} there.`,
  'replica.proposeAgain': ({ operation, lost, seq }, me) =>
    phrase`${me} did not get instance ${lost}, where something else is decided: it proposes ${formatCall(operation)} for ${seq} instead.`,
  'replica.pending': ({ operation }, me) =>
    phrase`${me} is asked for ${formatCall(operation)} again and is already working on it: it starts nothing new.`,
  'replica.duplicate': ({ operation, isLatest }, me) =>
    !isLatest
      ? describeOldRequest(operation, me)
      : phrase`${me} has applied ${formatCall(operation)} before: it repeats the answer and changes nothing.`,
  'replica.heard': ({ max, applied }, me) =>
    phrase`${me} has heard of instance ${max} and has applied ${upTo(applied)}: it begins to look at Status.`,
  'replica.poll': ({ waitsFor, pollMs }, me) =>
    phrase`${me} looks at Status: it does not know yet what is decided in instance ${waitsFor}; it looks again in ${pollMs} ms.`,
  'replica.apply': ({ operation, seq }, me) =>
    phrase`${me} applies instance ${seq}: ${formatEntry(operation)}.`,
  'replica.skipRepeated': ({ operation, seq }, me) =>
    phrase`${me} skips instance ${seq}: ${formatCall(operation)} stood earlier in the log and counts once.`,
  'replica.fillHole': ({ seq, waitedMs }, me) =>
    phrase`${me} has applied nothing for ${waitedMs} ms: it calls Start(${seq}, no-op), to learn what is decided there or to fill the hole.`,
  'service.take': ({ operation }, me) =>
    phrase`${me} leads, so it takes ${formatCall(operation)} in hand and will answer once it is applied.`,
  'service.duplicate': ({ operation, isLatest }, me) =>
    !isLatest
      ? describeOldRequest(operation, me)
      : phrase`${me} has applied ${formatCall(operation)} before: it repeats the answer and proposes nothing.`,
  'service.apply': ({ operation, slot }, me) =>
    phrase`${me} applies slot ${slot}: ${formatEntry(operation)}.`,
  'service.skipRepeated': ({ operation, slot, appliedAgain }, me) =>
    appliedAgain
      ? phrase`${me} applies slot ${slot}: ${formatEntry(operation)}.`
      : phrase`${me} passes over slot ${slot}: ${formatCall(operation)} stood earlier in the log and counts once.`,
};

/** Null if the rule is not a clerk or replica rule. */
export function describeKvRule(
  rule: string,
  because: RuleFacts,
  me: string,
): PhraseOrString | null {
  const sentences: Readonly<Record<string, RuleDescription['sentence']>> = KV_RULE_DESCRIPTIONS;
  return Object.hasOwn(sentences, rule) ? (sentences[rule]?.(because, me) ?? null) : null;
}

function formatCall(encoded: Value | null): string {
  return encoded !== null ? formatOperation(encoded) : 'a call';
}

function formatEntry(encoded: Value): string {
  const operation = decodeOperation(encoded);
  return operation
    ? `${formatCall(encoded)} of ${formatAddress(operation.clerk)}`
    : formatCall(encoded);
}

function formatAnswer(encoded: Value | null, result: string | null): string {
  const operation = encoded !== null ? decodeOperation(encoded) : null;
  if (operation?.op !== 'get') return `${formatCall(encoded)} is done`;
  return result !== null
    ? `${formatCall(encoded)} is ${formatShortValue(result)}`
    : `${formatCall(encoded)} finds nothing`;
}

/** A newer call shows that the clerk got the earlier reply, so an old request needs no answer. */
function describeOldRequest(encoded: Value, me: string): string {
  const operation = decodeOperation(encoded);
  const clerk = operation ? formatAddress(operation.clerk) : 'its clerk';
  return `${me} ignores an old request for ${formatCall(encoded)}: ${clerk} was answered long ago.`;
}

/** Describes which servers a clerk contacts, now and on retries. */
function describeTargets(
  to: readonly Address[],
  among: readonly Address[],
  clusterSize?: number,
): string {
  const first = formatTargets(to, clusterSize);
  if (to.length > 1) return `${first} at once`;
  return among.length > 1
    ? `${formatTargets(among, clusterSize)} in turn until one answers, ${first} first`
    : first;
}

function formatTargets(targets: readonly Address[], clusterSize?: number): string {
  if (targets.length > 1 && targets.length === clusterSize) return 'all servers';
  return targets.length > 0 ? formatServers(targets) : 'a server';
}

const upTo = (applied: number) => (applied >= 0 ? `everything up to ${applied}` : 'nothing yet');
