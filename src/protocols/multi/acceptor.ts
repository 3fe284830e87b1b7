import { assign, setup } from 'xstate';
import { emptyIntMap, type IntMap } from '../../lib/intMap';
import type { Ballot } from '../../paxos/ballot';
import type { Vote } from '../../paxos/vote';
import type { Address } from '../../sim/address';
import {
  createRoleStepper,
  type Outbox,
  type RoleState,
  type RoleStepper,
} from '../../sim/stepper';
import * as rules from './acceptorRules';
import type { MultiMessage, P1A, P2A } from './messages';

/** Each server has one acceptor, with one ballot for all slots and one vote per slot. */
export interface AcceptorContext {
  /** The adopted ballot; the acceptor votes in no other. */
  readonly ballot: Ballot | null;
  /** Its latest vote in each slot above `cleared`. */
  readonly accepted: IntMap<Vote>;
  /** Slots up to here are garbage-collected for good. */
  readonly cleared: number;
}

export interface P1AEvent extends P1A, rules.LocalDecisions {
  readonly type: 'P1A';
  readonly from: Address;
}

export interface P2AEvent extends P2A {
  readonly type: 'P2A';
  readonly from: Address;
}

/** Every server has executed up to `bound`. */
export interface ClearEvent {
  readonly type: 'CLEAR';
  readonly bound: number;
}

export type AcceptorEvent = P1AEvent | P2AEvent | ClearEvent;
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
      'refuse the P1A': assign(({ context, event }) => rules.rejectP1A(context, event as P1AEvent)),
      accept: assign(({ context, event }) =>
        rules.accept(acceptorRules, context, event as P2AEvent),
      ),
      'refuse the P2A': assign(({ context, event }) =>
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
          P2A: [outdated, { actions: 'refuse the P2A' }],
          CLEAR: { actions: 'clear' },
        },
      },
      bound: {
        on: {
          P1A: [
            { guard: 'ballot > own', actions: 'adopt' },
            { guard: 'ballot = own', actions: 'promise again' },
            { actions: 'refuse the P1A' },
          ],
          P2A: [
            outdated,
            { guard: 'ballot = own', actions: 'accept' },
            { actions: 'refuse the P2A' },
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
  createRoleStepper<AcceptorContext, MultiMessage, AcceptorEvent>(
    createAcceptorMachine(acceptorRules),
  );

export const acceptorRole = createAcceptorRole(rules.ACCEPTOR_RULES);
export const acceptorMachine = acceptorRole.machine;

export const INITIAL_ACCEPTOR: AcceptorState = acceptorRole.initial({
  ballot: null,
  accepted: emptyIntMap(),
  cleared: 0,
});
