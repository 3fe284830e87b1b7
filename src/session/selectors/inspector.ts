import { getSlotFacts } from '../../check/recordFacts';
import { findHeadlineRule } from '../../cluster/describeRule';
import { getQuorumSizeAt } from '../../cluster/members';
import type { BasicServerData } from '../../cluster/world';
import { getAt } from '../../lib/intMap';
import type { Ballot } from '../../paxos/ballot';
import type { Value } from '../../paxos/value';
import type { Vote } from '../../paxos/vote';
import type { AcceptorRegisters, PaxosInstance, ProposerContext } from '../../protocols/basic';
import { getInstance } from '../../protocols/basic/adapter/getInstance';
import type { Snapshot } from '../../scenario/run';
import { type Address, CLERK_ADDRESS_BASE } from '../../sim/address';
import type { Micros } from '../../sim/time';
import { findServer } from '../../sim/world';
import {
  type BranchRecords,
  getRuleRole,
  getScopeExplanations,
  type RoleScope,
} from './branchRecords';
import { getServerData } from './logCells';
import type { RunTrace, TracedMessage } from './runTrace';
import type { SelectionTarget } from './selectionTarget';

export type { BallotVotes, ChosenValue, SlotFacts } from '../../check/recordFacts';
export { getSlotFacts } from '../../check/recordFacts';

export type InspectorSubject =
  | {
      readonly kind: 'server';
      readonly server: Address;
      readonly seq: number;
      readonly following: boolean;
    }
  | { readonly kind: 'message'; readonly message: TracedMessage }
  | { readonly kind: 'event'; readonly eventIndex: number }
  | { readonly kind: 'instance'; readonly seq: number };

export interface CursorContext {
  readonly eventIndex: number;
  readonly focus: number;
  readonly trace: RunTrace;
  readonly records: BranchRecords;
}

/** The selection. If there is none, or a fork removed it, the most recently active server. */
export function getInspectorSubject(
  selection: SelectionTarget | null,
  context: CursorContext,
): InspectorSubject {
  const { focus, trace, records } = context;
  switch (selection?.kind) {
    case 'server': {
      const { server } = selection;
      return isServer(server)
        ? { kind: 'server', server, seq: focus, following: false }
        : following(context);
    }
    case 'cell':
      return { kind: 'server', server: selection.server, seq: selection.seq, following: false };
    case 'instance':
      return selection;
    case 'message': {
      const message = trace.messages[selection.id - 1];
      return message ? { kind: 'message', message } : following(context);
    }
    case 'event':
      return records.eventAt(selection.depth)
        ? { kind: 'event', eventIndex: selection.depth }
        : following(context);
    default:
      return following(context);
  }
}

function following({ eventIndex, focus, trace, records }: CursorContext): InspectorSubject {
  const server = findActiveServer(eventIndex, trace, records);
  const seq = slotOfRules(eventIndex, records) ?? focus;
  return { kind: 'server', server, seq, following: true };
}

/**
 * The first slot named by the event's rules. A leader handles many slots, and the newest need not
 * be the active one.
 */
function slotOfRules(eventIndex: number, { recordAt }: BranchRecords): number | null {
  for (const { because } of recordAt(eventIndex)?.explanations ?? [])
    if (typeof because.slot === 'number') return because.slot;
  return null;
}

/** Environment events belong to no server, so earlier events are consulted. */
const MAX_SERVER_LOOKBACK = 50;

function findActiveServer(eventIndex: number, trace: RunTrace, records: BranchRecords): Address {
  for (let at = eventIndex; at > Math.max(0, eventIndex - MAX_SERVER_LOOKBACK); at--) {
    const server = getEventServer(at, trace, records);
    if (server !== null) return server;
  }
  return 1;
}

/** For a message that did not arrive, its intended receiver. */
export function getEventServer(
  eventIndex: number,
  trace: RunTrace,
  { eventAt, recordAt }: BranchRecords,
): Address | null {
  const event = eventAt(eventIndex);
  const receiver = event && 'wire' in event ? trace.messages[event.wire - 1]?.to : undefined;
  const named = event && 'node' in event ? event.node : undefined;
  const address = recordAt(eventIndex)?.node ?? named ?? receiver;
  return address !== undefined && isServer(address) ? address : null;
}

const isServer = (address: Address) => address > 0 && address < CLERK_ADDRESS_BASE;

/** In basic Paxos, each instance has its own roles. */
export type InstanceScope = RoleScope & { readonly seq: number };

export interface BasicServerReport {
  readonly status: 'up' | 'crashed' | 'paused';
  readonly deaf: boolean;
  /** The instance is below Min and has been garbage-collected. */
  readonly forgotten: boolean;
  readonly acceptor: { readonly state: string } & AcceptorRegisters;
  readonly learner: { readonly state: string; readonly value: Value | null };
  /** Null while the server is down, because proposer state is not stored on disk. */
  readonly proposer: ProposerReport | null;
  readonly library: {
    readonly min: number;
    readonly max: number;
    readonly done: readonly number[];
  };
}

export interface ProposerReport {
  readonly state: string;
  readonly ballot: Ballot | null;
  readonly own: Value | null;
  readonly value: Value | null;
  readonly rounds: number;
  readonly majority: number;
  /** The number of replies counted so far. */
  readonly promises: number;
  readonly acceptances: number;
  readonly answers: readonly AcceptorReply[];
  readonly retryAt: Micros | null;
}

/** One acceptor's reply to the current ballot. */
export interface AcceptorReply {
  readonly server: Address;
  /** The promise, with the vote it reported. */
  readonly promised: { readonly vote: Vote | null } | null;
  readonly accepted: boolean;
  readonly rejected: { readonly phase: 1 | 2; readonly promised: Ballot } | null;
}

/** Only for basic Paxos. See `leaderView.ts` for Multi-Paxos. */
export function inspectBasicServer(
  snapshot: Snapshot,
  { server, seq }: InstanceScope,
): BasicServerReport {
  const { world } = snapshot;
  const node = findServer(world, server);
  const serverData = getServerData(snapshot, server) as BasicServerData | null;
  const record = serverData ? getAt(serverData.instances, seq) : undefined;
  const instance = getInstance(node?.state, seq);
  const registers = record?.acceptor.context;
  return {
    status: node?.status ?? 'up',
    deaf: node?.deaf ?? false,
    forgotten: serverData !== null && seq < serverData.min,
    acceptor: {
      state: record?.acceptor.value ?? 'untouched',
      promised: registers?.promised ?? null,
      vote: registers?.vote ?? null,
    },
    learner: {
      state: record?.learner.value ?? 'unaware',
      value: record?.learner.context.value ?? null,
    },
    proposer: node?.state ? reportProposer(instance, snapshot, { server, seq }) : null,
    library: {
      min: serverData?.min ?? 0,
      max: serverData?.max ?? -1,
      done: serverData?.done ?? world.nodes.map(() => -1),
    },
  };
}

function reportProposer(
  instance: PaxosInstance | undefined,
  { world }: Snapshot,
  scope: InstanceScope,
): ProposerReport {
  const campaign = instance?.proposer.context;
  const retry = world.timers.find(
    ({ node, name }) => node === scope.server && name.endsWith(` ${scope.seq}`),
  );
  return {
    state: instance?.proposer.value ?? 'idle',
    ballot: campaign?.ballot ?? null,
    own: campaign?.own ?? null,
    value: campaign?.value ?? null,
    rounds: campaign?.rounds ?? 0,
    majority: getQuorumSizeAt(world, scope.seq),
    promises: campaign?.promises.length ?? 0,
    acceptances: campaign?.acceptances.length ?? 0,
    answers: world.nodes.map(({ address }) => getAcceptorReply(campaign, address)),
    retryAt: retry?.at ?? null,
  };
}

function getAcceptorReply(campaign: ProposerContext | undefined, server: Address): AcceptorReply {
  const promise = campaign?.promises.find(({ from }) => from === server);
  const rejection = campaign?.rejections.find(({ from }) => from === server);
  // Phase 1 rejections are discarded when phase 2 begins.
  const phase = campaign && campaign.value !== null ? 2 : 1;
  return {
    server,
    promised: promise ? { vote: promise.vote } : null,
    accepted: campaign?.acceptances.includes(server) ?? false,
    rejected: rejection ? { phase, promised: rejection.promised } : null,
  };
}

export function getFiredRules(
  scope: RoleScope,
  eventIndex: number,
  { recordAt }: BranchRecords,
): readonly string[] {
  return getScopeExplanations(scope, recordAt(eventIndex)).map(({ rule }) => rule);
}

/**
 * In basic Paxos, the first role that the event reached, with bookkeeping last. If every message
 * reaches several roles, the one in the event's headline.
 */
function roleThatActed(rules: readonly string[], { seq }: RoleScope): string | null {
  if (seq === null) {
    const mainRule = findHeadlineRule(rules);
    return mainRule ? getRuleRole(mainRule) : null;
  }
  const roles = rules.map(getRuleRole);
  return roles.find((role) => role !== 'library') ?? roles[0] ?? null;
}

/** Looks at the cursor and shortly before it. Returns null if no role acted. */
export function findLastActiveRole(
  scope: RoleScope,
  eventIndex: number,
  records: BranchRecords,
): string | null {
  for (let at = eventIndex; at > Math.max(0, eventIndex - MAX_ROLE_LOOKBACK); at--) {
    const role = roleThatActed(getFiredRules(scope, at, records), scope);
    if (role !== null) return role;
  }
  return null;
}

const MAX_ROLE_LOOKBACK = 300;

/** In the order in which they learned the decision. */
export function getServersThatDecided(snapshot: Snapshot, seq: number): readonly Address[] {
  return [...new Set(getSlotFacts(snapshot.facts, seq).learned.map(({ server }) => server))];
}
