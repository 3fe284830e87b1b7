import { assign, setup } from 'xstate';
import type { Address } from '../../base/address';
import { emptyIntMap, type IntMap } from '../../base/intMap';
import { makeRole, type Outbox, type Role, type RoleState } from '../../base/stepper';
import type { Ballot } from '../ballot';
import * as rules from './acceptorRules';
import type { Letter } from './letters';
import type { P1A, P2A, Pvalue } from './messages';

/** The memory of the protocol: one ballot for all slots, and what was accepted. */
export interface AcceptorContext {
  /** The ballot that it has adopted: it takes part in no other. */
  readonly ballot: Ballot | null;
  /** Its latest pvalue of each slot above `cleared`. */
  readonly accepted: IntMap<Pvalue>;
  /** All earlier ones, the oldest first. An acceptor that keeps one value a slot has none. */
  readonly earlier: IntMap<readonly Pvalue[]>;
  /** Nothing is left of the slots up to here, and nothing will be. */
  readonly cleared: number;
  readonly keepsAll: boolean;
}

export interface P1AEvent extends P1A {
  readonly type: 'P1A';
  readonly from: Address;
}

export interface P2AEvent extends P2A {
  readonly type: 'P2A';
  readonly from: Address;
}

/** Enough replicas have performed everything up to `bound`. */
export interface ClearEvent {
  readonly type: 'CLEAR';
  readonly bound: number;
}

export type AcceptorEvent = P1AEvent | P2AEvent | ClearEvent;
export type AcceptorState = RoleState<AcceptorContext>;

const setUp = (judge: rules.AcceptorRules) =>
  setup({
    types: {} as { context: AcceptorContext & Outbox<Letter>; events: AcceptorEvent },
    guards: {
      'ballot > own': ({ context, event }) => judge.isHigher(context, event as P1AEvent),
      'ballot = own': ({ context, event }) =>
        event.type === 'P2A'
          ? judge.mayAccept(context, event)
          : rules.isOwn(context, event as P1AEvent),
      'slot is cleared, edition 3': ({ context, event }) =>
        judge.refusesCleared && (event as P2AEvent).slot <= context.cleared,
      'slot is cleared': ({ context, event }) => (event as P2AEvent).slot <= context.cleared,
    },
    actions: {
      adopt: assign(({ context, event }) => rules.adopt(context, event as P1AEvent)),
      'promise again': assign(({ context, event }) =>
        rules.promiseAgain(context, event as P1AEvent),
      ),
      'refuse the P1A': assign(({ context, event }) => rules.refuseP1A(context, event as P1AEvent)),
      accept: assign(({ context, event }) => rules.accept(context, event as P2AEvent)),
      'refuse the P2A': assign(({ context, event }) =>
        rules.refuseP2A(judge, context, event as P2AEvent),
      ),
      'ignore the cleared slot': assign(({ context, event }) =>
        rules.ignoreCleared(context, event as P2AEvent),
      ),
      'refuse the cleared slot': assign(({ context, event }) =>
        rules.refuseCleared(context, event as P2AEvent),
      ),
      clear: assign(({ context, event }) => rules.clear(context, event as ClearEvent)),
    },
  });

const outdated = [
  { guard: 'slot is cleared, edition 3', actions: 'refuse the cleared slot' },
  { guard: 'slot is cleared', actions: 'ignore the cleared slot' },
] as const;

const machineOf = (judge: rules.AcceptorRules) =>
  setUp(judge).createMachine({
    id: 'acceptor',
    context: { ...freshContext(true), outbox: [] },
    initial: 'free',
    states: {
      free: {
        on: {
          P1A: { target: 'bound', actions: 'adopt' },
          P2A: [...outdated, { actions: 'refuse the P2A' }],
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
            ...outdated,
            { guard: 'ballot = own', actions: 'accept' },
            { actions: 'refuse the P2A' },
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

export type AcceptorRole = Role<AcceptorContext, Letter, AcceptorEvent>;

/** The acceptor of figure 4, which answers scouts and commanders and begins nothing by itself. */
export const makeAcceptor = (judge: rules.AcceptorRules): AcceptorRole =>
  makeRole<AcceptorContext, Letter, AcceptorEvent>(machineOf(judge));

export const acceptorRole = makeAcceptor(rules.ACCEPTOR_RULES);
export const acceptorMachine = acceptorRole.machine;

/** Bound to no ballot, and nothing accepted. */
export const freshAcceptor = (keepsAll: boolean): AcceptorState =>
  acceptorRole.initial(freshContext(keepsAll));
