import { assign, setup } from 'xstate';
import { createRoleStepper, type Outbox, type RoleState } from '../../sim/stepper';
import type { ClerkCallEvent, ClerkContext, ClerkEvent, ClerkReplyEvent } from './clerkRules';
import * as rules from './clerkRules';
import type { KvMessage } from './messages';

export type ClerkState = RoleState<ClerkContext>;

const clerk = setup({
  types: {} as { context: ClerkContext & Outbox<KvMessage>; events: ClerkEvent },
  guards: {
    'answers the outstanding call': ({ context, event }) =>
      rules.isReplyToCall(context, event as ClerkReplyEvent),
    'another call waits': ({ context, event }) =>
      rules.isReplyToCall(context, event as ClerkReplyEvent) && context.queue.size > 0,
    'the client thinks first': ({ context, event }) =>
      rules.isReplyToCall(context, event as ClerkReplyEvent) && rules.nextCallHasPause(context),
  },
  actions: {
    'ask the first server': assign(({ context, event }) =>
      rules.beginCall(context, event as ClerkCallEvent),
    ),
    'queue the call': assign(({ context, event }) =>
      rules.enqueueCall(context, event as ClerkCallEvent),
    ),
    'ask the next server': assign(({ context }) => rules.retryCall(context)),
    'return the answer': assign(({ context, event }) =>
      rules.finishCall(context, event as ClerkReplyEvent),
    ),
    'return the answer and call again': assign(({ context, event }) =>
      rules.finishAndCallNext(context, event as ClerkReplyEvent),
    ),
    'return the answer and think': assign(({ context, event }) =>
      rules.finishAndPause(context, event as ClerkReplyEvent),
    ),
    'make the next call': assign(({ context }) => rules.callNext(context)),
    'ignore a late reply': assign(({ context, event }) =>
      rules.ignoreReply(context, event as ClerkReplyEvent),
    ),
  },
});

/** The lab's clerk: one outstanding call, retried at each server in turn until it is answered. */
export const clerkMachine = clerk.createMachine({
  id: 'clerk',
  context: { ...rules.createIdleClerk(1, 1), outbox: [] },
  initial: 'idle',
  states: {
    idle: {
      on: {
        CALL: { target: 'waiting', actions: 'ask the first server' },
        REPLY: { actions: 'ignore a late reply' },
      },
    },
    thinking: {
      on: {
        CALL: { actions: 'queue the call' },
        TIMEOUT: { target: 'waiting', actions: 'make the next call' },
        REPLY: { actions: 'ignore a late reply' },
      },
    },
    waiting: {
      on: {
        CALL: { actions: 'queue the call' },
        TIMEOUT: { actions: 'ask the next server' },
        REPLY: [
          {
            guard: 'the client thinks first',
            target: 'thinking',
            actions: 'return the answer and think',
          },
          { guard: 'another call waits', actions: 'return the answer and call again' },
          { guard: 'answers the outstanding call', target: 'idle', actions: 'return the answer' },
          { actions: 'ignore a late reply' },
        ],
      },
    },
  },
});

export const clerkRole = createRoleStepper<ClerkContext, KvMessage, ClerkEvent>(clerkMachine);
