import { expect, test } from 'vitest';
import { emptyIntMap, type IntMap, setAt } from '#lib/intMap';
import { EMPTY_SLOT_FACTS } from '#protocols/api/historyVariables';
import type { SafetyProperty } from '#protocols/api/properties/property';
import type { ClusterWorld, ObservedStep } from '#protocols/api/world';
import type { MultiServerState } from '#protocols/multi/adapter/types';
import {
  createMultiPeer,
  getMultiMessageIdentity,
  isMultiReply,
  type MultiMessage,
} from '#protocols/multi/index';
import type { MultiKvState } from '#protocols/multi/kv/server';
import type { Ballot } from '#protocols/shared/ballot';
import {
  chosen,
  createLossyWorld,
  createTestKernel,
  getViolationIds,
  parseVote,
  voted,
} from '#testing/engine/safety/mutants.testkit';
import { checkStep } from '#testing/engine/safety/safetyChecker.testkit';
import { ballot } from '#testing/protocols/shared/ballot.testkit';
import {
  createInitialFacts,
  type HistoryVariables,
  recordFacts,
  type SlotFacts,
} from '../recordFacts.ts';
import { getClusterProperties } from './all.ts';

// Synthetic steps of a Multi-Paxos server, S1 of three.

export const MULTI_MESSAGE_TRAITS = { identityOf: getMultiMessageIdentity, isReply: isMultiReply };

/** A table of entries, keyed by slot number. */
interface BySlot<T = string> {
  readonly [slot: number]: T;
}

/**
 * What a promise reports, or a server stores: its votes, its decided values and its garbage
 * collection bound.
 */
interface Report {
  /** The vote in each slot, written as ballot and value, such as "1.S1:x". */
  readonly votes?: BySlot;
  readonly knows?: BySlot;
  readonly cleared?: number;
}

/**
 * A short description of a Multi-Paxos server's state. Omitted fields have their initial values.
 */
export interface ServerSketch extends Report {
  /** The ballot that the server's acceptor has promised, such as "2.S1". */
  readonly follows?: string;
  readonly executed?: number;
  /** The acceptor's garbage collection bound, if it differs from `cleared`. */
  readonly acceptorCleared?: number;
  /**
   * The last slot that the key/value service has applied. Omit it for a server without that
   * service.
   */
  readonly applied?: number;
  readonly role?: 'following' | 'electing' | 'leading';
  /** The ballot that the server itself is campaigning or leading with. */
  readonly runs?: string;
  /** The promises that the server has counted: the sender of each, and what it reported. */
  readonly promises?: readonly (readonly [from: number, report?: Report])[];
  /**
   * The server's proposal in each slot: its value, followed by the acceptors whose votes it has
   * counted.
   */
  readonly asks?: BySlot<readonly [value: string, ...voters: number[]]>;
  readonly next?: number;
}

/**
 * The history variables of one server's election before the step: its ballot, and who has promised
 * it.
 */
interface CampaignSketch {
  readonly ballot: string;
  readonly promisers?: readonly number[];
}

export interface MultiMutant {
  readonly breaks: string;
  /**
   * The ids of other safety properties that this faulty step unavoidably violates, besides
   * `breaks`.
   */
  readonly also?: readonly string[];
  readonly by: string;
  readonly was: ServerSketch;
  readonly is: ServerSketch;
  /** Set if the step is a restart of S1, with the state `was` on its disk. */
  readonly restart?: true;
  readonly others?: { readonly [server: number]: ServerSketch };
  /** The messages that S1 sends to S2 in the step. */
  readonly says?: readonly MultiMessage[];
  /** The history variables of each slot before the step. */
  readonly known?: BySlot<Partial<SlotFacts>>;
  readonly executed?: readonly number[];
  /** S1's latest election before the step. */
  readonly campaign?: CampaignSketch;
  readonly facts?: Partial<HistoryVariables>;
}

function mapOf<T, U>(texts: BySlot<T>, read: (item: T) => U): IntMap<U> {
  return Object.entries(texts).reduce<IntMap<U>>(
    (map, [slot, item]) => setAt(map, Number(slot), read(item)),
    emptyIntMap(),
  );
}

/**
 * Memoizes a parser, so that equal inputs give the same object. Real steps also preserve the
 * identity of unchanged data.
 */
function once<T, U>(read: (item: T) => U): (item: T) => U {
  const known = new Map<string, U>();
  return (item) => {
    const key = JSON.stringify(item);
    const made = known.get(key) ?? read(item);
    known.set(key, made);
    return made;
  };
}

const voteIn = once(parseVote);
const proposalIn = once(([value, ...votes]: readonly [string, ...number[]]) => {
  return { value, votes, reported: null, attempts: 1, sentAtBeat: 0 };
});
const ballotIn = (text: string | undefined): Ballot | null => (text ? ballot(text) : null);

function reportOf({ votes = {}, knows = {}, cleared = 0 }: Report) {
  return { accepted: mapOf(votes, voteIn), decided: mapOf(knows, (value) => value), cleared };
}

function serverOf(address: number, sketch: ServerSketch): MultiServerState {
  const blank = createMultiPeer().start({ address, servers: [1, 2, 3], timers: {} }).state;
  const { accepted, decided, cleared } = reportOf(sketch);
  const { role = 'following', promises = [], asks = {}, next = 1, applied } = sketch;
  const leader = {
    ...blank.leader.context,
    ballot: ballotIn(sketch.runs),
    reports: promises.map(([from, report = {}]) => ({ from, ...reportOf(report) })),
    proposals: mapOf(asks, proposalIn),
    nextSlot: next,
  };
  const acceptor = {
    ballot: ballotIn(sketch.follows),
    accepted,
    cleared: sketch.acceptorCleared ?? cleared,
  };
  const service: MultiKvState = { database: [], sessions: [], pending: [], applied: applied ?? 0 };
  return {
    ...blank,
    acceptor: { ...blank.acceptor, context: acceptor },
    learner: { ...blank.learner, context: { decided, cleared, executed: sketch.executed ?? 0 } },
    leader: { value: role, context: leader },
    ...(applied !== undefined && { service }),
  };
}

/**
 * Builds the faulty step that a mutant describes. S1 receives a message or restarts, and goes from
 * the state `was` to the state `is`.
 */
export function createMutantStep({
  was,
  is,
  restart,
  others = {},
  says = [],
}: MultiMutant): ObservedStep {
  const world = createLossyWorld(createTestKernel(createMultiPeer(), MULTI_MESSAGE_TRAITS));
  const before = serverOf(1, was);
  const holding = (held: object): ClusterWorld => ({
    ...world,
    nodes: world.nodes.map((node) =>
      node.address === 1
        ? { ...node, ...held }
        : { ...node, state: serverOf(node.address, others[node.address] ?? {}) },
    ),
  });
  const down = { status: 'crashed', state: null, disk: before };
  const envelope = { id: 1, from: 1, to: 2, sentAt: 0, at: 0, copy: 0 };
  return {
    before: holding(restart ? down : { state: before }),
    event: restart ? { type: 'restart', node: 1, at: 0 } : { type: 'deliver', wire: 1, at: 0 },
    outcome: {
      node: 1,
      posted: says.map((message) => ({ wire: { ...envelope, message }, fate: 'underWay' })),
      ended: null,
      explanations: [],
    },
    after: holding({ status: 'up', state: serverOf(1, is), disk: null }),
  };
}

export function createFactsBefore({
  known = {},
  executed = [0, 0, 0],
  campaign,
  facts,
}: MultiMutant): HistoryVariables {
  const none = createInitialFacts(3);
  const slot = { ...EMPTY_SLOT_FACTS, proposed: ['x', 'y'] };
  const first = {
    ballot: ballotIn(campaign?.ballot),
    before: null,
    promisers: campaign?.promisers ?? [],
  };
  return {
    ...none,
    instances: mapOf(known, (part) => ({ ...slot, ...part })),
    executed,
    campaigns: none.campaigns.with(0, first),
    commands: ['x', 'y'],
    ...facts,
  };
}

// ---- messages -----------------------------------------------------------------------------------------------------

export const p2a = (number: string, slot: number, value: string, decidedUpTo = 0): MultiMessage => {
  return { kind: 'p2a', ballot: ballot(number), slot, value, decidedUpTo, attempt: 0 };
};

/** Builds a promise (P1B) for the ballot `number`. */
export const p1b = (number: string, report: Report = {}): MultiMessage => {
  const promised = ballot(number);
  return { kind: 'p1b', ballot: promised, promised, ...reportOf(report), attempt: 0 };
};

export const heartbeat = (number: string, decidedUpTo = 0, cleared = 0): MultiMessage => {
  return { kind: 'heartbeat', ballot: ballot(number), decidedUpTo, cleared, beat: 1 };
};

// ---- shared fixtures ----

export const CHOSEN_X = { chosen: [chosen('1.S2:x')], ballots: [voted('1.S2:x', 2, 3)] };
/** The states of S2 and S3 after they have decided and executed x in slot 1. */
export const DECIDED_X = {
  2: { knows: { 1: 'x' }, executed: 1 },
  3: { knows: { 1: 'x' }, executed: 1 },
};
export const issued = (...texts: string[]) => ({ asked: texts.map(parseVote) });

/** The state of S1 while it campaigns with ballot 2.S1 and has only its own promise. */
export const CAMPAIGNING = {
  follows: '2.S1',
  role: 'electing',
  runs: '2.S1',
  promises: [[1]],
} as const;
/** The state of S1 when it leads, with promises from S1 and S2. */
export const LEADING = { ...CAMPAIGNING, role: 'leading', promises: [[1], [2]] } as const;
export const PROMISED = { campaign: { ballot: '2.S1', promisers: [1, 2] } };

/** The state of a server that has decided and executed x in slot 1. */
export const EXECUTED_SLOT_1 = { knows: { 1: 'x' }, executed: 1 };

/**
 * Defines the tests for a table of faulty steps. Each step must violate exactly the safety
 * properties that it lists, and each property must have a step that violates it.
 */
export function testMutants(
  rows: readonly MultiMutant[],
  properties: readonly SafetyProperty[],
): void {
  test.each(rows.map((row) => [row.breaks, row.by, row] as const))(
    '%s by %s',
    (breaks, _by, row) => {
      const step = createMutantStep(row);
      const violations = checkStep([], step, recordFacts(createFactsBefore(row), step));
      expect(getViolationIds(violations).sort()).toEqual([breaks, ...(row.also ?? [])].sort());
      expect(violations[0]).toMatchObject({ event: step.event, because: { server: 1 } });
    },
  );

  test('every property has a faulty step', () => {
    const ids = properties.filter(({ id }) =>
      getClusterProperties('multi', true).some((one) => one.id === id),
    );
    expect(new Set(rows.map(({ breaks }) => breaks))).toEqual(new Set(ids.map(({ id }) => id)));
  });

  test('each has a one-sentence description', () => {
    for (const { says } of properties) expect(says).toMatch(/^[A-Z][^.]*\.$/);
  });
}
