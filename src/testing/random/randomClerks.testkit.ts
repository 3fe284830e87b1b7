import * as fc from 'fast-check';
import { expect } from 'vitest';
import { checkLinearizability } from '#engine/safety/linearizability/check';
import type { Snapshot } from '#engine/scenario/run';
import { forEachEntry } from '#lib/intMap';
import { type ClerkCall, toLinearizabilityHistory } from '#protocols/api/clerkCalls';
import { getProtocol } from '#protocols/registry/protocols';
import { getKvState } from '#protocols/registry/serverQueries';
import { type AppendAnswer, decodeOperation } from '#protocols/shared/kv/index';
import { CLERK_ADDRESS_BASE } from '#simulator/address';
import type { UntimedClusterEvent } from '../engine/scenario/cluster.testkit.ts';
import { arbitraryNetwork, arbitraryTurn, pickItem } from './randomRun.testkit.ts';

// Generates clerk calls for random runs and checks their results.

/**
 * Generates the plan of a random run with clients: its cluster, its network and its user actions.
 * Most clusters are small, but some have up to nine servers. At most `maxEventsBefore` events
 * precede each action.
 */
export function arbitraryClerkPlan<V extends string>(verbs: readonly V[], maxEventsBefore: number) {
  return fc.record({
    peers: fc.oneof(
      { weight: 5, arbitrary: fc.integer({ min: 1, max: 5 }) },
      { weight: 1, arbitrary: fc.integer({ min: 6, max: 9 }) },
    ),
    clerks: fc.integer({ min: 1, max: 5 }),
    seed: fc.nat(),
    network: arbitraryNetwork([1, 3], 0.3),
    turns: fc.array(arbitraryTurn(verbs, maxEventsBefore), { minLength: 8, maxLength: 40 }),
  });
}

const KEYS = ['a', 'b', '__proto__'] as const;
const OPS = ['get', 'put', 'append', 'append'] as const;

/** Returns a pseudo-random, non-empty list of servers out of `count`, determined by `pick`. */
function serversFor(count: number, pick: number): number[] {
  const first = pick % count;
  return Array.from({ length: 1 + ((pick >> 4) % count) }, (_, i) => 1 + ((first + i) % count));
}

/**
 * Creates a pseudo-random client call whose written value is unique in the run. Unique values make
 * the history as informative as possible for the linearizability check.
 */
export function createUniqueCall(
  { world, facts, protocol }: Snapshot,
  pick: number,
  other: number,
): UntimedClusterEvent {
  const node = CLERK_ADDRESS_BASE + 1 + (pick % world.clerks.length);
  const op = pickItem(OPS, other) ?? 'get';
  const key = pickItem(KEYS, (pick >> 3) % 5) ?? 'a';
  const value = op === 'get' ? '' : `${facts.calls.length}.${pick}.${other} `;
  // Only a leader serves requests, so a clerk that never contacts it gets no reply.
  const count = world.nodes.length;
  const servers = getProtocol(protocol).hasLeader
    ? world.nodes.map(({ address }) => address)
    : serversFor(count, other);
  return { type: 'call', node, request: { type: 'call', call: { op, key, value, servers } } };
}

/**
 * Returns the chosen value of each slot, starting at the first slot. An entry is undefined if
 * nothing is chosen there.
 */
export function getChosenValues({ facts, protocol }: Snapshot): (string | undefined)[] {
  const { first } = getProtocol(protocol);
  const log: (string | undefined)[] = [];
  forEachEntry(facts.instances, ({ chosen }, position) => {
    if (chosen[0]) log[position - first] = chosen[0].value;
  });
  return Array.from(log);
}

const tagOf = ({ clerk, id }: { clerk: number; id: number }) => `${clerk}.${id}`;

/**
 * Executes a log, independently of the production code and ignoring duplicate operations. Returns
 * the resulting key/value map and each operation's result.
 */
function meaningOf(log: readonly (string | undefined)[], appendAnswer: AppendAnswer) {
  const map = new Map<string, string>();
  const results = new Map<string, string | null>();
  for (const entry of log) {
    const operation = decodeOperation(entry ?? '');
    if (!operation || results.has(tagOf(operation))) continue;
    const { op, key, value } = operation;
    const before = map.get(key) ?? null;
    const after = op === 'append' ? `${before ?? ''}${value}` : value;
    if (op !== 'get') map.set(key, after);
    const answer = op === 'append' && appendAnswer === 'value' ? after : '';
    results.set(tagOf(operation), op === 'get' ? before : answer);
  }
  return { map, results };
}

export function expectLinearizable({ facts }: Snapshot): void {
  const answer = checkLinearizability(toLinearizabilityHistory(facts.calls));
  if (answer.verdict !== 'linearizable') expect({ answer, calls: facts.calls }).toBeNull();
}

/**
 * Returns the clients' unfinished work: the calls that have not returned, and the addresses of
 * clients with queued calls.
 */
export const getOutstandingCalls = ({ facts, world }: Snapshot): (ClerkCall | number)[] => [
  ...facts.calls.filter(({ returnedAt }) => returnedAt === null),
  ...world.clerks.flatMap(({ address, state }) => (state?.context.queue.size ? [address] : [])),
];

/**
 * Expects that every replica has executed the whole log, each operation once, and that every
 * client's results match the log.
 */
export function expectLogAppliedEverywhere(
  { world, facts, protocol }: Snapshot,
  log: readonly (string | undefined)[],
  replicas = world.nodes,
): void {
  expect(log.every((entry) => entry !== undefined)).toBe(true);
  const { map, results } = meaningOf(log, getProtocol(protocol).appendAnswer);
  for (const { state } of replicas) {
    const service = getKvState(state);
    expect(service?.applied).toBe(log.length - 1 + getProtocol(protocol).first);
    expect(new Map(service?.database)).toEqual(map);
  }
  for (const call of facts.calls) expect(call.result).toBe(results.get(tagOf(call)));
}
