import { assign, setup } from 'xstate';
import {
  createRoleStepper,
  type Outbox,
  type RoleState,
  type RoleStepper,
} from '../../sim/stepper';
import type {
  DecisionEvent,
  ProgressEvent,
  ReplicaContext,
  ReplicaEvent,
  ReportEvent,
  RequestEvent,
} from './replicaRules';
import * as rules from './replicaRules';
import type { PmmcRoleMessage } from './roleMessages';

export type ReplicaState = RoleState<ReplicaContext>;

const setUp = (replicaRules: rules.ReplicaRules) =>
  setup({
    types: {} as { context: ReplicaContext & Outbox<PmmcRoleMessage>; events: ReplicaEvent },
    guards: {
      'is pending or decided': ({ context, event }) =>
        rules.isDuplicateCommand(replicaRules, context, (event as RequestEvent).value),
      'is already known': ({ context, event }) =>
        rules.hasNoNewDecisions(context, event as DecisionEvent),
      'sender is stuck behind': ({ context, event }) =>
        (event as ProgressEvent).slotOut < context.slotOut &&
        replicaRules.isStuck(event as ProgressEvent),
      'slot_out is stuck': ({ context }) => rules.isStalled(context),
    },
    actions: {
      'take the request': assign(({ context, event }) =>
        rules.request(replicaRules, context, event as RequestEvent),
      ),
      'ignore the request': assign(({ context, event }) =>
        rules.ignoreRequest(context, event as RequestEvent),
      ),
      'perform and propose': assign(({ context, event }) =>
        rules.learn(replicaRules, context, event as DecisionEvent),
      ),
      'ignore the decision': assign(({ event }) => rules.ignoreDecision(event as DecisionEvent)),
      'ask again': assign(({ context }) => rules.proposeAgain(replicaRules, context)),
      'note slot_out': assign(({ context }) => ({ checkedAt: context.slotOut, outbox: [] })),
      'report slot_out': assign(({ context, event }) =>
        rules.report(replicaRules, context, event as ReportEvent),
      ),
      'teach it': assign(({ context, event }) =>
        rules.sendMissingDecisions(context, event as ProgressEvent),
      ),
    },
  });

const createReplicaMachine = (replicaRules: rules.ReplicaRules) =>
  setUp(replicaRules).createMachine({
    id: 'replica',
    context: { ...rules.createReplicaContext(1, []), outbox: [] },
    initial: 'serving',
    states: {
      serving: {
        on: {
          REQUEST: [
            { guard: 'is pending or decided', actions: 'ignore the request' },
            { actions: 'take the request' },
          ],
          DECISION: [
            { guard: 'is already known', actions: 'ignore the decision' },
            { actions: 'perform and propose' },
          ],
          RETRY: [
            { guard: 'slot_out is stuck', actions: 'ask again' },
            { actions: 'note slot_out' },
          ],
          REPORT_DUE: { actions: 'report slot_out' },
          PROGRESS: { guard: 'sender is stuck behind', actions: 'teach it' },
        },
      },
    },
  });

export type ReplicaRole = RoleStepper<ReplicaContext, PmmcRoleMessage, ReplicaEvent>;

/** The replica of figure 1. The application state lives in the key/value service instead. */
export const createReplicaRole = (replicaRules: rules.ReplicaRules): ReplicaRole =>
  createRoleStepper(createReplicaMachine(replicaRules));

export const replicaRole = createReplicaRole(rules.REPLICA_RULES);
export const replicaMachine = replicaRole.machine;
