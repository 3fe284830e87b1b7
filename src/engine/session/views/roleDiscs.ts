import { getProtocol } from '#protocols/registry/protocols';
import {
  getFirstRetainedSlot,
  getServerDataAt,
  getSlotState,
} from '#protocols/registry/serverQueries';
import { getRoleStatecharts } from '#protocols/registry/statecharts';
import type { Address } from '#simulator/address';
import type { Snapshot } from '../../scenario/run.ts';
import { hasOnlyLearned } from './actingRoles.ts';
import type { ServerSlot } from './inspector.ts';
import type { RoleView } from './roleViews.ts';

/** A server on the state that one of its machines is in. */
export interface RoleDisc {
  readonly server: Address;
  readonly state: string;
  /** A `bystander` is a proposer that reached "decided" without proposing. */
  readonly kind: 'running' | 'bystander' | 'crashed';
  /** The value that it has accepted or decided, if that is its state. */
  readonly value: string | null;
}

/**
 * Every server that has this machine for the subject's slot, in memory or on its disk.
 * @param view the subject's own machine, which also knows of a scout or commander that has just finished
 */
export function getRoleDiscs(
  snapshot: Snapshot,
  view: RoleView,
  subject: ServerSlot,
): readonly RoleDisc[] {
  const { getRoleStatus, durableRoles } = getRoleStatecharts(snapshot.protocol);
  const { role } = view.machine.chart;
  const { seq } = subject;
  return snapshot.world.nodes.flatMap(({ address: server, state: memory }): RoleDisc | [] => {
    const data = getServerDataAt(snapshot.world, server);
    const source = memory ?? (durableRoles.includes(role) ? data : null);
    if (!source) return [];
    const isViewed = memory !== null && server === subject.server;
    const { state } = isViewed ? view : getRoleStatus(role, source, seq, []);
    if (state === null) return [];

    const held = getSlotState(data, seq);
    const value = { accepted: held?.vote?.value, decided: held?.decided }[state] ?? null;
    if (!memory) return { server, state, value, kind: 'crashed' };
    const isDecidedProposer = role === 'proposer' && state === 'decided';
    const isBystander = isDecidedProposer && hasOnlyLearned(snapshot, { server, seq });
    return { server, state, value, kind: isBystander ? 'bystander' : 'running' };
  });
}

/** The servers that have discarded a slot's machines. With a leader, the machines outlive every slot. */
export function listForgetters({ protocol, world }: Snapshot, slot: number): readonly Address[] {
  if (getProtocol(protocol).hasLeader) return [];
  return world.nodes.flatMap(({ address }) => {
    const data = getServerDataAt(world, address);
    return data && slot < getFirstRetainedSlot(data) ? address : [];
  });
}
