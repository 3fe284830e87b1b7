import { getAt } from '#lib/intMap';
import type { Json } from '#lib/json';
import type { Actor, ActorStep, Effect } from '#simulator/actor';
import type { KvMessage, KvRequestMessage } from '../../shared/kv/messages.ts';
import { sendReply } from '../../shared/kv/messages.ts';
import {
  decodeOperation,
  encodeOperation,
  type KvOperation,
  type OperationId,
} from '../../shared/kv/operation.ts';
import { explainRule } from '../../shared/kv/ruleFacts.ts';
import {
  applyOperation,
  type ClerkSession,
  EMPTY_KV_STATE,
  findAnsweringSession,
  type KvState,
} from '../../shared/kv/store.ts';
import type { Value } from '../../shared/value.ts';
import {
  createMultiPeer,
  isMultiLeader,
  type MultiCall,
  type MultiMessage,
  type MultiServer,
  type MultiSettings,
} from '../index.ts';

export interface MultiKvState extends KvState {
  /** The last slot executed; 0 for none. */
  readonly applied: number;
  /** Requests received while leading and not yet answered; only the latest per clerk. */
  readonly pending: readonly PendingRequest[];
}

interface PendingRequest extends OperationId {
  /** The number of the client's latest attempt at this request, which the reply will carry. */
  readonly attempt: number;
}

export interface MultiKvServer extends MultiServer {
  readonly service: MultiKvState;
}

type Effects = Effect<MultiMessage | KvMessage>[];

interface DurableServer {
  readonly peer: Json;
  readonly service: MultiKvState;
}

export type MultiKvActor = Actor<MultiKvServer, MultiMessage | KvMessage, MultiCall>;

/** The decisions that the service's correctness depends on. Bugs override them. */
export interface MultiKvRules {
  /** Whether any server may answer this operation without going through the log. */
  isLocal(operation: KvOperation): boolean;
  /** Whether the leader replies as soon as it has proposed the command. */
  answersEarly(operation: KvOperation): boolean;
  /**
   * Returns the client's entry in the session table if it shows that this request was already
   * executed, or null.
   */
  findPriorSession(service: MultiKvState, operation: KvOperation): ClerkSession | null;
  /** Whether a repeated request gets the cached reply again. */
  answersAgain(session: ClerkSession, operation: KvOperation): boolean;
  /**
   * Applies an operation to the store, and returns the new state. It returns `service` itself if it
   * skips the operation as a duplicate.
   */
  execute(service: KvState, operation: KvOperation): KvState;
}

export const MULTI_KV_RULES: MultiKvRules = {
  isLocal: () => false,
  answersEarly: () => false,
  findPriorSession: findAnsweringSession,
  answersAgain: (session, { id }) => session.id === id,
  // Deduplicate at execution too, because a command can appear in the log twice.
  execute: (service, operation) => applyOperation(service, operation, 'value'),
};

/**
 * DSLabs' PaxosServer: the leader accepts requests and replies in the step that executes them.
 * Other servers drop requests.
 */
export function createMultiKvServer(settings: MultiSettings): MultiKvActor {
  return createMultiKvServerWithRules(MULTI_KV_RULES, createMultiPeer(settings));
}

export function createMultiKvServerWithRules(
  rules: MultiKvRules,
  paxos: Actor<MultiServer, MultiMessage, MultiCall>,
): MultiKvActor {
  /** Reattaches the service state after a Paxos step and executes any newly executable slots. */
  function afterPaxosStep(
    service: MultiKvState,
    { state, effects }: ActorStep<MultiServer, MultiMessage>,
  ) {
    const all: Effects = [...effects];
    let next = service;
    for (let slot = next.applied + 1; slot <= state.learner.context.executed; slot++) {
      const value = getAt(state.learner.context.decided, slot);
      if (value !== undefined) next = execute(rules, next, slot, value, all);
    }
    return { state: { ...state, service: next }, effects: all };
  }

  function request(state: MultiKvServer, message: KvRequestMessage) {
    const { operation, attempt } = message;
    const value = encodeOperation(operation);
    if (rules.isLocal(operation)) {
      const answer = resultOf(rules, state.service, operation);
      return { state, effects: [sendReply(operation, answer, attempt)] };
    }
    if (!isMultiLeader(state))
      return afterPaxosStep(
        state.service,
        paxos.call(state, { type: 'propose', value, isRequest: true }),
      );
    const session = rules.findPriorSession(state.service, operation);
    if (session) {
      const isLatest = rules.answersAgain(session, operation);
      const explanation = explainRule('service.duplicate', {
        operation: value,
        isLatest,
        isUnanswered: !isLatest && session.id === operation.id,
      });
      const again = isLatest ? [sendReply(operation, session.result, attempt)] : [];
      return { state, effects: [explanation, ...again] };
    }
    const service = addPending(state.service, { ...operation, attempt });
    const step = afterPaxosStep(
      service,
      paxos.call(state, { type: 'propose', value, isRequest: true }),
    );
    const repliesEarly = rules.answersEarly(operation);
    const explanation = explainRule('service.take', { operation: value, repliesEarly });
    const early = repliesEarly
      ? [sendReply(operation, resultOf(rules, state.service, operation), attempt)]
      : [];
    return { state: step.state, effects: [explanation, ...early, ...step.effects] };
  }

  return {
    start(self, durable) {
      const saved = durable as unknown as DurableServer | undefined;
      const fresh = { ...EMPTY_KV_STATE, applied: 0, pending: [] };
      return afterPaxosStep(saved?.service ?? fresh, paxos.start(self, saved?.peer));
    },
    receive(state, from, message) {
      if (message.kind === 'request') return request(state, message);
      // Replies are only sent to clerks.
      if (message.kind === 'reply') return { state, effects: [] };
      return afterPaxosStep(state.service, paxos.receive(state, from, message));
    },
    timeout: (state, name) => afterPaxosStep(state.service, paxos.timeout(state, name)),
    call: (state, call) => afterPaxosStep(state.service, paxos.call(state, call)),
    // Pending requests are lost in a crash; their clerks retry.
    durable(state) {
      const saved: DurableServer = {
        peer: paxos.durable(state),
        service: { ...state.service, pending: [] },
      };
      return saved as unknown as Json;
    },
  };
}

function addPending(service: MultiKvState, { clerk, id, attempt }: PendingRequest): MultiKvState {
  const others = service.pending.filter((pending) => pending.clerk !== clerk);
  return { ...service, pending: [...others, { clerk, id, attempt }] };
}

/** The result the operation would have if executed now. */
function resultOf(
  rules: MultiKvRules,
  service: MultiKvState,
  operation: KvOperation,
): string | null {
  const after = rules.execute(service, operation);
  return after.sessions.find(({ clerk }) => clerk === operation.clerk)?.result ?? null;
}

function execute(
  rules: MultiKvRules,
  service: MultiKvState,
  slot: number,
  value: Value,
  effects: Effects,
): MultiKvState {
  const operation = decodeOperation(value);
  const executed = operation ? rules.execute(service, operation) : service;
  const repeated = operation !== null && findAnsweringSession(service, operation) !== null;
  const facts = { slot, operation: value };
  effects.push(
    repeated
      ? explainRule('service.skipRepeated', { ...facts, appliedAgain: executed !== service })
      : explainRule('service.apply', facts),
  );
  if (!operation) return { ...service, applied: slot };
  const { database, sessions } = executed;
  const waiting = service.pending.find(
    ({ clerk, id }) => clerk === operation.clerk && id === operation.id,
  );
  const result = findAnsweringSession({ database, sessions }, operation)?.result ?? null;
  if (waiting) effects.push(sendReply(operation, result, waiting.attempt));
  const pending = service.pending.filter((other) => other !== waiting);
  return { database, sessions, applied: slot, pending };
}
