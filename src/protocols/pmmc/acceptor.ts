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
import type { PmmcRoleMessage } from './roleMessages';

export type AcceptorState = RoleState<AcceptorContext>;

const setUp = (acceptorRules: rules.AcceptorRules) =>
  setup({
    types: {} as { context: AcceptorContext & Outbox<PmmcRoleMessage>; events: AcceptorEvent },
    guards: {
      'ballot > own': ({ context, event }) => acceptorRules.isHigher(context, event as P1AEvent),
      'ballot = own': ({ context, event }) =>
        event.type === 'P2A'
          ? acceptorRules.mayAccept(context, event)
          : rules.isAdoptedBallot(context, event as P1AEvent),
      'slot is cleared, edition 3': ({ context, event }) =>
        acceptorRules.refusesCleared && (event as P2AEvent).slot <= context.cleared,
      'slot is cleared': ({ context, event }) => (event as P2AEvent).slot <= context.cleared,
    },
    actions: {
      adopt: assign(({ context, event }) => rules.adopt(context, event as P1AEvent)),
      'promise again': assign(({ context, event }) =>
        rules.promiseAgain(context, event as P1AEvent),
      ),
      'reject the P1A': assign(({ context, event }) => rules.rejectP1A(context, event as P1AEvent)),
      accept: assign(({ context, event }) => rules.accept(context, event as P2AEvent)),
      'reject the P2A': assign(({ context, event }) =>
        rules.rejectP2A(acceptorRules, context, event as P2AEvent),
      ),
      'ignore the cleared slot': assign(({ context, event }) =>
        rules.ignoreCleared(context, event as P2AEvent),
      ),
      'reject the cleared slot': assign(({ context, event }) =>
        rules.refuseCleared(context, event as P2AEvent),
      ),
      clear: assign(({ context, event }) => rules.garbageCollect(context, event as ClearEvent)),
    },
  });

const outdated = [
  { guard: 'slot is cleared, edition 3', actions: 'reject the cleared slot' },
  { guard: 'slot is cleared', actions: 'ignore the cleared slot' },
] as const;

const createAcceptorMachine = (acceptorRules: rules.AcceptorRules) =>
  setUp(acceptorRules).createMachine({
    id: 'acceptor',
    context: { ...freshContext(true), outbox: [] },
    initial: 'free',
    states: {
      free: {
        on: {
          P1A: { target: 'bound', actions: 'adopt' },
          P2A: [...outdated, { actions: 'reject the P2A' }],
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
            ...outdated,
            { guard: 'ballot = own', actions: 'accept' },
            { actions: 'reject the P2A' },
          ],
          CLEAR: { actions: 'clear' },
        },
      },
    },
  });

function freshContext(keepsAll: boolean): AcceptorContext {
  const nothing = { accepted: emptyIntMap<never>(), earlier: emptyIntMap<never>() };
  return { ballot: null, ...nothing, cleared: 0, keepsAll };
}

export type AcceptorRole = RoleStepper<AcceptorContext, PmmcRoleMessage, AcceptorEvent>;

/** The acceptor of figure 4. It only responds to scouts and commanders. */
export const createAcceptorRole = (acceptorRules: rules.AcceptorRules): AcceptorRole =>
  createRoleStepper(createAcceptorMachine(acceptorRules));

export const acceptorRole = createAcceptorRole(rules.ACCEPTOR_RULES);
export const acceptorMachine = acceptorRole.machine;

export const createInitialAcceptor = (keepsAll: boolean): AcceptorState =>
  acceptorRole.initial(freshContext(keepsAll));
