import { getAt } from '../../../lib/intMap';
import type { ObservedTransition, RoleState } from '../../../sim/stepper';
import type { RoleStatecharts } from '../../roleStatecharts';
import { acceptorRole, learnerRole, type Peer, proposerRole } from '..';
import { createReplicaRole } from '../kv/replica';
import { REPLICA_RULES } from '../kv/replicaRules';
import type { BasicKvServer } from '../kv/server';
import { ROLE_SUMMARIES } from './roleSummaries';

const INSTANCE_MACHINES = {
  proposer: proposerRole.machine,
  acceptor: acceptorRole.machine,
  learner: learnerRole.machine,
};

export const statecharts: RoleStatecharts<Peer> = {
  machines: { ...INSTANCE_MACHINES, replica: createReplicaRole(REPLICA_RULES).machine },
  summaries: ROLE_SUMMARIES,
  layouts: {
    proposer: {
      states: {
        idle: [0, 0],
        preparing: [0, 1],
        accepting: [0, 3.4],
        decided: [1, 3.4],
        outvoted: [1, 1],
      },
      detours: [
        {
          from: 'idle',
          to: 'decided',
          corners: [
            [1.345, 0],
            [1.345, 2.7],
            [1.14, 2.7],
          ],
        },
      ],
    },
    acceptor: { states: { untouched: [0, 0], promised: [0, 1.4], accepted: [1, 1.4] } },
    learner: { states: { unaware: [0, 0], decided: [1, 0] } },
    replica: { states: { resting: [0, 0], waiting: [1, 0] } },
  },
  getRoleStatus(role, server, slot, taken) {
    if (role === 'replica') return { state: (server as BasicKvServer).replica.value, taken };
    const name = role as keyof typeof INSTANCE_MACHINES;
    const state = getAt(server.instances, slot)?.[name];
    if (state) return { state: state.value, taken: getTransitionsInto(state, taken) };
    if (slot < server.min) return { state: null, note: 'forgotten', taken: [] };
    return { state: String(INSTANCE_MACHINES[name].config.initial), taken: [] };
  },
};

/** One event can step the machines of several instances. Returns the steps that led to this one. */
function getTransitionsInto(
  state: RoleState<unknown>,
  taken: readonly ObservedTransition[],
): readonly ObservedTransition[] {
  const index = taken.findLastIndex(({ after }) => after === state);
  const last = taken[index];
  return last ? [...getTransitionsInto(last.before, taken.slice(0, index)), last] : [];
}
