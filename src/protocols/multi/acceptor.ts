import { assign, setup } from 'xstate';
import { emptyIntMap } from '../../lib/intMap';
import {
  createRoleStepper,
  type Outbox,
  type RoleState,
  type RoleStepper,
} from '../../sim/stepper';
import type {
  AcceptorContext,
  AcceptorEvent,
  ClearEvent,
  P1AEvent,
  P2AEvent,
} from './acceptorRules';
import * as rules from './acceptorRules';
import type { MultiMessage } from './messages';

export type AcceptorState = RoleState<AcceptorContext>;

const setUp = (acceptorRules: rules.AcceptorRules) =>
  setup({
    types: {} as { context: AcceptorContext & Outbox<MultiMessage>; events: AcceptorEvent },
    guards: {
      'ballot > own': ({ context, event }) => acceptorRules.isHigher(context, event as P1AEvent),
      'ballot = own': ({ context, event }) =>
        event.type === 'P2A'
          ? acceptorRules.mayAccept(context, event)
          : acceptorRules.isOwn(context, event as P1AEvent),
      'slot is cleared': ({ context, event }) =>
        acceptorRules.isCleared(context, event as P2AEvent),
    },
    actions: {
      adopt: assign(({ context, event }) => rules.adopt(acceptorRules, context, event as P1AEvent)),
      'promise again': assign(({ context, event }) =>
        rules.promiseAgain(context, event as P1AEvent),
      ),
      'reject the P1A': assign(({ context, event }) => rules.rejectP1A(context, event as P1AEvent)),
      accept: assign(({ context, event }) =>
        rules.accept(acceptorRules, context, event as P2AEvent),
      ),
      'reject the P2A': assign(({ context, event }) =>
        rules.rejectP2A(acceptorRules, context, event as P2AEvent),
      ),
      'ignore the cleared slot': assign(({ context, event }) =>
        rules.ignoreCleared(context, event as P2AEvent),
      ),
      clear: assign(({ context, event }) => rules.garbageCollect(context, event as ClearEvent)),
    },
  });

const outdated = { guard: 'slot is cleared', actions: 'ignore the cleared slot' } as const;

const createAcceptorMachine = (acceptorRules: rules.AcceptorRules) =>
  setUp(acceptorRules).createMachine({
    id: 'acceptor',
    context: { ballot: null, accepted: emptyIntMap(), cleared: 0, outbox: [] },
    initial: 'free',
    states: {
      free: {
        on: {
          P1A: { target: 'bound', actions: 'adopt' },
          P2A: [outdated, { actions: 'reject the P2A' }],
          CLEAR: { actions: 'clear' },
        },
      },
      bound: {
        on: {
          P1A: [
            { guard: 'ballot > own', actions: 'adopt' },
            { guard: 'ballot = own', actions: 'promise again' },
            { actions: 'reject the P1A' },
          ],
          P2A: [
            outdated,
            { guard: 'ballot = own', actions: 'accept' },
            { actions: 'reject the P2A' },
          ],
          CLEAR: { actions: 'clear' },
        },
      },
    },
  });

export type AcceptorRole = RoleStepper<AcceptorContext, MultiMessage, AcceptorEvent>;

/**
 * The acceptor of PMMC (2.2) with one vote per slot (4.1). It votes only in the ballot it has
 * adopted.
 */
export const createAcceptorRole = (acceptorRules: rules.AcceptorRules): AcceptorRole =>
  createRoleStepper(createAcceptorMachine(acceptorRules));

export const acceptorRole = createAcceptorRole(rules.ACCEPTOR_RULES);
export const acceptorMachine = acceptorRole.machine;

export const INITIAL_ACCEPTOR: AcceptorState = acceptorRole.initial({
  ballot: null,
  accepted: emptyIntMap(),
  cleared: 0,
});
