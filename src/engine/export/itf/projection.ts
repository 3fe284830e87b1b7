import { forEachEntry, type IntMap } from '#lib/intMap';
import type { Json } from '#lib/json';
import type { ClusterMessage, ServerData } from '#protocols/api/world';
import { getProtocolOf } from '#protocols/registry/protocols';
import {
  getFirstRetainedSlot,
  getLastExecutedSlot,
  getServerData,
  getSlotState,
  isLeading,
} from '#protocols/registry/serverQueries';
import type { Ballot } from '#protocols/shared/ballot';
import { readBallot as ballotIn } from '#protocols/shared/ruleText';
import { type Address, formatAddress } from '#simulator/address';
import type { Envelope } from '#simulator/world';
import type { Snapshot } from '../../scenario/run.ts';
import { truncateWithDigest } from '../truncate.ts';
import {
  type ItfMap,
  type ItfValue,
  itfList,
  itfMap,
  itfRecord,
  itfSet,
  itfTuple,
} from './values.ts';

/**
 * The variables that an ITF (Informal Trace Format) export has for each state of the run;
 * `docs/exports.md` describes them. A crashed server is represented by what is on its disk. Long
 * values are truncated and get a digest.
 */
export const ITF_VARIABLES = [
  'now',
  'status',
  'promised',
  'votes',
  'decided',
  'firstKept',
  'executed',
  'leading',
  'messages',
  'held',
  'chosen',
] as const;

type State = Pick<Snapshot, 'world' | 'facts'>;

export type ItfVariable = (typeof ITF_VARIABLES)[number];
export type ItfState = ReadonlyMap<string, ItfValue>;

export function snapshotToItfState(snapshot: State): ItfState {
  return new Map(ITF_VARIABLES.map((name) => [name, VARIABLE_READERS[name](snapshot)]));
}

const VARIABLE_READERS: Readonly<Record<ItfVariable, (snapshot: State) => ItfValue>> = {
  now: ({ world }) => BigInt(world.now),
  status: ({ world }) =>
    itfMap(world.nodes.map(({ address, status }) => [formatAddress(address), status])),
  promised: (snapshot) => itfMap(perServer(snapshot, promisesOf)),
  votes: (snapshot) => itfMap(perSlot(snapshot, 'vote')),
  decided: (snapshot) => itfMap(perSlot(snapshot, 'decided')),
  firstKept: (snapshot) =>
    itfMap(
      perServer(snapshot, (serverData, name) => [[name, BigInt(getFirstRetainedSlot(serverData))]]),
    ),
  executed: ({ world }) =>
    itfMap(
      world.nodes.flatMap(({ address, state }) => {
        const executed = state && getLastExecutedSlot(state);
        return executed === null ? [] : [[formatAddress(address), BigInt(executed)]];
      }),
    ),
  leading: ({ world }) =>
    itfSet(
      world.nodes.flatMap(({ address, state }) =>
        state && isLeading(state) ? [formatAddress(address)] : [],
      ),
    ),
  messages: ({ world }) => itfSet(world.wires.map(envelopeValue)),
  held: ({ world }) => itfSet(world.held.map(envelopeValue)),
  chosen: ({ facts }) => {
    const pairs: [ItfValue, ItfValue][] = [];
    forEachEntry(facts.instances, ({ chosen }, slot) => {
      if (chosen.length > 0) pairs.push([BigInt(slot), itfSet(chosen.map(voteValue))]);
    });
    return itfMap(pairs);
  },
};

type Pairs = ItfMap['pairs'];

function perServer(
  { world }: State,
  pairsOf: (serverData: ServerData, name: string) => Pairs,
): (readonly [ItfValue, ItfValue])[] {
  return world.nodes.flatMap((node) => {
    const serverData = getServerData(node);
    return serverData ? pairsOf(serverData, formatAddress(node.address)) : [];
  });
}

/**
 * Returns a server's promises as entries of an ITF map. The key is the server's name if the promise
 * covers the whole log, or a tuple of the name and the slot if it covers one slot.
 */
function promisesOf(serverData: ServerData, name: string): Pairs {
  const promises = getProtocolOf(serverData).getPromises(serverData);
  return promises.map(([slot, ballot]) => [
    slot === null ? name : itfTuple(name, BigInt(slot)),
    ballotToItfValue(ballot),
  ]);
}

function perSlot(snapshot: State, what: 'vote' | 'decided'): Pairs {
  return perServer(snapshot, (serverData, name) =>
    getProtocolOf(serverData)
      .getStoredSlots(serverData)
      .flatMap((slot) => {
        const held = getSlotState(serverData, slot)?.[what] ?? null;
        const key = itfTuple(name, BigInt(slot));
        if (held === null) return [];
        return [
          [key, typeof held === 'string' ? truncateWithDigest(held) : voteValue(held)] as const,
        ];
      }),
  );
}

export function ballotToItfValue({ round, server }: Ballot): ItfValue {
  return itfTuple(BigInt(round), formatAddress(server));
}

function voteValue({ ballot, value }: { ballot: Ballot; value: string }): ItfValue {
  return itfRecord({ ballot: ballotToItfValue(ballot), value: truncateWithDigest(value) });
}

function envelopeValue({ id, from, to, sentAt, at, message }: Envelope<ClusterMessage>): ItfValue {
  return itfRecord({
    id: BigInt(id),
    from: formatAddress(from),
    to: formatAddress(to),
    sentAt: BigInt(sentAt),
    at: BigInt(at),
    message: dataValue(message as unknown as Json) ?? itfRecord({}),
  });
}

/**
 * Converts a message, or any part of one, to an ITF value. Returns null for null or undefined,
 * which the caller omits because ITF has no null.
 */
function dataValue(data: Json | undefined): ItfValue | null {
  if (data === null || data === undefined) return null;
  if (typeof data === 'number') return BigInt(data);
  if (typeof data === 'string') return truncateWithDigest(data);
  if (typeof data === 'boolean') return data;
  if (Array.isArray(data)) return itfList(data.flatMap((item: Json) => dataValue(item) ?? []));
  const ballot = ballotIn(data);
  if (ballot) return ballotToItfValue(ballot);
  if ('chunks' in data) return mapValue(data as unknown as IntMap<Json>);
  return recordValue(data as Readonly<Record<string, Json>>);
}

function mapValue(entries: IntMap<Json>): ItfValue {
  const pairs: [ItfValue, ItfValue][] = [];
  forEachEntry(entries, (held, key) => {
    const value = dataValue(held);
    if (value !== null) pairs.push([BigInt(key), value]);
  });
  return itfMap(pairs);
}

function recordValue(data: Readonly<Record<string, Json>>): ItfValue {
  const fields = Object.entries(data).flatMap(([name, held]) => {
    const value = name === 'clerk' ? formatAddress(held as Address) : dataValue(held);
    return value === null ? [] : [[name, value] as const];
  });
  return { kind: 'record', fields: new Map(fields) };
}
