import { isJsonEqual } from '#lib/json';
import type { RuleFacts } from '#simulator/actor';
import { type Address, formatAddress } from '#simulator/address';
import { inInstance, type PhraseOrString, phrase } from '../phrase.ts';
import {
  type ContextFacts,
  formatServers,
  formatShortValue,
  nameNewValue,
  nameValue,
  type RuleDescription,
  type RuleDescriptions,
} from '../ruleText.ts';
import type { Value } from '../value.ts';
import { decodeOperation, isFormerClerk } from './operation.ts';
import type { KvRuleFacts } from './ruleFacts.ts';

// All English descriptions of the rules of clerks and key/value servers.

export type KvRuleId = keyof KvRuleFacts;

export const KV_RULE_DESCRIPTIONS: RuleDescriptions<KvRuleFacts> = {
  'clerk.call': ({ operation, to, among, servers }, me) =>
    phrase`${me} sends the request ${formatCall(operation)} to ${describeTargets(to, among, servers)}.`,
  'clerk.queue': ({ waiting, isCalling }, me) =>
    phrase`${me} ${isCalling ? 'is still waiting for an answer' : 'pauses before its next request'}, so the new request is queued at position ${waiting}.`,
  'clerk.retry': ({ operation, silent, to, servers }, me) =>
    phrase`${me} has no reply from ${formatTargets(silent, servers, 'any server')} to its request ${formatCall(operation)}: it ${isJsonEqual(silent, to) ? 'retransmits' : `tries ${formatTargets(to, servers)}`}, without knowing whether the request took effect.`,
  'clerk.return': ({ operation, from, result, ...context }, me) =>
    phrase`${me} gets a reply from ${formatAddress(from)}: ${formatAnswer(operation, result, context)}.`,
  'clerk.ignoreReply': ({ from }, me) =>
    phrase`${me} ignores ${formatAddress(from)}’s reply: ${me} already has an answer to that request.`,
  'replica.propose': ({ operation, seq }, me) =>
    phrase`${me} proposes ${formatCall(operation)}${inInstance(seq)}, the next one it believes to be free.`,
  'replica.proposeAgain': ({ operation, lost, seq }, me) =>
    phrase`${me} lost instance ${lost} to another value: it proposes ${formatCall(operation)}${inInstance(seq)} instead.`,
  'replica.pending': ({ operation }, me) =>
    phrase`${me} receives the request for ${formatCall(operation)} again. That request is still pending, so ${me} starts no new instance.`,
  'replica.duplicate': ({ operation, isLatest, source }, me) => {
    const call = formatCall(operation);
    if (source === 'store')
      return phrase`${me} answers ${call} from its own store, without going through the log.`;
    if (source === 'proposal')
      return phrase`${me} has only proposed ${call}, but replies as if it had applied it.`;
    return isLatest
      ? phrase`${me} has applied ${call} before: it resends the cached reply and changes nothing.`
      : describeOldRequest(operation, me);
  },
  'replica.heard': ({ max, applied }, me) =>
    phrase`${me} has heard of instance ${max} and has applied ${upTo(applied)}: it starts checking for decisions.`,
  'replica.poll': ({ waitsFor, pollMs, hasBug }, me) => {
    const waits = hasBug
      ? phrase`is still waiting for instance ${waitsFor}`
      : phrase`knows of no decision${inInstance(waitsFor)} yet`;
    return phrase`${me} ${waits}, and checks again in ${pollMs} ms.`;
  },
  'replica.apply': ({ operation, seq }, me) =>
    phrase`${me} applies instance ${seq}: ${formatEntry(operation)}.`,
  'replica.skipRepeated': ({ operation, seq }, me) =>
    phrase`${me} skips instance ${seq}: ${formatCall(operation)} appears earlier in the log and is applied only once.`,
  'replica.fillHole': ({ seq, waitedMs }, me) =>
    phrase`${me} has applied nothing for ${waitedMs} ms: it proposes a no-op${inInstance(seq)}, to learn what is decided there or to fill the hole.`,
  'service.take': ({ operation, repliesEarly }, me) =>
    phrase`${me} believes it leads, so it handles ${formatCall(operation)} and ${repliesEarly ? 'replies at once, without waiting for the log' : phrase`will reply after applying that request`}.`,
  'service.duplicate': ({ operation, isLatest, isUnanswered }, me) =>
    isLatest || isUnanswered
      ? phrase`${me} has applied ${formatCall(operation)} before: it ${isLatest ? 'resends the cached reply' : 'sends no reply'} and proposes nothing.`
      : describeOldRequest(operation, me),
  'service.apply': ({ operation, slot }, me) =>
    phrase`${me} applies slot ${slot}: ${formatEntry(operation)}.`,
  'service.skipRepeated': ({ operation, slot, appliedAgain }, me) =>
    appliedAgain
      ? phrase`${me} applies slot ${slot}: ${formatEntry(operation)}.`
      : phrase`${me} skips slot ${slot}: ${formatCall(operation)} appears earlier in the log and is applied only once.`,
};

/**
 * Returns the sentence that describes a rule of a clerk or a key/value server, or null for any
 * other rule.
 */
export function describeKvRule(
  rule: string,
  because: RuleFacts,
  me: string,
): PhraseOrString | null {
  const sentences: Readonly<Record<string, RuleDescription>> = KV_RULE_DESCRIPTIONS;
  return Object.hasOwn(sentences, rule) ? (sentences[rule]?.(because, me) ?? null) : null;
}

const formatCall = (encoded: Value | null): PhraseOrString =>
  encoded !== null ? nameValue(encoded) : 'a request';

/**
 * Names a log entry in a sentence, such as "C1’s request a=1". If none of the run's clients sent
 * the entry, no client is named.
 */
function formatEntry(encoded: Value): PhraseOrString {
  const operation = decodeOperation(encoded);
  return operation && !isFormerClerk(operation.clerk)
    ? phrase`${formatAddress(operation.clerk)}’s request ${nameValue(encoded)}`
    : nameNewValue(encoded);
}

/**
 * Returns a clause on a request's answer, such as "a=1 succeeded" or "“get a” returns x". While a
 * bug is enabled, a write only "is answered", because it may never take effect.
 */
export function formatAnswer(
  encoded: Value | null,
  result: string | null,
  { hasBug }: ContextFacts,
): PhraseOrString {
  const operation = encoded !== null ? decodeOperation(encoded) : null;
  if (operation?.op !== 'get')
    return phrase`${formatCall(encoded)} ${hasBug ? 'is answered' : 'succeeded'}`;
  return result !== null
    ? phrase`${formatCall(encoded)} returns ${formatShortValue(result)}`
    : phrase`${formatCall(encoded)} finds nothing`;
}

/**
 * Describes a server ignoring a clerk's old request. A newer call shows that the clerk got the
 * earlier reply, so the old request needs no answer.
 */
function describeOldRequest(encoded: Value, me: string): PhraseOrString {
  const operation = decodeOperation(encoded);
  const clerk = operation ? formatAddress(operation.clerk) : 'its clerk';
  return phrase`${me} ignores an old request for ${formatCall(encoded)}: ${clerk} has already received the reply.`;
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
    ? `${formatTargets(among, clusterSize)} in turn until one replies, ${first} first`
    : first;
}

function formatTargets(
  targets: readonly Address[],
  clusterSize?: number,
  all = 'all servers',
): string {
  if (targets.length > 1 && targets.length === clusterSize) return all;
  return targets.length > 0 ? formatServers(targets) : 'a server';
}

const upTo = (applied: number) => (applied >= 0 ? `everything up to ${applied}` : 'nothing yet');
