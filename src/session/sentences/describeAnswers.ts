import { min } from 'd3-array';
import { formatList, formatShortValue } from '../../paxos/ruleText';
import type { ClerkCall } from '../../protocol-api/clerkCalls';
import type { Snapshot } from '../../scenario/run';
import { formatAddress } from '../../sim/address';
import type { RequestRoute } from '../facts/explainRequest';
import { isOrAre } from '../snapshot/obstacles';
import type { Consequence, OutcomeSource } from './consequences';

const isAnswered = ({ returnedAt }: ClerkCall): boolean => returnedAt !== null;
const isAnsweredGet = (call: ClerkCall): boolean => call.op === 'get' && isAnswered(call);

/** Undefined for a value that was proposed directly at a server. */
export function findCall({ facts }: Snapshot, { first }: RequestRoute): ClerkCall | undefined {
  if (first.message.kind !== 'request') return undefined;
  const { clerk, id } = first.message.operation;
  return facts.calls.findLast((call) => call.clerk === clerk && call.id === id);
}

/** Each client's last call, if it is one of the latest requests or ran at the same time. */
function listLatestCalls({ snapshot, requests }: OutcomeSource): readonly ClerkCall[] {
  const start = min(requests, (request) => findCall(snapshot, request)?.calledAt);
  if (start === undefined) return [];
  return snapshot.world.clerks
    .flatMap(({ address }) => snapshot.facts.calls.findLast(({ clerk }) => clerk === address) ?? [])
    .filter(({ calledAt, returnedAt }) => calledAt >= start || (returnedAt ?? Infinity) > start);
}

export function describeGet({ clerk, result }: ClerkCall): string {
  const outcome = result === null ? 'found nothing' : `returned ${formatShortValue(result)}`;
  return `${formatAddress(clerk)}’s Get ${outcome}`;
}

/** @param calls are all answered, or all open */
function describeClients(calls: readonly ClerkCall[]): string {
  const clients = formatList(calls.map(({ clerk }) => formatAddress(clerk)));
  if (!calls.some(isAnswered)) return `${clients} ${isOrAre(calls.length)} still waiting`;
  return `${clients} got ${calls.length > 1 ? 'their answers' : 'its answer'}`;
}

/** Whether a client's request was answered, and with what if it is a Get. */
export function describeAnswer(snapshot: Snapshot, request: RequestRoute): string {
  const call = findCall(snapshot, request) as ClerkCall;
  return isAnsweredGet(call) ? describeGet(call) : describeClients([call]);
}

/** What each of the latest Gets returned. */
export const describeGets = (source: OutcomeSource): readonly Consequence[] =>
  listLatestCalls(source)
    .filter(isAnsweredGet)
    .map((call) => ({ at: Infinity, text: describeGet(call), call, isRequired: true }));

/** What came of the latest calls. That a Put or an Append was answered is told only if there is room. */
export function describeAnswers(source: OutcomeSource): readonly Consequence[] {
  const calls = listLatestCalls(source).filter((call) => !isAnsweredGet(call));
  const describeGroup = (alike: readonly ClerkCall[], isRequired: boolean): Consequence[] =>
    alike.length > 0 ? [{ at: Infinity, text: describeClients(alike), isRequired }] : [];
  return [
    ...describeGets(source),
    ...describeGroup(calls.filter(isAnswered), false),
    ...describeGroup(
      calls.filter((call) => !isAnswered(call)),
      true,
    ),
  ];
}
