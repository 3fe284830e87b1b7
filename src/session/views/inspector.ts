import { getSlotFacts } from '../../check/recordFacts';
import { findHeadlineRule } from '../../cluster/describeRule';
import { getInspector } from '../../cluster/inspectors';
import type { Vocabulary } from '../../paxos/vocabulary';
import type { ServerInspection } from '../../protocols/protocolInspector';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import {
  type BranchRecords,
  getFiredRules,
  getRuleRole,
  type RoleScope,
} from '../history/branchRecords';
import type { RunTrace, TracedMessage } from '../history/runTrace';
import type { SelectionTarget } from '../snapshot/selectionTarget';
import { getServerContext } from '../snapshot/serverView';
import { getEventServer, isServer } from './eventServer';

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
  readonly currentSlot: number;
  readonly trace: RunTrace;
  readonly records: BranchRecords;
}

/** The selection. If there is none, or a fork removed it, the most recently active server. */
export function getInspectorSubject(
  selection: SelectionTarget | null,
  context: CursorContext,
): InspectorSubject {
  const { currentSlot, trace, records } = context;
  switch (selection?.kind) {
    case 'server': {
      const { server } = selection;
      return isServer(server)
        ? { kind: 'server', server, seq: currentSlot, following: false }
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

function following({
  eventIndex,
  currentSlot,
  trace,
  records,
}: CursorContext): Extract<InspectorSubject, { kind: 'server' }> {
  const server = findActiveServer(eventIndex, trace, records);
  const seq = slotOfRules(eventIndex, records) ?? currentSlot;
  return { kind: 'server', server, seq, following: true };
}

/**
 * The first slot named by the event's rules. A leader handles many slots, and the newest need not
 * be the active one.
 */
function slotOfRules(eventIndex: number, { recordAt }: BranchRecords): number | null {
  for (const { rule, because } of recordAt(eventIndex)?.explanations ?? []) {
    const slot = because.slot ?? because.seq;
    // A rule reports -1 for a command that has no slot yet.
    if (typeof slot === 'number' && slot >= 0 && getRuleRole(rule) !== 'library') return slot;
  }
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

export interface ServerSlot {
  readonly server: Address;
  readonly seq: number;
}

export function inspectServer(
  snapshot: Snapshot,
  { server, seq: slot }: ServerSlot,
  terms: Vocabulary,
): ServerInspection {
  const context = { ...getServerContext(snapshot, server), world: snapshot.world, slot, terms };
  return getInspector(snapshot.protocol).inspectServer(context);
}

/**
 * Among the roles of one slot, the first that the event reached, with bookkeeping last. Roles that
 * cover all slots often act together, so among those it is the one in the event's headline.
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
