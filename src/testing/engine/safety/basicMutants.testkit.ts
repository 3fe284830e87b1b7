import {
  createInitialFacts,
  type HistoryVariables,
  type SlotFacts,
} from '#engine/safety/recordFacts';
import { emptyIntMap, getAt, setAt } from '#lib/intMap';
import { EMPTY_SLOT_FACTS } from '#protocols/api/historyVariables';
import type { ClusterWorld, ObservedStep, ServerState } from '#protocols/api/world';
import {
  type BasicCall,
  type BasicMessage,
  getBasicMessageIdentity,
  isBasicReply,
  type Vote,
} from '#protocols/basic/index';
import type { Ballot } from '#protocols/shared/ballot';
import { ballot } from '../../protocols/shared/ballot.testkit.ts';
import { defaultPeer } from '../../protocols/testCluster.testkit.ts';
import { createLossyWorld, createTestKernel, parseVote } from './mutants.testkit.ts';

// Synthetic steps of a basic Paxos server, S1 of three.

export const BASIC_MESSAGE_TRAITS = { identityOf: getBasicMessageIdentity, isReply: isBasicReply };

/**
 * A short description of one Paxos instance at the server under test. Omitted fields have their
 * initial values.
 */
interface Record {
  readonly promised?: string;
  /** The acceptor's vote, written as ballot and value, such as "1.S1:x". */
  readonly vote?: string;
  readonly learned?: string;
  /** The proposer's current ballot. */
  readonly ballot?: string;
  /** The value that the proposer is asking the acceptors to accept. */
  readonly asks?: string;
  /** The servers whose promises the proposer has counted. */
  readonly promises?: readonly number[];
  /** The servers whose votes the proposer treated as a majority when it decided. */
  readonly decidedBy?: readonly number[];
}

interface Sketch {
  readonly records?: { readonly [seq: number]: Record };
  readonly done?: readonly number[];
  readonly min?: number;
  readonly max?: number;
}

export interface BasicMutant {
  readonly breaks: string;
  /**
   * The ids of other safety properties that this faulty step unavoidably violates, besides
   * `breaks`.
   */
  readonly also?: readonly string[];
  readonly by: string;
  /**
   * The state of S1 before the step, and `is` is its state afterwards. In the step, S1 receives a
   * message about the instance `seq` (0 by default), or restarts.
   */
  readonly was: Sketch;
  readonly is: Sketch;
  readonly seq?: number;
  /** Set if the step is a restart of S1, with or without its disk. */
  readonly restart?: 'disk' | 'no disk';
  /** Set if the step is this call from the application, instead of the delivery of a message. */
  readonly calls?: BasicCall;
  /** The messages that S1 sends in the step, alternately to S2 and S3. */
  readonly says?: readonly BasicMessage[];
  /** The history variables of instance 0 before the step. */
  readonly known?: Partial<SlotFacts>;
  readonly done?: readonly number[];
}

function peerOf({ records = {}, done, min = 0, max = 9 }: Sketch): ServerState {
  const self = { address: 1, servers: [1, 2, 3], timers: {} };
  const blank = defaultPeer.start(self).state;
  let instances = emptyIntMap<ReturnType<typeof recordOf>>();
  for (const [seq, record] of Object.entries(records))
    instances = setAt(instances, Number(seq), recordOf(record));
  const known = done ?? new Array<number>(3).fill(min - 1);
  return { ...blank, instances, done: once(known), min, max };
}

const made = new Map<string, unknown>();

/**
 * Returns one shared object for all equal values. Real steps also preserve the identity of
 * unchanged data.
 */
function once<T>(value: T): T {
  const key = JSON.stringify(value);
  const known = (made.get(key) ?? value) as T;
  made.set(key, known);
  return known;
}

/**
 * Builds the full state of a Paxos instance from its short description, with defaults for the
 * omitted fields.
 */
function recordOf(record: Record) {
  const self = { address: 1, servers: [1, 2, 3], timers: {} };
  const blank = defaultPeer.start(self).state;
  const started = defaultPeer.call(blank, { type: 'start', seq: 0, value: 'x' }).state;
  const fresh = getAt(started.instances, 0);
  if (!fresh) throw new Error('Start makes a record');
  const { promised, vote, learned, asks, promises = [], decidedBy } = record;
  const registers = { promised: ballotIn(promised), vote: vote ? once(parseVote(vote)) : null };
  const campaign = {
    ...fresh.proposer.context,
    own: null,
    ballot: ballotIn(record.ballot),
    value: asks ?? null,
    promises: promises.map((from) => ({ from, vote: null })),
    acceptances: once(decidedBy ?? []),
  };
  const value = decidedBy ? 'decided' : asks ? 'accepting' : 'preparing';
  return once({
    acceptor: { ...fresh.acceptor, context: registers },
    learner: { ...fresh.learner, context: { value: learned ?? null } },
    proposer: { ...fresh.proposer, value, context: campaign },
  });
}

const ballotIn = (text: string | undefined): Ballot | null => (text ? once(ballot(text)) : null);

/**
 * Builds the faulty step that a mutant describes. S1 receives a message, handles a call or
 * restarts, and goes from the state `was` to the state `is`.
 */
export function createMutantStep({
  was,
  is,
  seq = 0,
  restart,
  calls,
  says = [],
}: BasicMutant): ObservedStep {
  const world = createLossyWorld(createTestKernel(defaultPeer, BASIC_MESSAGE_TRAITS));
  const holding = (held: object): ClusterWorld => ({
    ...world,
    nodes: world.nodes.map((node) => (node.address === 1 ? { ...node, ...held } : node)),
  });
  const message: BasicMessage = {
    kind: 'accepted',
    ballot: { round: 1, server: 1 },
    seq,
    done: -1,
  };
  const envelope = { id: 1, from: 2, to: 1, message, sentAt: 0, at: 0, copy: 0 };
  const before = peerOf(was);
  const disk = restart === 'disk' ? before : null;
  const down = { status: 'crashed', state: null, disk };
  const posted = says.map((sentMessage, i) => {
    return {
      wire: { ...envelope, from: 1, to: 2 + (i % 2), message: sentMessage },
      fate: 'underWay' as const,
    };
  });
  const event = (): ObservedStep['event'] => {
    if (restart) return { type: 'restart', node: 1, at: 0 };
    if (calls) return { type: 'call', node: 1, request: calls, at: 0 };
    return { type: 'deliver', wire: 1, at: 0 };
  };
  const ended = restart || calls ? null : ({ wire: envelope, how: 'received' } as const);
  return {
    before: holding(restart ? down : { state: before }),
    event: event(),
    outcome: { node: 1, posted, ended, explanations: [] },
    after: holding({ status: 'up', state: peerOf(is), disk: null }),
  };
}

export function createFactsBefore({
  known = {},
  done = [-1, -1, -1],
}: BasicMutant): HistoryVariables {
  const facts = createInitialFacts(3);
  const all: SlotFacts = { ...EMPTY_SLOT_FACTS, ...known };
  return { ...facts, done, instances: setAt(facts.instances, 0, all) };
}

// ---- messages about instance 0 ------------------------------------------------------------------------------------

const SEAL = { seq: 0, done: -1 } as const;

export const promise = (number: string, vote: Vote | null = null): BasicMessage => {
  return { kind: 'promise', ballot: ballot(number), vote, ...SEAL };
};

export const accept = (text: string): BasicMessage => ({
  kind: 'accept',
  ...parseVote(text),
  ...SEAL,
});

export const accepted = (number: string): BasicMessage => {
  return { kind: 'accepted', ballot: ballot(number), ...SEAL };
};

export const prepare = (number: string): BasicMessage => {
  return { kind: 'prepare', ballot: ballot(number), ...SEAL };
};
