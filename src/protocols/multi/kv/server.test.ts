import { describe, expect, test } from 'vitest';
import { getFiredRules, getSentMessages } from '#testing/protocols/effects.testkit';
import { onlyBetween } from '#testing/simulator/testNetwork.testkit';
import { encodeOperation, type KvOperation, NO_OP } from '../../shared/kv/operation.ts';
import { DEFAULT_MULTI_SETTINGS } from '../settings.ts';
import { MultiKvTestCluster } from './server.testkit.ts';
import { createMultiKvServer } from './server.ts';

/** S1 leads, and all follow it. */
const led = (servers = 3) => new MultiKvTestCluster(servers).campaign(1).run();

/**
 * Tells every server, S1 last, that the value is decided in this slot, as if proposed by an earlier
 * leader that did not know it was in the log.
 */
function decideAgain(cluster: MultiKvTestCluster, slot: number, value: string): MultiKvTestCluster {
  const message = { kind: 'decision', ballot: { round: 1, server: 1 }, beat: 1 } as const;
  for (const to of [2, 3, 1])
    cluster.deliver({ from: 2, to, message: { ...message, first: slot, values: [value] } });
  return cluster;
}

describe('the leader', () => {
  test('takes a request and answers in the step that applies it', () => {
    const cluster = led();
    cluster.ask(1, cluster.operation(1, 'append', 'k', 'x'));
    expect([cluster.answers, cluster.service(1).pending]).toEqual([
      [],
      [{ clerk: 101, id: 1, attempt: 0 }],
    ]);
    expect(getFiredRules(cluster.effects)).toEqual([
      'service.take',
      'leader.propose',
      'acceptor.vote',
      'leader.countVote',
    ]);
    cluster.deliver(cluster.take(({ to }) => to === 2)).deliver(cluster.take(({ to }) => to === 1));
    expect([cluster.answers, cluster.service(1).pending]).toEqual([['S1 to C1.1: x'], []]);
    expect(getFiredRules(cluster.effects)).toContain('service.apply');
    expect([cluster.service(1).applied, cluster.database(1)]).toEqual([1, 'k=x']);
  });

  test('answers an append with the new value, a put with nothing, a get with what it finds', () => {
    const cluster = led();
    cluster.ask(1, cluster.operation(1, 'get', 'k')).run();
    cluster.ask(1, cluster.operation(1, 'append', 'k', 'x')).run();
    cluster.ask(1, cluster.operation(2, 'append', 'k', 'y')).run();
    cluster.ask(1, cluster.operation(1, 'put', 'k', 'z')).run();
    cluster.ask(1, cluster.operation(2, 'get', 'k')).run();
    expect(cluster.answers).toEqual([
      'S1 to C1.1: null',
      'S1 to C1.2: x',
      'S1 to C2.1: xy',
      'S1 to C1.3: ',
      'S1 to C2.2: z',
    ]);
  });

  test('sends no reply before all earlier slots are applied', () => {
    const cluster = led();
    cluster
      .ask(1, cluster.operation(1, 'append', 'k', 'x'))
      .ask(1, cluster.operation(2, 'append', 'k', 'y'));
    const first = cluster.take(({ to }) => to === 2);
    cluster.run(onlyBetween(1, 2)).deliver(first);
    expect([cluster.answers, cluster.database(1)]).toEqual([[], '']);
    cluster.run();
    expect(cluster.answers).toEqual(['S1 to C1.1: x', 'S1 to C2.1: xy']);
  });

  test('sends no reply without a majority, even to a get', () => {
    const cluster = led(5);
    cluster.ask(1, cluster.operation(1, 'get', 'k')).run(onlyBetween(1, 2));
    for (let i = 0; i < 10; i++) cluster.beat(1).run(onlyBetween(1, 2));
    expect(cluster.answers).toEqual([]);
    for (let i = 0; i < 3; i++) cluster.beat(1).run(onlyBetween(1, 2, 3));
    expect(cluster.answers).toEqual(['S1 to C1.1: null']);
  });

  test('proposes a request once and answers its latest attempt', () => {
    const cluster = led();
    const append = cluster.operation(1, 'append', 'k', 'x');
    cluster.ask(1, append).ask(1, append, 1).ask(1, append, 2);
    expect(getSentMessages(cluster.effects)).toEqual([]);
    cluster.run(({ to }) => to === 2 || (to === 1 && cluster.answers.length === 0));
    expect(getSentMessages(cluster.effects).map(({ to, message }) => [to, message])).toContainEqual(
      [101, { kind: 'reply', clerk: 101, id: 1, result: 'x', attempt: 2 }],
    );
    expect([cluster.answers, cluster.database(1)]).toEqual([['S1 to C1.1: x'], 'k=x']);
  });

  test('answers an applied request from its table, echoing the attempt', () => {
    const cluster = led();
    const append = cluster.operation(1, 'append', 'k', 'x');
    cluster.ask(1, append).run();
    cluster.ask(1, cluster.operation(2, 'append', 'k', 'y')).run();
    const before = cluster.state(1);
    cluster.ask(1, append, 7);
    expect(getSentMessages(cluster.effects).map(({ message }) => message)).toEqual([
      { kind: 'reply', clerk: 101, id: 1, result: 'x', attempt: 7 },
    ]);
    expect(getFiredRules(cluster.effects)).toEqual(['service.duplicate']);
    expect(cluster.state(1)).toBe(before);
  });

  test('neither answers nor proposes a call that its clerk has moved past', () => {
    const cluster = led();
    const old = cluster.operation(1, 'append', 'k', 'x');
    cluster
      .ask(1, old)
      .run()
      .ask(1, cluster.operation(1, 'get', 'k'))
      .run();
    cluster.ask(1, old, 3);
    expect([getSentMessages(cluster.effects), getFiredRules(cluster.effects)]).toEqual([
      [],
      ['service.duplicate'],
    ]);
    expect(cluster.answers).toEqual(['S1 to C1.1: x', 'S1 to C1.2: x']);
  });
});

describe('a follower', () => {
  test.each([2, 3])('drops a request, since the clerk also asks the leader (S%i)', (server) => {
    const cluster = led();
    const before = cluster.service(server);
    cluster.ask(server, cluster.operation(1, 'append', 'k', 'x'));
    expect([getSentMessages(cluster.effects), getFiredRules(cluster.effects)]).toEqual([
      [],
      ['leader.dropRequest'],
    ]);
    expect(cluster.service(server)).toBe(before);
  });

  test('drops even requests it could answer from its table', () => {
    const cluster = led();
    const append = cluster.operation(1, 'append', 'k', 'x');
    cluster.ask(1, append).run().beat(1).run().ask(2, append);
    expect(cluster.database(2)).toBe('k=x');
    expect(cluster.answers).toEqual(['S1 to C1.1: x']);
  });

  test('applies decided commands in order without replying', () => {
    const cluster = led();
    for (const value of ['x', 'y', 'z'])
      cluster.ask(1, cluster.operation(1, 'append', 'k', value)).run(onlyBetween(1, 2));
    cluster.beat(1).run();
    expect([1, 2, 3].map((server) => cluster.database(server))).toEqual([
      'k=xyz',
      'k=xyz',
      'k=xyz',
    ]);
    expect([1, 2, 3].map((server) => cluster.service(server).applied)).toEqual([3, 3, 3]);
    expect(cluster.answers.every((answer) => answer.startsWith('S1'))).toBe(true);
  });

  test('a deposed leader still answers its pending requests once it learns the decision', () => {
    const cluster = led();
    cluster.ask(1, cluster.operation(1, 'append', 'k', 'x')).run(({ to }) => to === 2);
    cluster.campaign(2).run(onlyBetween(2, 3)).beat(2).run();
    expect(cluster.state(1).leader.value).toBe('following');
    cluster.beat(2).run();
    expect(cluster.answers).toEqual(['S1 to C1.1: x']);
  });

  test('a server ignores replies', () => {
    const cluster = led();
    const before = cluster.state(1);
    const message = { kind: 'reply', clerk: 101, id: 1, result: '', attempt: 0 } as const;
    cluster.deliver({ from: 2, to: 1, message });
    expect([cluster.state(1), cluster.effects]).toEqual([before, []]);
  });
});

describe('at most once', () => {
  test('a command in two slots is applied in the first one, and answered once', () => {
    const cluster = led();
    const append = cluster.operation(1, 'append', 'k', 'x');
    cluster.ask(1, append).run();
    decideAgain(cluster, 2, encodeOperation(append));
    expect(getFiredRules(cluster.effects)).toContain('service.skipRepeated');
    cluster.beat(1).run();
    expect([1, 2, 3].map((server) => cluster.database(server))).toEqual(['k=x', 'k=x', 'k=x']);
    expect([1, 2, 3].map((server) => cluster.service(server).applied)).toEqual([2, 2, 2]);
    expect(cluster.answers).toEqual(['S1 to C1.1: x']);
  });

  test('and the next command sees the effect of one execution', () => {
    const cluster = led();
    const append = cluster.operation(1, 'append', 'k', 'x');
    cluster.ask(1, append).run();
    decideAgain(cluster, 2, encodeOperation(append));
    cluster.ask(1, cluster.operation(2, 'append', 'k', 'y')).run();
    expect(cluster.answers.at(-1)).toBe('S1 to C2.1: xy');
    expect(cluster.service(1).applied).toBe(3);
  });

  test('a new leader asked for a command it took over proposes it once, and answers on applying it', () => {
    const cluster = led();
    const append = cluster.operation(1, 'append', 'k', 'x');
    cluster.ask(1, append).run(onlyBetween(1, 2));
    // S3 learns of it from S2 and proposes it again in the same slot.
    cluster
      .campaign(3)
      .run(
        ({ from, to, message }) =>
          onlyBetween(2, 3)({ from, to, message }) && message.kind !== 'p2a',
      );
    cluster.ask(3, append, 1);
    expect(getFiredRules(cluster.effects)).toEqual(['service.take', 'leader.proposeNothing']);
    for (let i = 0; i < 4; i++) cluster.beat(3).run();
    expect(cluster.answers).toEqual(['S1 to C1.1: x', 'S3 to C1.1: x']);
    expect([1, 2, 3].map((server) => cluster.database(server))).toEqual(['k=x', 'k=x', 'k=x']);
  });

  test('a new leader that must first apply a clerk’s older call answers the requested one', () => {
    const cluster = led();
    cluster.ask(1, cluster.operation(1, 'append', 'k', 'x')).run(onlyBetween(1, 2));
    cluster
      .campaign(2)
      .run((envelope) => onlyBetween(2, 3)(envelope) && envelope.message.kind !== 'p2a');
    cluster.ask(2, cluster.operation(1, 'append', 'k', 'y'));
    for (let i = 0; i < 3; i++) cluster.beat(2).run();
    expect(cluster.answers).toEqual(['S1 to C1.1: x', 'S2 to C1.2: xy']);
  });

  test('no-ops and values that are not operations change nothing', () => {
    const cluster = led();
    decideAgain(decideAgain(cluster, 1, NO_OP), 2, 'hello');
    expect([cluster.service(3).applied, cluster.database(3)]).toEqual([2, '']);
    expect(cluster.service(3).sessions).toEqual([]);
  });
});

describe('a crash with the disk intact', () => {
  test('keeps the database, sessions and applied slot, and loses pending requests', () => {
    const cluster = led();
    const append = cluster.operation(1, 'append', 'k', 'x');
    cluster.ask(1, append).run();
    cluster.ask(1, cluster.operation(2, 'append', 'k', 'y'));
    expect(cluster.service(1).pending).toHaveLength(1);
    const before = cluster.service(1);
    cluster.run(() => false).crash(1);
    expect(cluster.service(1)).toEqual({ ...before, pending: [] });
    cluster.campaign(1).run();
    expect(cluster.database(1)).toBe('k=xy');
    cluster.ask(1, append, 5);
    // C2 retries.
    expect(cluster.answers).toEqual(['S1 to C1.1: x', 'S1 to C1.1: x']);
  });

  test('does not reapply garbage-collected slots', () => {
    const cluster = led();
    cluster.ask(1, cluster.operation(1, 'append', 'k', 'x')).run();
    for (let i = 0; i < 3; i++) cluster.beat(1).run();
    for (const server of [1, 2, 3]) cluster.crash(server);
    cluster
      .campaign(2)
      .run()
      .ask(2, cluster.operation(1, 'append', 'k', 'y'))
      .run()
      .beat(2)
      .run();
    expect([1, 2, 3].map((server) => cluster.database(server))).toEqual(['k=xy', 'k=xy', 'k=xy']);
  });

  test('the durable state is serializable', () => {
    const cluster = led();
    cluster.ask(1, cluster.operation(1, 'append', 'k', 'x')).run();
    const kept = createMultiKvServer(DEFAULT_MULTI_SETTINGS).durable(cluster.state(1));
    expect(JSON.parse(JSON.stringify(kept))).toEqual(kept);
  });
});

test('a single server answers in the step that receives the request', () => {
  const cluster = new MultiKvTestCluster(1);
  const ask = (operation: KvOperation) => cluster.ask(1, operation).answers.at(-1);
  expect(ask(cluster.operation(1, 'put', 'k', 'x'))).toBe('S1 to C1.1: ');
  expect(ask(cluster.operation(1, 'append', 'k', 'y'))).toBe('S1 to C1.2: xy');
  expect(ask(cluster.operation(1, 'get', 'k'))).toBe('S1 to C1.3: xy');
  expect([cluster.sent, cluster.service(1).pending]).toEqual([[], []]);
  expect(cluster.beat(1).service(1).applied).toBe(3);
});
