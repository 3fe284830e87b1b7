import { getAt, type IntMap, keysFrom } from '#lib/intMap';
import type { Json } from '#lib/json';
import { type Actor, type ActorStep, send } from '#simulator/actor';
import type { Address } from '#simulator/address';
import type { RoleStep } from '#simulator/stepper';
import {
  deliverLocalMessages,
  type RoleDelivery,
  type RouterState,
  routeEffect,
} from '../shared/router.ts';
import type { Value } from '../shared/value.ts';
import { type AcceptorRole, createAcceptorRole } from './acceptor.ts';
import type { AcceptorEvent } from './acceptorRules.ts';
import { createLeaderRole, type LeaderRole } from './leader.ts';
import type { LeaderEvent, WithLog } from './leaderTypes.ts';
import { createLearnerRole, type LearnerRole } from './learner.ts';
import type { LearnerEvent } from './learnerRules.ts';
import {
  getHighestBallot,
  type Heartbeat,
  isPhase2Message,
  type MultiMessage,
  type MultiMessageOfKind,
} from './messages.ts';
import type { MultiRoleMessage } from './roleMessages.ts';
import { explainRule } from './ruleFacts.ts';
import { getCorrectMultiRules, type MultiRules } from './rules.ts';
import {
  createMultiServer,
  type DurableMultiServer,
  type MultiServer,
  restoreMultiServer,
} from './server.ts';
import {
  BACKOFF_TIMER,
  DEFAULT_MULTI_SETTINGS,
  HEARTBEAT_CHECK_TIMER,
  HEARTBEAT_TIMER,
  type MultiSettings,
} from './settings.ts';

/** A call from the application: agree on this command in some slot. */
export interface MultiCall {
  readonly type: 'propose';
  readonly value: Value;
  /**
   * Whether the command is a clerk's request. A request's text is unique, and repeats only when the
   * clerk retries.
   */
  readonly isRequest?: boolean;
}

interface Roles {
  readonly acceptor: AcceptorRole;
  readonly learner: LearnerRole;
  readonly leader: LeaderRole;
}

interface Router extends RouterState<MultiServer, MultiRoleMessage, MultiMessage> {
  readonly roles: Roles;
}

const TIMER_EVENTS = {
  [HEARTBEAT_TIMER]: 'HEARTBEAT_DUE',
  [HEARTBEAT_CHECK_TIMER]: 'CHECK',
  [BACKOFF_TIMER]: 'BACKOFF',
} as const;

type MultiStep = ActorStep<MultiServer, MultiMessage>;

export type MultiActor = Actor<MultiServer, MultiMessage, MultiCall>;

/**
 * A Multi-Paxos server as an actor. It shows each message's ballot to the leader role, then routes
 * the message to its role.
 */
export function createMultiPeer(settings: MultiSettings = DEFAULT_MULTI_SETTINGS): MultiActor {
  return createMultiPeerWithRules(getCorrectMultiRules(settings), settings);
}

export function createMultiPeerWithRules(rules: MultiRules, settings: MultiSettings): MultiActor {
  const roles = {
    acceptor: createAcceptorRole(rules.acceptor),
    learner: createLearnerRole(rules.learner),
    leader: createLeaderRole(rules.leader, settings),
  };
  const handle = (server: MultiServer, begin: (router: Router) => void) => {
    const step = handleEvent(roles, server, begin);
    return settings.sync === 'logs' ? attachLog(step) : step;
  };
  return {
    start(self, durable) {
      const blank = createMultiServer(self, settings);
      const server = durable
        ? restoreMultiServer(blank, durable as unknown as DurableMultiServer)
        : blank;
      return handle(server, (router) => runLeader(router, { type: 'BEGIN' }));
    },
    receive: (state, from, message) =>
      handle(state, (router) => {
        const ballot = getHighestBallot(message);
        if (ballot) runLeader(router, { type: 'SEEN', from, ballot });
        if (isPhase2Message(message) && message.decided) mergeLog(router, from, message.decided);
        router.roleMessages.push({ from, roleMessage: message });
      }),
    timeout: (state, name) =>
      handle(state, (router) =>
        runLeader(router, { type: TIMER_EVENTS[name as keyof typeof TIMER_EVENTS] }),
      ),
    call: (state, { value, isRequest }) =>
      handle(state, (router) => runLeader(router, { type: 'PROPOSE', value, isRequest })),
    durable: (state) => rules.toDurable(state) as unknown as Json,
  };
}

function handleEvent(
  roles: Roles,
  server: MultiServer,
  begin: (router: Router) => void,
): MultiStep {
  const router: Router = { roles, server, effects: [], roleMessages: [] };
  begin(router);
  deliverLocalMessages(router, deliver);
  return { state: router.server, effects: router.effects };
}

function deliver(router: Router, { from, roleMessage }: RoleDelivery<MultiRoleMessage>): void {
  switch (roleMessage.kind) {
    case 'p1a': {
      const { decided } = router.server.learner.context;
      runAcceptor(router, { type: 'P1A', from, decided, ...roleMessage });
      break;
    }
    case 'p2a':
      receiveP2A(router, from, roleMessage);
      break;
    case 'p1b':
      runLeader(router, { type: 'P1B', from, ...roleMessage });
      break;
    case 'p2b':
      runLeader(router, { type: 'P2B', from, ...roleMessage });
      break;
    case 'heartbeat':
      receiveHeartbeat(router, from, roleMessage);
      break;
    case 'heartbeat-reply':
      runLeader(router, { type: 'HEARTBEAT_REPLY', from, ...roleMessage });
      break;
    case 'pre-vote':
      runLeader(router, { type: 'PRE_VOTE', from, ...roleMessage });
      break;
    case 'pre-vote-reply':
      runLeader(router, { type: 'PRE_VOTE_REPLY', from, ...roleMessage });
      break;
    case 'decision': {
      const entries = roleMessage.values.map((value, i) => ({
        slot: roleMessage.first + i,
        value,
      }));
      runLearner(router, { type: 'DECIDED', from, entries });
      break;
    }
    case 'learn':
      runLearner(router, { type: 'DECIDED', from, entries: roleMessage.entries });
      break;
    case 'clear':
      garbageCollect(router, roleMessage.bound);
      break;
  }
}

/**
 * Handles a P2A. The acceptor votes first, because the learner looks up the values of announced
 * decisions among the votes.
 */
function receiveP2A(router: Router, from: Address, message: MultiMessageOfKind<'p2a'>): void {
  runAcceptor(router, { type: 'P2A', from, ...message });
  learnUpTo(router, from, message);
}

/** Learns the announced decisions, garbage-collects, and replies with this server's progress. */
function receiveHeartbeat(router: Router, from: Address, message: Heartbeat): void {
  const { executed } = router.server.learner.context;
  learnUpTo(router, from, message);
  // Keep slots executed in this step: the key/value service has not applied them yet.
  garbageCollect(router, Math.min(message.cleared, executed));
  const { ballot, decidedUpTo, beat } = message;
  const promised = router.server.acceptor.context.ballot;
  const now = router.server.learner.context.executed;
  if (message.cleared > now)
    router.effects.push(explainRule('learner.lost', { from, slot: now + 1 }));
  router.effects.push(
    explainRule('learner.report', { from, ballot, executed: now, decidedUpTo }),
    send(from, { kind: 'heartbeat-reply', ballot, promised, executed: now, decidedUpTo, beat }),
  );
}

function learnUpTo(
  router: Router,
  from: Address,
  { ballot, decidedUpTo: upTo }: MultiMessageOfKind<'p2a'> | Heartbeat,
): void {
  const votes = router.server.acceptor.context.accepted;
  runLearner(router, { type: 'DECIDED_UP_TO', from, ballot, upTo, votes });
}

/** Makes every role drop the slots up to `bound`, which all servers have executed. */
function garbageCollect(router: Router, bound: number): void {
  const { cleared } = router.server.learner.context;
  if (bound <= cleared) return;
  router.effects.push(explainRule('log.clear', { first: cleared + 1, last: bound }));
  const event = { type: 'CLEAR', bound } as const;
  runAcceptor(router, event);
  runLearner(router, event);
  runLeader(router, event);
}

// ---- exchanging logs ----

/** Adds the server's log to the step's P2As and P2Bs. The log is immutable, so they all share it. */
function attachLog(step: MultiStep): MultiStep {
  const { decided } = step.state.learner.context;
  const effects = step.effects.map((effect) =>
    effect.type === 'send' && isPhase2Message(effect.message)
      ? send(effect.to, { ...effect.message, decided })
      : effect,
  );
  if (effects.some((effect, i) => effect !== step.effects[i]))
    effects.push(explainRule('learner.attach', { size: decided.size }));
  return { ...step, effects };
}

/**
 * Learns the decisions in the log attached to a P2A or P2B. A decision holds in every ballot, so
 * the log of a rejected or late message is merged too.
 */
function mergeLog(router: Router, from: Address, decided: IntMap<Value>): void {
  // Skipping the executed slots keeps the cost independent of the log's length.
  const slots = keysFrom(decided, router.server.learner.context.executed + 1);
  const entries = slots.map((slot) => ({ slot, value: getAt(decided, slot) as Value }));
  if (entries.length > 0) runLearner(router, { type: 'DECIDED', from, entries, isAttached: true });
}

// ---- roles --------------------------------------------------------------------------------------------------------

function runAcceptor(router: Router, event: AcceptorEvent): void {
  const step = router.roles.acceptor.step(router.server.acceptor, event);
  applyRoleStep(router, 'acceptor', step);
}

function runLearner(router: Router, event: LearnerEvent): void {
  const step = router.roles.learner.step(router.server.learner, event);
  applyRoleStep(router, 'learner', step);
}

/** Steps the leader role with an event, passing the learner's log along with it. */
function runLeader(router: Router, event: WithoutLog<LeaderEvent>): void {
  const log = router.server.learner.context;
  const step = router.roles.leader.step(router.server.leader, { log, ...event } as LeaderEvent);
  applyRoleStep(router, 'leader', step);
}

type WithoutLog<E> = E extends WithLog<infer Plain> ? Omit<Plain, 'log'> : never;

function applyRoleStep<R extends 'acceptor' | 'learner' | 'leader'>(
  router: Router,
  role: R,
  step: RoleStep<MultiServer[R]['context'], MultiRoleMessage>,
): void {
  if (step.state !== router.server[role]) router.server = { ...router.server, [role]: step.state };
  const { self, toSelf } = router.server;
  for (const effect of step.effects)
    routeEffect(router, effect, (to, roleMessage) =>
      isLocalMessage(roleMessage) || (to === self && toSelf !== 'message') ? null : roleMessage,
    );
}

function isLocalMessage(
  roleMessage: MultiRoleMessage,
): roleMessage is Exclude<MultiRoleMessage, MultiMessage> {
  return roleMessage.kind === 'learn' || roleMessage.kind === 'clear';
}
