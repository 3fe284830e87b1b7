import type { RoleStatecharts } from '../../roleStatecharts';
import { acceptorRole, leaderMachine, learnerRole, type MultiServer } from '..';
import { ROLE_SUMMARIES } from './roleSummaries';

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
  layouts: {
    leader: {
      states: { following: [0, 0], electing: [0.7, 1], leading: [1, 0], 'backing off': [0, 1] },
    },
    acceptor: { states: { free: [0, 0], bound: [1, 0] } },
    learner: { states: { 'in order': [0, 0], hole: [1, 1] } },
  },
  getRoleStatus: (role, server, _slot, taken) => ({
    state: server[role as keyof typeof machines].value,
    taken,
  }),
};
