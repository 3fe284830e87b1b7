import type { RoleState } from '#simulator/stepper';
import { setupRole } from '../roleMachine.ts';
import type { ClerkContext, ClerkEvent, ClerkReplyEvent } from './clerkRules.ts';
import * as rules from './clerkRules.ts';
import type { KvMessage } from './messages.ts';

export type ClerkState = RoleState<ClerkContext>;

/**
 * The clerk (a client of the key/value service) as an XState machine. It has one outstanding call,
 * which it retries until a server answers.
 */
const CLERK = {
  id: 'clerk',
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
        REDIRECT: { actions: 'ask other servers' },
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
} as const;

export const clerkRole = setupRole({
  types: {} as { context: ClerkContext; events: ClerkEvent; messages: KvMessage },
  guards: {
    'answers the outstanding call': rules.isReplyToCall,
    'another call waits': (clerk, event: ClerkReplyEvent) =>
      rules.isReplyToCall(clerk, event) && clerk.queue.size > 0,
    'the client thinks first': (clerk, event: ClerkReplyEvent) =>
      rules.isReplyToCall(clerk, event) && rules.nextCallHasPause(clerk),
  },
  actions: {
    'ask the first server': rules.beginCall,
    'queue the call': rules.enqueueCall,
    'ask the next server': rules.retryCall,
    'ask other servers': rules.redirectCalls,
    'return the answer': rules.finishCall,
    'return the answer and call again': rules.finishAndCallNext,
    'return the answer and think': rules.finishAndPause,
    'make the next call': rules.callNext,
    'ignore a late reply': rules.ignoreReply,
  },
}).createRole(CLERK);
