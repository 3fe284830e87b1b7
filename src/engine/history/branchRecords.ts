import type { ProtocolName } from '#protocols/api/settings';
import type { ClusterEvent, ClusterOutcome } from '#protocols/api/world';
import { getProtocol } from '#protocols/registry/protocols';
import type { Explanation } from '#simulator/actor';
import type { Address } from '#simulator/address';
import type { Snapshot } from '../scenario/run.ts';

/** Looks up the events, outcomes and snapshots of the current branch. */
export interface BranchRecords {
  eventAt(eventIndex: number): ClusterEvent | undefined;
  recordAt(eventIndex: number): ClusterOutcome | undefined;
  snapshotAt(eventIndex: number): Snapshot | undefined;
}

/**
 * Selects the roles (acceptor, proposer and so on) that one server has for the Paxos instance
 * `seq`. `seq` is null in a protocol whose roles cover all slots.
 */
export interface RoleScope {
  readonly server: Address;
  readonly seq: number | null;
}

/**
 * Returns the Paxos instance whose roles handle `slot`, which in basic Paxos is the slot itself.
 * Returns null for a protocol with a leader, whose roles cover all slots.
 */
export const getRoleInstance = (protocol: ProtocolName, slot: number): number | null =>
  getProtocol(protocol).hasLeader ? null : slot;

/**
 * The roles that exist only once on a server, even in a protocol whose other roles exist once for
 * each instance.
 */
const SERVER_WIDE_ROLES: readonly string[] = ['library', 'replica'];

/**
 * Returns the explanations (the rules that fired, with their facts) that the selected roles of a
 * server reported for one event, in order.
 */
export function getScopeExplanations(
  { server, seq }: RoleScope,
  record: ClusterOutcome | undefined,
): readonly Explanation[] {
  if (record?.node !== server) return [];
  if (seq === null) return record.explanations;
  return record.explanations.filter(
    ({ rule, because }) => because.seq === seq || SERVER_WIDE_ROLES.includes(getRuleRole(rule)),
  );
}

export function getFiredRules(
  scope: RoleScope,
  eventIndex: number,
  { recordAt }: BranchRecords,
): readonly string[] {
  return getScopeExplanations(scope, recordAt(eventIndex)).map(({ rule }) => rule);
}

/**
 * Returns the role that a rule id belongs to, such as `acceptor` for `acceptor.promise`. The
 * `log.*` rules belong to the learner.
 */
export function getRuleRole(rule: string): string {
  const role = rule.slice(0, rule.indexOf('.'));
  return role === 'log' ? 'learner' : role;
}
