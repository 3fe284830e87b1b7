import type { ItfState } from '#engine/export/itf/projection';
import type { ItfTrace } from '#engine/export/itf/read';
import { type ItfRecord, type ItfValue, toCanonicalItfString } from '#engine/export/itf/values';
import type { ProtocolName } from '#protocols/api/settings';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { compareBallots } from '#protocols/shared/ballot';
import { type Address, formatAddress, parseAddress } from '#simulator/address';
import { usesOneBallotForAllSlots } from '../lineKinds.ts';
import type { ImportResult } from '../runs/parseLog.ts';
import type {
  ImportedAction,
  ImportedBallot,
  ImportedStep,
  ImportedTrace,
  ReportedVote,
} from '../trace.ts';

/**
 * Imports a run that Paxoscope exported as ITF. It recovers the requests, promises, votes and
 * decisions by comparing consecutive states, but cannot tell who replied to whom.
 */
export function importPaxoscopeItf(trace: ItfTrace): ImportResult {
  const lines = trace.states.length;
  const run = { title: null, trace: traceOf(trace) };
  const lineStats = { lines, read: lines, unread: [], unmatched: 0, unknownMessages: [] };
  return { ok: true, runs: [run], lineStats, files: [] };
}

function traceOf({ meta, states }: ItfTrace): ImportedTrace {
  const protocol = PROTOCOL_NAMES.find((name) => name === meta.protocol) ?? 'basic';
  const servers = pairsOf(states[0]?.get('status')).flatMap(([name]) => addressIn(name) ?? []);
  const peers = Math.max(1, ...servers);
  const names = Array.from({ length: peers }, (_, i) => formatAddress(i + 1));
  let before: ItfState = new Map();
  const steps = states.flatMap((state, index) => {
    const fresh = stepsBetween(before, state, protocol).map((step) => ({
      ...STEP_DEFAULTS,
      ...step,
      line: index,
      at: numberOf(state.get('now')),
    }));
    before = state;
    return fresh.sort((a, b) => ACTION_ORDER.indexOf(a.act) - ACTION_ORDER.indexOf(b.act));
  });
  const voters = { acceptors: names.map((_, i) => i + 1), isDeclared: true };
  const kind = { unit: 'state', files: [], isMerged: false, shows: 'all' } as const;
  return { protocol, peers, names, voters, ...kind, steps };
}

/**
 * The order in which to list the steps that one event produced, so that causes come before effects.
 */
const ACTION_ORDER: readonly ImportedAction[] = [
  'prepare',
  'promise',
  'accept',
  'accepted',
  'decide',
];

type PartialStep = Pick<ImportedStep, 'act' | 'kind' | 'peer'> & Partial<ImportedStep>;

const STEP_DEFAULTS = {
  from: null,
  to: null,
  position: null,
  ballot: null,
  value: null,
  promised: null,
  votes: [],
  cleared: null,
};

function stepsBetween(before: ItfState, after: ItfState, protocol: ProtocolName): PartialStep[] {
  const fresh = (name: string) => {
    const known = new Map(
      pairsOf(before.get(name)).map(([key, it]) => [toCanonicalItfString(key), it]),
    );
    return pairsOf(after.get(name)).flatMap(([key, value]) => {
      const old = known.get(toCanonicalItfString(key));
      if (old !== undefined && toCanonicalItfString(old) === toCanonicalItfString(value)) return [];
      return { ...parseKey(key), value };
    });
  };
  const promised = fresh('promised').map(({ peer, position: slot, value }): PartialStep => {
    const ballot = ballotOf(value);
    const votes = votesOf(before, peer, slot).filter(
      (vote) => compareBallots(vote.ballot, ballot) < 0,
    );
    return { act: 'promise', kind: 'promise', peer, from: peer, position: slot, ballot, votes };
  });
  const accepted = fresh('votes').map(({ peer, position: slot, value }): PartialStep => {
    const vote = voteOf(value);
    return { act: 'accepted', kind: 'accepted', peer, from: peer, position: slot, ...vote };
  });
  const decided = fresh('decided').map(({ peer, position: slot, value }): PartialStep => {
    return { act: 'decide', kind: 'decide', peer, position: slot, value: textOf(value) };
  });
  return [...findNewRequests(before, after, protocol), ...promised, ...accepted, ...decided];
}

const REQUEST_ACTIONS: Readonly<Record<string, ImportedAction>> = {
  prepare: 'prepare',
  p1a: 'prepare',
  accept: 'accept',
  p2a: 'accept',
};

/**
 * Returns a step for each prepare or accept request that is in flight in the state `after`, but not
 * in `before`.
 */
function findNewRequests(before: ItfState, after: ItfState, protocol: ProtocolName): PartialStep[] {
  const known = new Set(
    itemsOf(before.get('messages')).map(({ fields }) => numberOf(fields.get('id'))),
  );
  return itemsOf(after.get('messages')).flatMap(({ fields }): PartialStep[] => {
    const message = recordOf(fields.get('message'))?.fields;
    const kind = textOf(message?.get('kind'));
    const action = REQUEST_ACTIONS[kind];
    const [from, to] = [addressIn(fields.get('from')), addressIn(fields.get('to'))];
    if (!message || !action || from === null || known.has(numberOf(fields.get('id')))) return [];
    const isOfAll = action === 'prepare' && usesOneBallotForAllSlots(protocol);
    const place = message.get('seq') ?? message.get('slot');
    return [
      {
        act: action,
        kind,
        peer: from,
        from,
        to,
        position: isOfAll || place === undefined ? null : numberOf(place),
        ballot: ballotOf(message.get('ballot')),
        value: message.has('value') ? textOf(message.get('value')) : null,
      },
    ];
  });
}

function votesOf(state: ItfState, server: Address, slot: number | null): ReportedVote[] {
  return pairsOf(state.get('votes')).flatMap(([key, value]) => {
    const place = parseKey(key);
    const isIts = place.peer === server && (slot === null || place.position === slot);
    return isIts && place.position !== null ? { position: place.position, ...voteOf(value) } : [];
  });
}

function pairsOf(value: ItfValue | undefined): readonly (readonly [ItfValue, ItfValue])[] {
  return typeof value === 'object' && value.kind === 'map' ? value.pairs : [];
}

function recordOf(value: ItfValue | undefined): ItfRecord | null {
  return typeof value === 'object' && value.kind === 'record' ? value : null;
}

function itemsOf(value: ItfValue | undefined): readonly ItfRecord[] {
  const items = typeof value === 'object' && value.kind === 'set' ? value.items : [];
  return items.flatMap((item) => recordOf(item) ?? []);
}

/**
 * Parses a key of an exported map, which is either a server such as "S1", or a tuple of a server
 * and a slot.
 */
function parseKey(key: ItfValue): { readonly peer: Address; readonly position: number | null } {
  const [name, slot] = typeof key === 'object' && key.kind === 'tup' ? key.items : [key];
  return {
    peer: addressIn(name) ?? 0,
    position: slot === undefined ? null : numberOf(slot),
  };
}

function addressIn(value: ItfValue | undefined): Address | null {
  return typeof value === 'string' ? parseAddress(value) : null;
}

const textOf = (value: ItfValue | undefined) => (typeof value === 'string' ? value : '');
const numberOf = (value: ItfValue | undefined) => (typeof value === 'bigint' ? Number(value) : 0);

function ballotOf(value: ItfValue | undefined): ImportedBallot {
  const [round, server] = typeof value === 'object' && value.kind === 'tup' ? value.items : [];
  return { round: numberOf(round), server: addressIn(server) ?? 0 };
}

function voteOf(value: ItfValue) {
  const fields = recordOf(value)?.fields;
  return { ballot: ballotOf(fields?.get('ballot')), value: textOf(fields?.get('value')) };
}
