/**
 * A description of what triggered a transition, by the name of its event. Unlike a reason such as
 * "a majority accepted", it says nothing about a guard, so it stays true when a bug has changed the
 * guards.
 */
const TRIGGERS: Readonly<Record<string, string>> = {
  PREPARE: 'a prepare arrived',
  P1A: 'a prepare arrived',
  PROMISE: 'a promise arrived',
  P1B: 'its prepare was answered',
  ACCEPT: 'an accept arrived',
  P2A: 'an accept arrived',
  ACCEPTED: 'a vote arrived',
  P2B: 'its accept was answered',
  REJECT: 'a rejection arrived',
  DECIDED: 'told of a decision',
  DECIDED_UP_TO: 'told of decided slots',
  DECISION: 'told of a decision',
  DONE: 'told of a decision',
  LEARNED: 'told by its learner',
  ANSWERED: 'its decision was answered',
  REQUEST: 'a request arrived',
  PROPOSE: 'asked to propose a value',
  BEGIN: 'it was started',
  CLEAR: 'told to clear old slots',
  SEEN: 'it heard from a server',
  PRE_VOTE: 'asked if it hears a leader',
  PRE_VOTE_REPLY: 'its pre-vote was answered',
  HEARTBEAT_REPLY: 'a follower answered',
  ADOPTED: 'its scout reported success',
  PREEMPTED: 'told of another ballot',
  PROMISED: 'its own acceptor promised',
  PING: 'a rival asked if it is up',
  PONG: 'its rival answered',
  PROGRESS: 'a progress report arrived',
  GRANT: 'a grant arrived',
  RECONFIGURED: 'the acceptors changed',
  RETRY: 'it is time to retry',
  CHECK: 'its check timer ran out',
  BACKOFF: 'its wait is over',
  DUE: 'its lease timer ran out',
  HEARTBEAT_DUE: 'a heartbeat is due',
  PING_DUE: 'a ping is due',
  REPORT_DUE: 'a progress report is due',
};

export const describeTrigger = (event: string): string | undefined => TRIGGERS[event];
