import type { IntMap } from '#lib/intMap';
import { deleteKeysBelow, emptyIntMap, forEachEntry, getAt, setAt } from '#lib/intMap';
import { isJsonEqual } from '#lib/json';
import { type Effect, send } from '#simulator/actor';
import type { Address } from '#simulator/address';
import type { Outbox } from '#simulator/stepper';
import type { KvMessage } from './messages.ts';
import type { KvRequest } from './operation.ts';
import { encodeOperation, type KvOperation } from './operation.ts';
import { explainRule } from './ruleFacts.ts';

/**
 * A call that a clerk is to make. A clerk has at most one outstanding call, and queues later ones.
 */
export interface QueuedCall extends KvRequest {
  /** The servers to try, in order. */
  readonly servers: readonly Address[];
  /** Think time before the call, in milliseconds. */
  readonly pauseMs?: number;
}

export interface ClerkContext {
  readonly self: Address;
  readonly retryMs: number;
  /** Send to all servers at once rather than in turn (DSLabs, where only the leader replies). */
  readonly asksAll: boolean;
  /** Number of operations started, which is also the id of the latest. */
  readonly calls: number;
  /** The outstanding operation, if any. */
  readonly operation: KvOperation | null;
  readonly servers: readonly Address[];
  /** Zero-based attempt number of the outstanding operation. */
  readonly attempt: number;
  /**
   * The queued calls, keyed by the id that each will get. An `IntMap` is used because there may be
   * thousands of them, and successive states can then share most of the map.
   */
  readonly queue: IntMap<QueuedCall>;
}

export interface ClerkCallEvent {
  readonly type: 'CALL';
  readonly call: QueuedCall;
}

export interface ClerkReplyEvent {
  readonly type: 'REPLY';
  readonly from: Address;
  readonly id: number;
  readonly result: string | null;
}

export interface ClerkTimeoutEvent {
  readonly type: 'TIMEOUT';
}

interface ClerkRedirectEvent {
  readonly type: 'REDIRECT';
  readonly servers: readonly Address[];
}

export type ClerkEvent = ClerkCallEvent | ClerkReplyEvent | ClerkTimeoutEvent | ClerkRedirectEvent;

type Update = Partial<ClerkContext> & Outbox<KvMessage>;

export const CLERK_RETRY_TIMER = 'clerkRetry';

export function createIdleClerk(self: Address, retryMs: number, asksAll = false): ClerkContext {
  const queue = emptyIntMap<QueuedCall>();
  return {
    self,
    retryMs,
    asksAll,
    calls: 0,
    operation: null,
    servers: [],
    attempt: 0,
    queue,
  };
}

/** The servers contacted by the current attempt. */
export function getTargetServers({ asksAll, servers, attempt }: ClerkContext): readonly Address[] {
  return asksAll ? servers : [servers[attempt % servers.length] as Address];
}

export function isReplyToCall(clerk: ClerkContext, { id }: ClerkReplyEvent): boolean {
  return clerk.operation?.id === id;
}

export function beginCall(clerk: ClerkContext, { call }: ClerkCallEvent): Update {
  const { op, key, value, servers } = call;
  const operation: KvOperation = { op, key, value, clerk: clerk.self, id: clerk.calls + 1 };
  const next = { ...clerk, calls: operation.id, operation, servers, attempt: 0 };
  return {
    ...next,
    outbox: [
      explainRule('clerk.call', {
        operation: encodeOperation(operation),
        to: getTargetServers(next),
        among: servers,
      }),
      ...sendRequests(next),
    ],
  };
}

export function enqueueCall(clerk: ClerkContext, { call }: ClerkCallEvent): Update {
  const waiting = setAt(clerk.queue, clerk.calls + clerk.queue.size + 1, call);
  return {
    queue: waiting,
    outbox: [
      explainRule('clerk.queue', {
        op: call.op,
        key: call.key,
        waiting: waiting.size,
        isCalling: clerk.operation !== null,
      }),
    ],
  };
}

/**
 * Resends the outstanding call after a timeout. The server that did not answer may be down, slow or
 * partitioned, and may already have applied the operation.
 */
export const retryCall = (clerk: ClerkContext): Update => retryAt(clerk, clerk.servers);

/**
 * Retries the outstanding call at other servers, beginning with the first of them. Queued calls
 * that were addressed to the same old servers are redirected too.
 */
export function redirectCalls(clerk: ClerkContext, { servers }: ClerkRedirectEvent): Update {
  let { queue } = clerk;
  forEachEntry(clerk.queue, (call, id) => {
    if (isJsonEqual(call.servers, clerk.servers)) queue = setAt(queue, id, { ...call, servers });
  });
  // An attempt's number picks its server, so the list is rotated.
  const turn = clerk.asksAll ? 0 : -((clerk.attempt + 1) % servers.length);
  return { queue, ...retryAt(clerk, [...servers.slice(turn), ...servers.slice(0, turn)]) };
}

function retryAt(clerk: ClerkContext, servers: readonly Address[]): Update {
  const next = { ...clerk, servers, attempt: clerk.attempt + 1 };
  const facts = {
    operation: encodeOutstandingCall(clerk),
    silent: getTargetServers(clerk),
    to: getTargetServers(next),
    attempt: next.attempt,
  };
  return {
    servers,
    attempt: next.attempt,
    outbox: [explainRule('clerk.retry', facts), ...sendRequests(next)],
  };
}

export function finishCall(clerk: ClerkContext, { from, result }: ClerkReplyEvent): Update {
  const explanation = explainRule('clerk.return', {
    operation: encodeOutstandingCall(clerk),
    from,
    result,
  });
  return {
    operation: null,
    servers: [],
    attempt: 0,
    outbox: [explanation, { type: 'cancelTimer', name: CLERK_RETRY_TIMER }],
  };
}

/**
 * Completes the outstanding call and starts the next queued one. The next call implicitly
 * acknowledges the one that just returned.
 */
export function finishAndCallNext(clerk: ClerkContext, event: ClerkReplyEvent): Update {
  const finished = finishCall(clerk, event);
  const begun = callNext(clerk);
  return { ...begun, outbox: [...finished.outbox, ...begun.outbox] };
}

const nextCall = ({ queue, calls }: ClerkContext) => getAt(queue, calls + 1);

export function nextCallHasPause(clerk: ClerkContext): boolean {
  return (nextCall(clerk)?.pauseMs ?? 0) > 0;
}

/** Completes the outstanding call, and waits for the next call's think time before making it. */
export function finishAndPause(clerk: ClerkContext, event: ClerkReplyEvent): Update {
  const finished = finishCall(clerk, event);
  const pause = nextCall(clerk)?.pauseMs ?? 0;
  return {
    ...finished,
    outbox: [
      ...finished.outbox,
      { type: 'setTimer', name: CLERK_RETRY_TIMER, after: [pause, pause] },
    ],
  };
}

export function callNext(clerk: ClerkContext): Update {
  const call = nextCall(clerk) as QueuedCall;
  const queue = deleteKeysBelow(clerk.queue, clerk.calls + 2);
  return beginCall({ ...clerk, queue }, { type: 'CALL', call });
}

export function ignoreReply(clerk: ClerkContext, { from, id }: ClerkReplyEvent): Update {
  return {
    outbox: [explainRule('clerk.ignoreReply', { from, id, present: clerk.operation?.id ?? null })],
  };
}

function sendRequests(clerk: ClerkContext): Effect<KvMessage>[] {
  const { operation, attempt, retryMs } = clerk;
  if (!operation) return [];
  const requests = getTargetServers(clerk).map((to) =>
    send(to, { kind: 'request', operation, attempt } as const),
  );
  return [...requests, { type: 'setTimer', name: CLERK_RETRY_TIMER, after: [retryMs, retryMs] }];
}

function encodeOutstandingCall({ operation }: ClerkContext): string | null {
  return operation && encodeOperation(operation);
}
