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
  layouts: {
    // A zigzag avoids crossing lines and leaves room for labels between rows.
    leader: {
      states: { following: [0, 0], electing: [1, 1.6], leading: [0, 3.2], 'backing off': [1, 3.2] },
    },
    acceptor: { states: { free: [0, 0], bound: [1, 0] } },
    learner: { states: { 'in order': [0, 0], hole: [1, 0] } },
  },
  getRoleStatus: (role, server, _slot, taken) => ({
    state: server[role as keyof typeof machines].value,
    taken,
  }),
};
