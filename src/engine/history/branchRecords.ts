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

/** Selects a server's roles for one instance. `seq` is null if its roles cover all slots. */
export interface RoleScope {
  readonly server: Address;
  readonly seq: number | null;
}

/** The instance that a server's roles belong to in `slot`; null if they cover all slots. */
export const getRoleInstance = (protocol: ProtocolName, slot: number): number | null =>
  getProtocol(protocol).hasLeader ? null : slot;

/** These exist once on a server, even if its other roles exist once for each instance. */
const SERVER_WIDE_ROLES: readonly string[] = ['library', 'replica'];

/** The explanations that these roles gave for an event, in order. */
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

/** `acceptor` for `acceptor.promise`. Log rules belong to the learner. */
export function getRuleRole(rule: string): string {
  const role = rule.slice(0, rule.indexOf('.'));
  return role === 'log' ? 'learner' : role;
}
