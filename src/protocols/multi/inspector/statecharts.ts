import type { RoleStatecharts } from '../../shared/roleStatecharts.ts';
import { acceptorRole, leaderMachine, learnerRole, type MultiServer } from '../index.ts';
import { ROLE_SUMMARIES } from './roleSummaries.ts';

const machines = {
  leader: leaderMachine,
  acceptor: acceptorRole.machine,
  learner: learnerRole.machine,
};

export const statecharts: RoleStatecharts<MultiServer> = {
  machines,
  summaries: ROLE_SUMMARIES,
  stripPlaces: [['leader'], ['acceptor'], ['learner']],
  durableRoles: ['acceptor', 'learner'],
  getRoleStatus: (role, server, _slot, taken) => ({
    state: server[role as keyof typeof machines].value,
    taken,
  }),
};
