import { describe, expect, test } from 'vitest';
import type { ActorStep, Effect } from '#simulator/actor';
import type { Address } from '#simulator/address';
import {
  formatTimerEffects,
  getFiredRules,
  getSentMessages,
} from '#testing/protocols/effects.testkit';
import type { ClerkState } from './clerk.ts';
import { createClerkActor } from './clerkActor.ts';
import type { QueuedCall } from './clerkRules.ts';
import type { KvMessage } from './messages.ts';
import type { OperationKind } from './operation.ts';

/** Clerk C1 and the effects of its latest handler. */
class Caller {
  readonly actor: ReturnType<typeof createClerkActor>;
  state: ClerkState;
  effects: readonly Effect<KvMessage>[] = [];

  constructor(timers: Record<string, number> = {}, asksAll = false) {
    this.actor = createClerkActor(asksAll);
    this.state = this.actor.start({ address: 101, servers: [1, 2, 3], timers }).state;
  }

  call(op: OperationKind, key: string, value = '', servers: readonly Address[] = [3, 1, 2]): this {
    return this.after(
      this.actor.call(this.state, { type: 'call', call: { op, key, value, servers } }),
    );
  }

  workload(calls: readonly QueuedCall[]): this {
    return this.after(this.actor.call(this.state, { type: 'workload', calls }));
  }

  /** The retry timer fires. */
  wait(): this {
    return this.after(this.actor.timeout(this.state, 'clerkRetry'));
  }

  answer(id: number, result: string | null = '', from: Address = 3): this {
    const message = { kind: 'reply', clerk: 101, id, result, attempt: 0 } as const;
    return this.after(this.actor.receive(this.state, from, message));
  }

  /** "S3 1.0": the server contacted, the call id and the attempt. */
  get asks(): string[] {
    return getSentMessages(this.effects).flatMap(({ to, message }) =>
      message.kind === 'request' ? [`S${to} ${message.operation.id}.${message.attempt}`] : [],
    );
  }

  get rules(): string[] {
    return getFiredRules(this.effects);
  }

  private after({ state, effects }: ActorStep<ClerkState, KvMessage>): this {
    this.state = state;
    this.effects = effects;
    return this;
  }
}

describe('a clerk', () => {
  test('asks the first server on its list, and waits 100 ms', () => {
    const clerk = new Caller().call('append', 'k', 'x');
    expect(getSentMessages(clerk.effects)).toEqual([
      {
        to: 3,
        message: {
          kind: 'request',
          operation: { op: 'append', key: 'k', value: 'x', clerk: 101, id: 1 },
          attempt: 0,
        },
      },
    ]);
    expect(formatTimerEffects(clerk.effects)).toEqual(['+clerkRetry 100..100']);
    expect(formatTimerEffects(new Caller({ clerkRetry: 7 }).call('get', 'k').effects)).toEqual([
      '+clerkRetry 7..7',
    ]);
  });

  test('tries one server after the other, in its order, again and again', () => {
    const clerk = new Caller().call('put', 'k', 'x');
    const asked = [...clerk.asks];
    for (let i = 0; i < 100; i++) asked.push(...clerk.wait().asks);
    expect(asked.slice(0, 5)).toEqual(['S3 1.0', 'S1 1.1', 'S2 1.2', 'S3 1.3', 'S1 1.4']);
    expect(asked.at(-1)).toBe('S1 1.100');
    expect(formatTimerEffects(clerk.effects)).toEqual(['+clerkRetry 100..100']);
  });

  test('retries its only server forever', () => {
    const clerk = new Caller().call('get', 'k', '', [2]);
    expect([...clerk.asks, ...clerk.wait().asks, ...clerk.wait().asks]).toEqual([
      'S2 1.0',
      'S2 1.1',
      'S2 1.2',
    ]);
  });

  test('returns on the first reply from any server and stops retrying', () => {
    const clerk = new Caller().call('get', 'k').wait().answer(1, 'x', 3);
    expect(clerk.rules).toEqual(['clerk.return']);
    expect(formatTimerEffects(clerk.effects)).toEqual(['-clerkRetry']);
    expect(clerk.state.value).toBe('idle');
    expect(clerk.state.context.operation).toBeNull();
    expect(clerk.wait().effects).toEqual([]);
  });

  test('has one outstanding call; further ones queue, and go out in their order', () => {
    const clerk = new Caller()
      .call('put', 'a', '1')
      .call('put', 'b', '2', [1])
      .call('get', 'c', '', [2]);
    expect(clerk.asks).toEqual([]);
    expect(clerk.rules).toEqual(['clerk.queue']);
    expect(clerk.answer(1).asks).toEqual(['S1 2.0']);
    expect(clerk.rules).toEqual(['clerk.return', 'clerk.call']);
    expect(formatTimerEffects(clerk.effects)).toEqual(['-clerkRetry', '+clerkRetry 100..100']);
    expect(clerk.answer(2).asks).toEqual(['S2 3.0']);
    expect(clerk.answer(3).state.value).toBe('idle');
    expect(clerk.state.context.queue.size).toBe(0);
  });

  test('pauses before a workload call and sends nothing meanwhile', () => {
    const call = { op: 'get', key: 'k', value: '', servers: [2], pauseMs: 30 } as const;
    const clerk = new Caller().workload([call, call]);
    expect(clerk.asks).toEqual(['S2 1.0']);
    clerk.answer(1);
    expect([clerk.state.value, clerk.asks]).toEqual(['thinking', []]);
    expect(formatTimerEffects(clerk.effects)).toEqual(['-clerkRetry', '+clerkRetry 30..30']);
    expect(clerk.answer(1).rules).toEqual(['clerk.ignoreReply']);
    expect(clerk.call('put', 'k', 'x').rules).toEqual(['clerk.queue']);
    expect(clerk.wait().asks).toEqual(['S2 2.0']);
    expect(formatTimerEffects(clerk.effects)).toEqual(['+clerkRetry 100..100']);
    expect(clerk.answer(2).asks).toEqual(['S3 3.0']);
  });

  test('starts every call at the first server on its list, with the next id', () => {
    const clerk = new Caller().call('get', 'k').wait().wait().answer(1);
    expect(clerk.call('get', 'k').asks).toEqual(['S3 2.0']);
    expect(clerk.state.context.calls).toBe(2);
  });

  test('ignores duplicate replies and replies to earlier calls', () => {
    const clerk = new Caller().call('put', 'k', 'x').answer(1);
    const idle = clerk.state;
    expect(clerk.answer(1, 'late', 2).rules).toEqual(['clerk.ignoreReply']);
    expect(clerk.state).toEqual(idle);
    const waiting = clerk.call('get', 'k').state;
    expect(clerk.answer(1, 'late', 2).rules).toEqual(['clerk.ignoreReply']);
    expect(clerk.state).toEqual(waiting);
    expect(getSentMessages(clerk.effects)).toEqual([]);
    expect(formatTimerEffects(clerk.effects)).toEqual([]);
  });

  test('ignores Paxos messages', () => {
    const { actor, state } = new Caller().call('get', 'k');
    const ballot = { round: 1, server: 1 };
    const step = actor.receive(state, 1, { kind: 'prepare', ballot, seq: 0, done: -1 });
    expect(step).toEqual({ state, effects: [] });
  });
});

describe('a clerk of a cluster with a leader (DSLabs)', () => {
  const caller = () => new Caller({}, true);

  test('sends to all its servers at once and waits for any reply', () => {
    const clerk = caller().call('append', 'k', 'x');
    expect(clerk.asks).toEqual(['S3 1.0', 'S1 1.0', 'S2 1.0']);
    expect(formatTimerEffects(clerk.effects)).toEqual(['+clerkRetry 100..100']);
    expect(clerk.answer(1, 'x', 2).state.value).toBe('idle');
  });

  test('and resends to all of them until one replies', () => {
    const clerk = caller().call('get', 'k');
    for (let attempt = 1; attempt <= 20; attempt++)
      expect(clerk.wait().asks).toEqual([3, 1, 2].map((server) => `S${server} 1.${attempt}`));
    expect(formatTimerEffects(clerk.effects)).toEqual(['+clerkRetry 100..100']);
  });

  test('only those on its list', () => {
    const clerk = caller().call('get', 'k', '', [2, 3]);
    expect([clerk.asks, clerk.wait().asks]).toEqual([
      ['S2 1.0', 'S3 1.0'],
      ['S2 1.1', 'S3 1.1'],
    ]);
  });

  test('sends the next call to all too, and ignores the other servers’ replies', () => {
    const clerk = caller().call('put', 'k', 'x').call('get', 'k', '', [1, 2]).answer(1, '', 1);
    expect(clerk.asks).toEqual(['S1 2.0', 'S2 2.0']);
    expect(clerk.answer(1, '', 2).rules).toEqual(['clerk.ignoreReply']);
    expect(clerk.answer(2, 'x', 2).rules).toEqual(['clerk.return']);
  });
});
