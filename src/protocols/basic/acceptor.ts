import { assign, setup } from 'xstate';
import {
  createRoleStepper,
  type Outbox,
  type RoleState,
  type RoleStepper,
} from '../../sim/stepper';
import * as actions from './acceptorActions';
import type { AcceptEvent, AcceptorEvent, AcceptorRegisters, PrepareEvent } from './acceptorRules';
import { ACCEPTOR_RULES, type AcceptorRules } from './acceptorRules';
import type { BasicRoleMessage } from './messages';

export type AcceptorState = RoleState<AcceptorRegisters>;
export type AcceptorRole = RoleStepper<AcceptorRegisters, BasicRoleMessage, AcceptorEvent>;

/** The acceptor of one instance, following the MIT lab's pseudocode. */
export function createAcceptorRole(rules: AcceptorRules): AcceptorRole {
  const acceptor = setup({
    types: {} as { context: AcceptorRegisters & Outbox<BasicRoleMessage>; events: AcceptorEvent },
    guards: {
      'ballot > n_p': ({ context, event }) => rules.mayPromise(context, event),
      'ballot ≥ n_p': ({ context, event }) => rules.mayAccept(context, event),
    },
    actions: {
      promise: assign(({ context, event }) =>
        actions.promise(rules, context, event as PrepareEvent),
      ),
      accept: assign(({ context, event }) => actions.accept(rules, context, event as AcceptEvent)),
      'reject prepare': assign(({ context, event }) =>
        actions.rejectPrepare(context, event as PrepareEvent),
      ),
      'reject accept': assign(({ context, event }) =>
        actions.rejectAccept(context, event as AcceptEvent),
      ),
    },
  });
  return createRoleStepper(
    acceptor.createMachine({
      id: 'acceptor',
      context: { promised: null, vote: null, outbox: [] },
      initial: 'untouched',
      states: {
        untouched: {
          on: {
            PREPARE: { target: 'promised', actions: 'promise' },
            ACCEPT: { guard: 'ballot ≥ n_p', target: 'accepted', actions: 'accept' },
          },
        },
        promised: {
          on: {
            PREPARE: [{ guard: 'ballot > n_p', actions: 'promise' }, { actions: 'reject prepare' }],
            ACCEPT: [
              { guard: 'ballot ≥ n_p', target: 'accepted', actions: 'accept' },
              { actions: 'reject accept' },
            ],
          },
        },
        accepted: {
          on: {
            PREPARE: [{ guard: 'ballot > n_p', actions: 'promise' }, { actions: 'reject prepare' }],
            ACCEPT: [{ guard: 'ballot ≥ n_p', actions: 'accept' }, { actions: 'reject accept' }],
          },
        },
      },
    }),
  );
}

export const acceptorRole = createAcceptorRole(ACCEPTOR_RULES);
export const acceptorMachine = acceptorRole.machine;

export const INITIAL_ACCEPTOR: AcceptorState = acceptorRole.initial({ promised: null, vote: null });

export function acceptorFromRegisters(registers: AcceptorRegisters): AcceptorState {
  const { promised, vote } = registers;
  const value = vote ? 'accepted' : promised ? 'promised' : 'untouched';
  return { value, context: registers };
}
