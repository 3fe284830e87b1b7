import { describe, expect, test } from 'vitest';
import type { Effect } from '#simulator/actor';
import {
  formatTimerEffects,
  getFiredRules,
  getSentMessages,
} from '#testing/protocols/effects.testkit';
import { replicaRole } from '#testing/protocols/server.testkit';
import { encodeOperation, type KvOperation, NO_OP } from '../../shared/kv/operation.ts';
import type { ReplicaState } from './replica.ts';
import { createReplicaContext } from './replicaActions.ts';
import type { ReplicaEvent, ReplicaRoleMessage } from './replicaRules.ts';

const PATIENCE = 200;

const append = (clerk: number, id: number, value = 'x'): KvOperation => ({
  op: 'append',
  key: 'k',
  value,
  clerk: 100 + clerk,
  id,
});
const get = (clerk: number, id: number): KvOperation => ({ ...append(clerk, id, ''), op: 'get' });
const A = append(1, 1, 'a');
const B = append(2, 1, 'b');
const [inA, inB] = [encodeOperation(A), encodeOperation(B)];

/** A replica whose Paxos peer is played by the test. */
class Upstairs {
  state: ReplicaState = replicaRole.initial(createReplicaContext(PATIENCE));
  effects: readonly Effect<ReplicaRoleMessage>[] = [];

  request(operation: KvOperation, max = -1, attempt = 0): this {
    return this.take({ type: 'REQUEST', operation, attempt, max });
  }

  /** Polls Status from `applied + 1` on; null means undecided. */
  poll(...seen: (string | null)[]): this {
    const first = this.state.context.applied + 1;
    const gap = seen.indexOf(null);
    const decided = (gap < 0 ? seen : seen.slice(0, gap)) as string[];
    const undecided = seen.flatMap((value, i) => (value === null ? [first + i] : []));
    return this.take({ type: 'POLL', decided, undecided, max: first + seen.length - 1 });
  }

  hear(max: number): this {
    return this.take({ type: 'HEARD', max });
  }

  /** Its effects in order: "start 0 …", "done 0", "reply C1.1 …" and its timer. */
  get said(): string[] {
    const roleMessages = getSentMessages(this.effects).map(({ message }) => {
      switch (message.kind) {
        case 'start':
          return `start ${message.seq} ${message.value}`;
        case 'done':
          return `done ${message.seq}`;
        default:
          return `reply C${message.clerk - 100}.${message.id} ${message.result}`;
      }
    });
    return [...roleMessages, ...formatTimerEffects(this.effects)];
  }

  get rules(): string[] {
    return getFiredRules(this.effects);
  }

  /** The delay of the pending timer, in milliseconds. */
  get pause(): number | undefined {
    return this.effects.flatMap((e) => (e.type === 'setTimer' ? [e.after[0]] : []))[0];
  }

  private take(event: ReplicaEvent): this {
    const { state, effects } = replicaRole.step(this.state, event);
    this.state = state;
    this.effects = effects;
    return this;
  }
}

describe('a request', () => {
  test('is proposed in the next free instance and polled after 10 ms', () => {
    expect(new Upstairs().request(A).said).toEqual([`start 0 ${inA}`, '+poll 10..10']);
    expect(new Upstairs().request(A, 6).said).toEqual([`start 7 ${inA}`, '+poll 10..10']);
  });

  test('does not wait for another, which has an instance of its own', () => {
    expect(new Upstairs().request(A).request(B).said).toEqual([`start 1 ${inB}`, '+poll 10..10']);
    expect(new Upstairs().request(A, 6).request(B, 3).said[0]).toBe(`start 8 ${inB}`);
  });

  test('goes through the log even if it is a get', () => {
    const replica = new Upstairs().request(A).poll(inA).request(get(2, 1), 0);
    expect(replica.said).toEqual(['start 1 get("k") C2.1', '+poll 10..10']);
  });

  test('that is in progress is not proposed again; the reply goes to the latest attempt', () => {
    const replica = new Upstairs().request(A).request(A, 0, 5);
    expect(replica.said).toEqual([]);
    expect(replica.rules).toEqual(['replica.pending']);
    expect(replica.poll(inA).effects).toContainEqual({
      type: 'send',
      to: 101,
      message: { kind: 'reply', clerk: 101, id: 1, result: '', attempt: 5 },
    });
  });

  test('that was applied is answered from the table, and the log left alone', () => {
    const replica = new Upstairs().hear(1).poll(inA, encodeOperation(get(2, 1)));
    expect(replica.request(get(2, 1), 1).said).toEqual(['reply C2.1 a']);
    expect(replica.rules).toEqual(['replica.duplicate']);
    expect(replica.request(A, 1).said).toEqual(['reply C1.1 ']);
  });

  test('that its clerk has moved past gets no reply', () => {
    const replica = new Upstairs().hear(1).poll(inA, encodeOperation(get(1, 2)));
    expect(replica.request(A, 1).said).toEqual([]);
    expect(replica.rules).toEqual(['replica.duplicate']);
  });
});

describe('a Status poll', () => {
  test('applies in order, answers, calls Done and stops polling', () => {
    const replica = new Upstairs().request(A).request(get(2, 1), 0);
    replica.poll(inA, encodeOperation(get(2, 1)));
    expect(replica.said).toEqual(['reply C1.1 ', 'reply C2.1 a', 'done 1']);
    expect(replica.rules).toEqual(['replica.apply', 'replica.apply']);
    expect(replica.state.value).toBe('resting');
  });

  test('sends no reply before all earlier instances are applied', () => {
    const replica = new Upstairs().request(A, 0).poll(null, inA);
    expect(replica.said).toEqual(['+poll 20..20']);
    expect(replica.state.context.applied).toBe(-1);
    expect(replica.poll(inB, inA).said).toEqual(['reply C1.1 ', 'done 1']);
    expect(replica.state.context.database).toEqual([['k', 'ba']]);
  });

  test('proposes a displaced operation in the next free instance', () => {
    const replica = new Upstairs().request(A).poll(inB);
    expect(replica.said).toEqual(['done 0', `start 1 ${inA}`, '+poll 10..10']);
    expect(replica.rules).toEqual(['replica.apply', 'replica.proposeAgain']);
    expect(replica.poll(inA).said).toEqual(['reply C1.1 ', 'done 1']);
  });

  test('several displaced operations get an instance each', () => {
    const replica = new Upstairs().request(A).request(B, 0);
    const others = [append(3, 1), append(4, 1), append(5, 1)].map(encodeOperation);
    expect(replica.poll(...others).said).toEqual([
      'done 2',
      `start 3 ${inA}`,
      `start 4 ${inB}`,
      '+poll 10..10',
    ]);
  });

  test('does not propose again what is already elsewhere in the log', () => {
    const replica = new Upstairs().request(A).poll(inB, inA);
    expect(replica.said).toEqual(['reply C1.1 ', 'done 1']);
  });

  test('counts an operation once that was decided twice', () => {
    const replica = new Upstairs().hear(2).poll(inA, inB, inA);
    expect(replica.rules).toEqual(['replica.apply', 'replica.apply', 'replica.skipRepeated']);
    expect(replica.said).toEqual(['done 2']);
    expect(replica.state.context.database).toEqual([['k', 'ab']]);
  });

  test('skips no-ops and values that are not operations', () => {
    const replica = new Upstairs().hear(2).poll(NO_OP, 'hello', inA);
    expect(replica.state.context).toMatchObject({ applied: 2, database: [['k', 'a']] });
  });

  test('comes after 10 ms, then after twice as long each time, up to 10 s', () => {
    const replica = new Upstairs().request(A);
    const pauses = [replica.pause];
    for (let i = 0; i < 12; i++) pauses.push(replica.poll(null).pause);
    expect(pauses).toEqual([
      10, 20, 40, 80, 160, 320, 640, 1280, 2560, 5120, 10_000, 10_000, 10_000,
    ]);
  });

  test.each<[string, (replica: Upstairs) => Upstairs]>([
    ['something was applied', (replica) => replica.poll(inB, null)],
    ['something was proposed again', (replica) => replica.poll(inB)],
    ['another request came', (replica) => replica.request(B, 0)],
  ])('comes after 10 ms again when %s', (_why, happen) => {
    const replica = new Upstairs().request(A).poll(null).poll(null).poll(null);
    expect(replica.pause).toBe(80);
    expect(happen(replica).pause).toBe(10);
  });
});

describe('a replica at rest', () => {
  test('starts polling when its peer hears of an unapplied instance', () => {
    const replica = new Upstairs().hear(0);
    expect(replica.said).toEqual(['+poll 10..10']);
    expect(replica.state.value).toBe('waiting');
  });

  test('does not when it has applied it', () => {
    const replica = new Upstairs().hear(0).poll(inA);
    const rested = replica.state;
    expect(replica.hear(0).state).toBe(rested);
  });
});

describe('a hole', () => {
  /** The replica has heard of instance 1 and waits for instance 0 until its patience runs out. */
  function impatient(): Upstairs {
    const replica = new Upstairs().hear(1);
    while (replica.state.context.filling.length === 0) replica.poll(null, inB);
    return replica;
  }

  test('is left alone at first: it may belong to an operation still in flight', () => {
    const replica = new Upstairs().hear(1);
    for (let waited = 10; waited < PATIENCE; waited = 2 * waited + 10) {
      replica.poll(null, inB);
      expect(replica.rules).toEqual(['replica.poll']);
      expect(replica.state.context.waitedMs).toBeLessThan(PATIENCE);
    }
  });

  test('is filled with a no-op when it stays open, and only once', () => {
    const replica = impatient();
    expect(replica.said).toEqual([`start 0 ${NO_OP}`, '+poll 320..320']);
    expect(replica.state.context.waitedMs).toBeGreaterThanOrEqual(PATIENCE);
    expect(replica.poll(null, inB).said).toEqual(['+poll 640..640']);
  });

  test('lets everything behind it through once the no-op is decided', () => {
    const replica = impatient().poll(NO_OP, inB);
    expect(replica.state.context).toMatchObject({
      applied: 1,
      database: [['k', 'b']],
      filling: [],
    });
    expect(replica.said).toEqual(['done 1']);
  });

  test('may already be decided: the no-op discovers the value', () => {
    const replica = impatient().poll(inA, inB);
    expect(replica.state.context).toMatchObject({
      applied: 1,
      database: [['k', 'ab']],
      filling: [],
    });
  });

  test('is filled together with all others', () => {
    const replica = new Upstairs().hear(3);
    while (replica.state.context.filling.length === 0) replica.poll(null, inB, null, inA);
    expect(replica.said.slice(0, 2)).toEqual([`start 0 ${NO_OP}`, `start 2 ${NO_OP}`]);
    expect(replica.state.context.filling).toEqual([0, 2]);
  });

  test('is not filled where the replica’s own operation is in progress', () => {
    const replica = new Upstairs().request(A);
    for (let i = 0; i < 12; i++) expect(replica.poll(null).rules).toEqual(['replica.poll']);
  });

  test('gets a new timeout when the previous one is closed', () => {
    const replica = impatient().poll(NO_OP, null);
    expect(replica.state.context).toMatchObject({ applied: 0, waitedMs: 0 });
    expect(replica.said).toEqual(['done 0', '+poll 10..10']);
  });
});
