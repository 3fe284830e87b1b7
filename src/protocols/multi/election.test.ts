import { describe, expect, test } from 'vitest';
import { LeaderHarness } from './leaderHarness.testkit.ts';

const CHECK_LATER = '+heartbeatCheck 100..150';

describe('a server that hears nothing', () => {
  test('begins as a follower, and checks again and again', () => {
    const harness = new LeaderHarness(3).begin();
    expect([harness.phase, harness.said, harness.timers]).toEqual(['following', [], [CHECK_LATER]]);
    expect([harness.ballot, harness.follows]).toEqual(['–', '–']);
    const timers = { heartbeatCheck: 7 };
    expect(new LeaderHarness(3, { timers }).begin().timers).toEqual(['+heartbeatCheck 7..11']);
  });

  test('lets the first missed check pass', () => {
    const harness = new LeaderHarness(3).check();
    expect([harness.phase, harness.said, harness.timers]).toEqual(['following', [], [CHECK_LATER]]);
    expect(harness.rules).toEqual(['leader.miss']);
  });

  test('starts phase 1 at the second consecutive miss', () => {
    const harness = new LeaderHarness(3).check().check();
    expect(harness.phase).toBe('electing');
    expect(harness.said).toEqual(['S1: p1a 1.S1 #0', 'S2: p1a 1.S1 #0', 'S3: p1a 1.S1 #0']);
    expect(harness.timers).toEqual(['-heartbeat', CHECK_LATER]);
    expect(harness.rules).toEqual(['leader.elect']);
    expect([harness.ballot, harness.follows]).toEqual(['1.S1', '1.S1']);
  });

  test.each([
    [1, 3, '1.S2', '2.S1'],
    [5, 5, '1.S4', '1.S5'],
    [3, 5, '4.S3', '5.S3'],
  ])('S%i of %i, which has seen %s, takes the smallest own ballot above: %s', (...row) => {
    const [self, servers, seen, taken] = row;
    const harness = new LeaderHarness(servers, { self }).seen(2, seen).check().campaign();
    expect(harness.ballot).toBe(taken);
  });
});

describe('a server that hears from a leader', () => {
  test('follows the owner of the highest ballot, and resets its misses', () => {
    const harness = new LeaderHarness(3).check().seen(2, '1.S2');
    expect([harness.phase, harness.follows, harness.rules]).toEqual([
      'following',
      '1.S2',
      ['leader.follow'],
    ]);
    expect(harness.seen(3, '1.S3').follows).toBe('1.S3');
    expect(harness.check().rules).toEqual([]);
    expect(harness.timers).toEqual([CHECK_LATER]);
    expect(harness.check().phase).toBe('following');
    expect(harness.check().phase).toBe('electing');
  });

  test('keeps following as long as it hears something before every other check', () => {
    const harness = new LeaderHarness(3).seen(2, '1.S2').check();
    for (let i = 0; i < 20; i++) {
      expect(harness.check().rules).toEqual(['leader.miss']);
      expect(harness.seen(2, '1.S2').check().rules).toEqual([]);
    }
    expect(harness.phase).toBe('following');
  });

  test('one message from the leader lasts for one check', () => {
    const harness = new LeaderHarness(3).seen(2, '1.S2').seen(2, '1.S2').seen(2, '1.S2').check();
    expect(harness.campaign().phase).toBe('electing');
  });

  test.each([
    ['a lower ballot: its owner is deposed', 2, '1.S2'],
    ['the leader itself about a lower ballot', 3, '1.S2'],
    ['somebody else about the ballot of the leader', 2, '1.S3'],
  ])('does not count as a sign of life a message of %s', (_why, from, number) => {
    const harness = new LeaderHarness(3).seen(3, '1.S3').check();
    expect(harness.seen(from, number).rules).toEqual([]);
    expect(harness.follows).toBe('1.S3');
    harness.check().seen(from, number).check();
    expect([harness.phase, harness.ballot]).toEqual(['electing', '2.S1']);
  });

  test('gives two checks to a leader known only through another server', () => {
    const harness = new LeaderHarness(3).check().seen(2, '1.S3').check();
    expect([harness.phase, harness.rules]).toEqual(['following', ['leader.miss']]);
    expect(harness.check().phase).toBe('electing');
  });
});

describe('a candidate', () => {
  test('resends the same ballot to silent servers as often as needed', () => {
    const harness = new LeaderHarness(5).campaign().p1b(1).check();
    const others = (attempt: number) => [2, 3, 4, 5].map((to) => `S${to}: p1a 1.S1 #${attempt}`);
    expect(harness.said).toEqual(others(1));
    expect([harness.timers, harness.rules]).toEqual([[CHECK_LATER], ['leader.askAgain']]);
    expect(harness.check().said).toEqual(others(2));
    expect(harness.p1b(4).check().said).toEqual([2, 3, 5].map((to) => `S${to}: p1a 1.S1 #3`));
    expect([harness.phase, harness.ballot]).toEqual(['electing', '1.S1']);
  });

  test.each([
    [1, 1],
    [2, 2],
    [3, 2],
    [4, 3],
    [5, 3],
    [6, 4],
    [7, 4],
  ])('of %i servers leads with %i promises, and not before', (servers, needed) => {
    const harness = new LeaderHarness(servers).campaign();
    for (let from = 1; from < needed; from++) {
      expect(harness.p1b(from).rules).toEqual(['leader.countPromise']);
      expect([harness.phase, harness.said]).toEqual(['electing', []]);
    }
    expect(harness.p1b(needed).rules).toEqual(['leader.lead']);
    expect(harness.phase).toBe('leading');
  });

  test.each<[string, (harness: LeaderHarness) => LeaderHarness]>([
    ['a second one of the same server', (harness) => harness.p1b(2)],
    ['a refusal', (harness) => harness.p1b(3, { promised: '1.S2' })],
    ['one for an earlier ballot', (harness) => harness.p1b(3, { ballot: '1.S1' })],
    [
      'a refusal of an earlier ballot that names the present one',
      (harness) => harness.p1b(3, { ballot: '1.S1', promised: '2.S1' }),
    ],
  ])('does not count %s', (_what, happen) => {
    const harness = new LeaderHarness(5, { preemption: 'retry' }).campaign();
    harness.seen(3, '1.S3').p1b(1).p1b(2);
    expect(harness.ballot).toBe('2.S1');
    expect(happen(harness).rules).toEqual(['leader.ignorePromise']);
    expect(harness.phase).toBe('electing');
    expect(harness.p1b(3).phase).toBe('leading');
  });

  test('that leads already keeps a late promise, and proposes nothing for it', () => {
    const harness = new LeaderHarness(3).lead().p1b(3, { votes: '1=0.S3:z' });
    expect([harness.rules, harness.said, harness.proposals]).toEqual([
      ['leader.countPromise'],
      [],
      '',
    ]);
    expect(harness.p1b(3).rules).toEqual(['leader.ignorePromise']);
  });

  test('that became a follower has no use for promises', () => {
    const harness = new LeaderHarness(3).campaign().p1b(1).seen(3, '1.S3');
    expect(harness.p1b(2, { ballot: '1.S1' }).rules).toEqual(['leader.ignorePromise']);
    expect(harness.phase).toBe('following');
  });
});

describe('timers do not multiply', () => {
  test('a message sets none, except a new leader’s heartbeat', () => {
    const harness = new LeaderHarness(3).begin().seen(2, '1.S2');
    expect(harness.timers).toEqual([]);
    expect(harness.seen(2, '1.S2').timers).toEqual([]);
    harness.campaign().check();
    expect(harness.p1b(1).timers).toEqual([]);
    expect(harness.p1b(2).timers).toEqual(['+heartbeat 25..25']);
    expect(harness.p1b(3).timers).toEqual([]);
    for (const happen of [
      () => harness.propose('a'),
      () => harness.p2b(1, 1),
      () => harness.p2b(2, 1),
      () => harness.p2b(3, 2, { accepted: false, promised: '–' }),
      () => harness.reply(2, 0),
    ])
      expect(happen().timers).toEqual([]);
  });

  test('a leader keeps its check timer running, in case it is deposed', () => {
    const harness = new LeaderHarness(3).lead().check();
    expect([harness.phase, harness.timers, harness.said]).toEqual(['leading', [CHECK_LATER], []]);
  });

  test('events that do not belong to the current phase are ignored', () => {
    const follower = new LeaderHarness(3).begin();
    const candidate = new LeaderHarness(3).campaign();
    for (const harness of [follower, candidate]) {
      expect(harness.beat().effects).toEqual([]);
      expect(harness.backoff().effects).toEqual([]);
      expect(harness.reply(2, 0, { ballot: '1.S1' }).effects).toEqual([]);
    }
    expect([follower.phase, candidate.phase]).toEqual(['following', 'electing']);
  });
});

test('a single server runs phase 1 at startup without waiting', () => {
  const harness = new LeaderHarness(1).begin();
  expect([harness.phase, harness.said]).toEqual(['electing', ['S1: p1a 1.S1 #0']]);
  expect(harness.timers).toEqual(['-heartbeat']);
});

test('a single server that sends messages to itself may lose them, so it keeps checking', () => {
  const harness = new LeaderHarness(1, { toSelf: 'message' }).begin();
  expect(harness.timers).toEqual(['-heartbeat', CHECK_LATER]);
  expect(harness.check().said).toEqual(['S1: p1a 1.S1 #1']);
});

test.each<[string, (harness: LeaderHarness) => LeaderHarness]>([
  ['alone', () => new LeaderHarness(1).begin()],
  ['silence', (harness) => harness.campaign()],
  ['preempted', () => new LeaderHarness(3, { preemption: 'retry' }).campaign().seen(2, '1.S2')],
  [
    'pause over',
    () => new LeaderHarness(3, { preemption: 'backoff' }).campaign().seen(2, '1.S2').backoff(),
  ],
])('reports why it campaigns: %s', (why, happen) => {
  expect(happen(new LeaderHarness(3)).effects).toContainEqual(
    expect.objectContaining({ rule: 'leader.elect', because: expect.objectContaining({ why }) }),
  );
});
