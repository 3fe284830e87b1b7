import { assign, setup } from 'xstate';
import type { Address } from '../../base/address';
import type { IntMap } from '../../base/intMap';
import { makeRole, type Outbox, type Role, type RoleState } from '../../base/stepper';
import type { Ballot } from '../ballot';
import type { Value } from '../value';
import type { ClearEvent } from './acceptor';
import type { Configuration } from './configuration';
import * as rules from './leaderRules';
import type { Letter } from './letters';
import type { Adopted, Ping, Pong, Propose, WithOrigin } from './messages';
import { type Pace, type Preemption, paceOf } from './settings';

/** The one command that a leader wants in a slot. */
export interface Proposal extends WithOrigin {
  readonly value: Value;
  /** The configuration of the slot, by its first slot. */
  readonly since: number;
  /** The ballot in which it last appointed a commander for it; null for none. */
  readonly asked: Ballot | null;
  /** The leader knows that it is decided. */
  readonly decided: boolean;
}

export interface LeaderContext {
  readonly self: Address;
  readonly pace: Pace;
  readonly preemption: Preemption;
  /** The ballot it leads with, has scouts out for, or will try next. */
  readonly ballot: Ballot;
  readonly proposals: IntMap<Proposal>;
  /** Those it was asked to lead in, the oldest first. */
  readonly configurations: readonly Configuration[];
  /** In which of them a majority of the acceptors has adopted its ballot, by their first slots. */
  readonly adoptedIn: readonly number[];
  /** Enough replicas have performed every slot up to here. */
  readonly cleared: number;
  /** The latest ballot that preempted its own; its owner is who it waits for. */
  readonly preemptedBy: Ballot | null;
  /** How many times in a row it was preempted. */
  readonly preempted: number;
  /** Whether that owner answered the latest ping, and how many it did not, in a row. */
  readonly heard: boolean;
  readonly misses: number;
  readonly pings: number;
}

export interface ProposeEvent extends Propose {
  readonly type: 'PROPOSE';
  readonly from: Address;
}

export interface AdoptedEvent extends Adopted {
  readonly type: 'ADOPTED';
}

export interface PreemptedEvent {
  readonly type: 'PREEMPTED';
  readonly ballot: Ballot;
}

export interface PingEvent extends Ping {
  readonly type: 'PING';
  readonly from: Address;
}

export interface PongEvent extends Pong {
  readonly type: 'PONG';
  readonly from: Address;
}

/** The slot is decided: its commander says so, or the replica beside it. */
export interface DoneEvent extends WithOrigin {
  readonly type: 'DONE';
  readonly slot: number;
  readonly value: Value;
}

export type LeaderEvent =
  | { readonly type: 'BEGIN' | 'PING_DUE' | 'BACKOFF' }
  | ProposeEvent
  | AdoptedEvent
  | PreemptedEvent
  | PingEvent
  | PongEvent
  | DoneEvent
  | ClearEvent;
export type LeaderState = RoleState<LeaderContext>;

const setUp = (judge: rules.LeaderRules) =>
  setup({
    types: {} as { context: LeaderContext & Outbox<Letter>; events: LeaderEvent },
    guards: {
      'slot is cleared': ({ context, event }) => (event as ProposeEvent).slot <= context.cleared,
      'slot is decided': ({ context, event }) => rules.isDecided(context, event as ProposeEvent),
      'its acceptors follow': ({ context, event }) =>
        judge.isAdopted(context, (event as ProposeEvent).configuration),
      'its rival leads there no more': ({ context, event }) =>
        rules.isRivalGone(context, event as ProposeEvent),
      'adopted already': ({ context, event }) =>
        rules.isAdoptedAgain(context, event as AdoptedEvent),
      'ballot = own': ({ context, event }) => rules.isOwn(context, event as AdoptedEvent),
      'ballot > own, policy retry': ({ context, event }) =>
        rules.isHigher(context, event as PreemptedEvent) && context.preemption === 'retry',
      'ballot > own, policy backoff': ({ context, event }) =>
        rules.isHigher(context, event as PreemptedEvent) && context.preemption === 'backoff',
      'ballot > own': ({ context, event }) => rules.isHigher(context, event as PreemptedEvent),
      'its rival answered': ({ context }) => context.heard,
      'second miss in a row': ({ context }) => context.misses > 0,
    },
    actions: {
      'send out scouts': assign(({ context }) => rules.run(context)),
      'note the proposal': assign(({ context, event }) =>
        rules.note(context, event as ProposeEvent),
      ),
      'note it and send out a scout': assign(({ context, event }) =>
        rules.noteAndScout(context, event as ProposeEvent),
      ),
      'note it and send out scouts': assign(({ context, event }) =>
        rules.noteAndRun(context, event as ProposeEvent),
      ),
      'appoint a commander': assign(({ context, event }) =>
        rules.command(context, event as ProposeEvent),
      ),
      'answer with the decision': assign(({ context, event }) =>
        rules.answerDecided(context, event as ProposeEvent),
      ),
      'ignore the cleared slot': assign(({ context, event }) =>
        rules.ignoreCleared(context, event as ProposeEvent),
      ),
      'take over': assign(({ context, event }) =>
        rules.takeOver(judge, context, event as AdoptedEvent),
      ),
      'ignore the report': assign(({ event }) => rules.ignoreAdopted(event as AdoptedEvent)),
      'try the next ballot': assign(({ context, event }) =>
        rules.tryNext(context, event as PreemptedEvent),
      ),
      'pause for a while': assign(({ context, event }) =>
        rules.backOff(context, event as PreemptedEvent),
      ),
      'watch the other leader': assign(({ context, event }) =>
        rules.watch(context, event as PreemptedEvent),
      ),
      'note the higher ballot': assign(({ context, event }) =>
        rules.noteHigher(context, event as PreemptedEvent),
      ),
      'ping it': assign(({ context }) => rules.ping(context, 0)),
      'ping it once more': assign(({ context }) => rules.ping(context, context.misses + 1)),
      'answer the ping': assign(({ context, event }) => rules.pong(context, event as PingEvent)),
      'note that it lives': assign(({ context, event }) =>
        rules.noteAlive(context, event as PongEvent),
      ),
      'note the decision': assign(({ context, event }) => rules.done(context, event as DoneEvent)),
      clear: assign(({ context, event }) => rules.clear(context, event as ClearEvent)),
    },
  });

const always = {
  PING: { actions: 'answer the ping' },
  DONE: { actions: 'note the decision' },
  CLEAR: { actions: 'clear' },
} as const;
const settled = [
  { guard: 'slot is cleared', actions: 'ignore the cleared slot' },
  { guard: 'slot is decided', actions: 'answer with the decision' },
] as const;
const preempted = [
  { guard: 'ballot > own, policy retry', target: 'scouting', actions: 'try the next ballot' },
  { guard: 'ballot > own, policy backoff', target: 'backing off', actions: 'pause for a while' },
  { guard: 'ballot > own', target: 'waiting', actions: 'watch the other leader' },
] as const;
const adopted = { guard: 'ballot = own', target: 'active', actions: 'take over' } as const;

const machineOf = (judge: rules.LeaderRules) =>
  setUp(judge).createMachine({
    id: 'leader',
    context: { ...rules.newLeader(1, paceOf({}), 'wait', []), outbox: [] },
    initial: 'scouting',
    states: {
      scouting: {
        on: {
          ...always,
          BEGIN: { actions: 'send out scouts' },
          PROPOSE: [...settled, { actions: 'note it and send out a scout' }],
          ADOPTED: adopted,
          PREEMPTED: preempted,
        },
      },
      active: {
        on: {
          ...always,
          PROPOSE: [
            ...settled,
            { guard: 'its acceptors follow', actions: 'appoint a commander' },
            { actions: 'note it and send out a scout' },
          ],
          ADOPTED: [{ guard: 'adopted already', actions: 'ignore the report' }, adopted],
          PREEMPTED: preempted,
        },
      },
      waiting: {
        on: {
          ...always,
          PROPOSE: [
            ...settled,
            {
              guard: 'its rival leads there no more',
              target: 'scouting',
              actions: 'note it and send out scouts',
            },
            { actions: 'note the proposal' },
          ],
          PREEMPTED: { guard: 'ballot > own', actions: 'note the higher ballot' },
          PING_DUE: [
            { guard: 'its rival answered', actions: 'ping it' },
            { guard: 'second miss in a row', target: 'scouting', actions: 'send out scouts' },
            { actions: 'ping it once more' },
          ],
          PONG: { actions: 'note that it lives' },
        },
      },
      'backing off': {
        on: {
          ...always,
          PROPOSE: [...settled, { actions: 'note the proposal' }],
          PREEMPTED: { guard: 'ballot > own', actions: 'note the higher ballot' },
          BACKOFF: { target: 'scouting', actions: 'send out scouts' },
        },
      },
    },
  });

export type LeaderRole = Role<LeaderContext, Letter, LeaderEvent>;

/** The leader of figure 7. Its scouts and commanders are machines of their own. */
export const makeLeader = (judge: rules.LeaderRules): LeaderRole =>
  makeRole<LeaderContext, Letter, LeaderEvent>(machineOf(judge));

export const leaderRole = makeLeader(rules.LEADER_RULES);
export const leaderMachine = leaderRole.machine;
