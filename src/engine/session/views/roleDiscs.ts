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
import { getStateLabel } from './statecharts.ts';

/** A badge in a state machine diagram, which shows the state that one server's machine is in. */
export interface RoleDisc {
  readonly server: Address;
  readonly state: string;
  /**
   * How the badge is styled. A `bystander` is a proposer that reached the "decided" state without
   * ever proposing.
   */
  readonly kind: 'running' | 'bystander' | 'crashed';
  /**
   * The value that the server has accepted or decided, if its state machine is in the "accepted" or
   * "decided" state.
   */
  readonly value: string | null;
}

/**
 * Returns a badge for each server that has this role's state machine in the slot of `subject`,
 * either in memory or on disk.
 * @param view the state machine of the server that the diagram follows. That server's badge takes
 *   its state from here, because the view still includes a PMMC scout or commander that has just
 *   finished.
 */
export function getRoleDiscs(
  snapshot: Snapshot,
  view: RoleView,
  subject: ServerSlot,
): readonly RoleDisc[] {
  const { getRoleStatus, durableRoles } = getRoleStatecharts(snapshot.protocol);
  const { chart } = view.machine;
  const { role } = chart;
  const { seq } = subject;
  return snapshot.world.nodes.flatMap(({ address: server, state: memory }): RoleDisc | [] => {
    const data = getServerDataAt(snapshot.world, server);
    const source = memory ?? (durableRoles.includes(role) ? data : null);
    if (!source) return [];
    const isViewed = memory !== null && server === subject.server;
    const state = isViewed
      ? view.state
      : getStateLabel(chart, getRoleStatus(role, source, seq, []).state);
    if (state === null) return [];

    const held = getSlotState(data, seq);
    const value = { accepted: held?.vote?.value, decided: held?.decided }[state] ?? null;
    if (!memory) return { server, state, value, kind: 'crashed' };
    const isDecidedProposer = role === 'proposer' && state === 'decided';
    const isBystander = isDecidedProposer && hasOnlyLearned(snapshot, { server, seq });
    return { server, state, value, kind: isBystander ? 'bystander' : 'running' };
  });
}

/**
 * Returns the servers that have garbage-collected a slot's state machines. The list is empty in a
 * protocol with a leader, whose machines outlive every slot.
 */
export function listForgetters({ protocol, world }: Snapshot, slot: number): readonly Address[] {
  if (getProtocol(protocol).hasLeader) return [];
  return world.nodes.flatMap(({ address }) => {
    const data = getServerDataAt(world, address);
    return data && slot < getFirstRetainedSlot(data) ? address : [];
  });
}
