import type { ObservedTransition, RoleState } from '#simulator/stepper';
import { formatBallot } from '../../shared/ballot.ts';
import type { RoleStatecharts, RoleStatus } from '../../shared/roleStatecharts.ts';
import {
  acceptorMachine,
  commanderMachine,
  leaderMachine,
  leaseMachine,
  type PmmcServer,
  replicaRole,
  scoutMachine,
} from '../index.ts';
import { ROLE_SUMMARIES } from './roleSummaries.ts';

export const statecharts: RoleStatecharts<PmmcServer> = {
  machines: {
    replica: replicaRole.machine,
    leader: leaderMachine,
    scout: scoutMachine,
    commander: commanderMachine,
    acceptor: acceptorMachine,
    lease: leaseMachine,
  },
  summaries: ROLE_SUMMARIES,
  stripPlaces: [['leader'], ['commander', 'scout', 'replica', 'lease'], ['acceptor']],
  durableRoles: ['replica', 'acceptor'],
  getRoleStatus(role, server, slot, taken) {
    if (role === 'scout')
      return pickOne(server.scouts, taken, ({ ballot }) => `ballot ${formatBallot(ballot)}`);
    if (role === 'commander')
      return pickOne(server.commanders, taken, (one) => `slot ${one.slot}`, `slot ${slot}`);
    const state = server[role === 'lease' ? 'tenant' : (role as 'replica' | 'leader' | 'acceptor')];
    return state
      ? { state: state.value, taken }
      : { state: null, note: 'not on this server', taken: [] };
  },
};

/**
 * Picks which of a leader's scouts or commanders to show, and returns its status. That is the one
 * named `wanted` or, without a name, one that has just acted or is running. One that has just
 * finished is no longer on the server, but is still found in `taken`.
 */
function pickOne<C>(
  running: readonly RoleState<C>[],
  taken: readonly ObservedTransition[],
  getName: (context: C) => string,
  wanted?: string,
): RoleStatus {
  const nameOf = ({ context }: RoleState<unknown>): string => getName(context as C);
  const all = [...taken.map(({ after }) => after).reverse(), ...running];
  const shown = wanted ? all.find((one) => nameOf(one) === wanted) : all[0];
  if (!shown)
    return { state: null, note: wanted ? `none for ${wanted}` : 'none running', taken: [] };
  const note = nameOf(shown);
  return { state: shown.value, note, taken: taken.filter(({ after }) => nameOf(after) === note) };
}
