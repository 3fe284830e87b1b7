import { describe, expect, test } from 'vitest';
import { LeaderHarness } from './leaderHarness.testkit.ts';

const alphabet = (first: number, last: number) =>
  Array.from({ length: last - first + 1 }, (_, i) => `v${first + i}`);
const slots = (first: number, last: number) =>
  alphabet(first, last)
    .map((value, i) => `${first + i}=${value}`)
    .join(' ');

describe('a heartbeat', () => {
  test('goes to all others with the decided and garbage-collected bounds, and schedules the next', () => {
    const harness = new LeaderHarness(3).lead().knows('3=c 4=d', 4, 2).beat();
    expect(harness.said).toEqual([
      'S2: heartbeat 1.S1 up to 4 cleared 2 #1',
      'S3: heartbeat 1.S1 up to 4 cleared 2 #1',
    ]);
    expect([harness.timers, harness.rules]).toEqual([['+heartbeat 25..25'], ['leader.beat']]);
    expect(harness.beat().said[0]).toBe('S2: heartbeat 1.S1 up to 4 cleared 2 #2');
  });

  test('does not announce a decided slot after a hole', () => {
    expect(new LeaderHarness(3).lead().knows('1=a 3=c', 1).beat().said[0]).toBe(
      'S2: heartbeat 1.S1 up to 1 cleared 0 #1',
    );
  });

  test('nor a slot in which its own ballot proposed a value other than the decided one', () => {
    const harness = new LeaderHarness(5).lead().propose('a').propose('w').propose('c');
    const announced = () => harness.beat().said[0];
    expect(harness.knows('1=a 2=w 3=c', 3) && announced()).toContain('up to 3');
    expect(harness.knows('1=a 2=v 3=c', 3) && announced()).toContain('up to 1');
    expect(harness.propose('d').said[0]).toBe('S1: p2a 1.S1 4=d up to 1 #0');
    // The next ballot proposes nothing there.
    harness.seen(2, '1.S2').lead();
    expect(announced()).toContain('up to 3');
  });

  test('counts from 1 again in the next leadership term', () => {
    const harness = new LeaderHarness(3).lead().beat().beat().seen(2, '1.S2').lead().beat();
    expect(harness.said[0]).toBe('S2: heartbeat 2.S1 up to 0 cleared 0 #1');
  });
});

describe('a P2A without a majority of votes', () => {
  test('is sent again at the third heartbeat after it, to those who have not voted', () => {
    const harness = new LeaderHarness(5).lead().propose('a').p2b(1, 1).p2b(4, 1);
    const resent = (attempt: number, ...who: number[]) =>
      who.map((to) => `S${to}: p2a 1.S1 1=a up to 0 #${attempt}`);
    const p2as = () => harness.beat().said.filter((line) => line.includes('p2a'));
    expect([p2as(), p2as()]).toEqual([[], []]);
    expect(p2as()).toEqual(resent(1, 2, 3, 5));
    expect(harness.rules).toEqual(['leader.beat', 'leader.resend']);
    expect([p2as(), p2as(), p2as()]).toEqual([[], [], resent(2, 2, 3, 5)]);
    expect(harness.p2b(2, 1).rules).toEqual(['leader.decide']);
  });

  test('also to its own acceptor, which may not have got it', () => {
    const harness = new LeaderHarness(3).lead().propose('a').beat().beat().beat();
    expect(harness.said).toContain('S1: p2a 1.S1 1=a up to 0 #1');
  });

  test('waits three heartbeats of its own, whenever it was sent', () => {
    const harness = new LeaderHarness(3).lead().beat().beat().propose('a').beat();
    expect(harness.rules).toEqual(['leader.beat']);
    expect(harness.beat().rules).toEqual(['leader.beat']);
    expect(harness.beat().rules).toEqual(['leader.beat', 'leader.resend']);
  });

  test('is resent likewise if a takeover sent it', () => {
    const harness = new LeaderHarness(3)
      .campaign()
      .p1b(1)
      .p1b(2, { votes: '2=0.S2:b' })
      .beat()
      .beat();
    expect(harness.rules).toEqual(['leader.beat']);
    expect(harness.beat().said.slice(2)).toEqual([
      ...[1, 2, 3].map((to) => `S${to}: p2a 1.S1 1=no-op up to 0 #1`),
      ...[1, 2, 3].map((to) => `S${to}: p2a 1.S1 2=b up to 0 #1`),
    ]);
  });

  test('is not sent again once its slot is decided, in order or not', () => {
    const harness = new LeaderHarness(3).lead().propose('a').propose('b').propose('c');
    harness.knows('1=a 3=c', 1).beat().beat().beat();
    const p2as = harness.said.filter((line) => line.includes('p2a'));
    expect(p2as).toEqual([1, 2, 3].map((to) => `S${to}: p2a 1.S1 2=b up to 1 #1`));
  });
});

describe('a server that has applied less than was announced', () => {
  const leading = () => new LeaderHarness(3).lead().knows(slots(1, 5), 5);

  test('gets the announced decisions it lacks, and no others', () => {
    const harness = leading().reply(3, 2, { of: 4, beat: 9 });
    expect(harness.said).toEqual(['S3: decision 1.S1 from 3: v3,v4 #9']);
    expect(harness.rules).toEqual(['leader.noteExecuted', 'leader.teach']);
  });

  test('gets nothing when it lacks nothing', () => {
    expect(leading().reply(3, 4, { of: 4 }).said).toEqual([]);
    expect(leading().reply(3, 5, { of: 4 }).said).toEqual([]);
  });

  test('gets sixty-four at once, and requests more with its next reply', () => {
    const harness = new LeaderHarness(3).lead().knows(slots(1, 200), 200).reply(3, 10, { of: 200 });
    expect(harness.said).toEqual([`S3: decision 1.S1 from 11: ${alphabet(11, 74).join()} #1`]);
  });

  test('gets the leader’s consecutive decisions, and none after a gap', () => {
    const harness = new LeaderHarness(3).lead().knows('1=a 2=b 4=d', 2);
    expect(harness.reply(3, 0, { of: 4 }).said).toEqual(['S3: decision 1.S1 from 1: a,b #1']);
    expect(harness.reply(3, 2, { of: 4 }).said).toEqual([]);
  });

  test('gets nothing for a reply to an earlier term', () => {
    const harness = leading().seen(2, '1.S2').lead().reply(3, 2, { ballot: '1.S1', of: 4 });
    expect(harness.effects).toEqual([]);
  });
});

describe('a slot is garbage-collected when every server has applied it', () => {
  const leading = (servers = 3) => new LeaderHarness(servers).lead().knows(slots(1, 5), 5);

  test('and not before the last one has reported it', () => {
    const harness = leading(5);
    for (const server of [2, 3, 4]) expect(harness.reply(server, 4).said).toEqual([]);
    expect(harness.beat().said[0]).toBe('S2: heartbeat 1.S1 up to 5 cleared 0 #1');
    expect(harness.reply(5, 3).said).toEqual(['here: clear 3']);
  });

  test('up to what the slowest has applied, the leader included', () => {
    expect(leading().reply(2, 4).reply(3, 2).said).toEqual(['here: clear 2']);
    const slow = new LeaderHarness(3).lead().knows('1=a', 1).reply(2, 4).reply(3, 2);
    expect(slow.said).toEqual(['here: clear 1']);
  });

  test('once', () => {
    const harness = leading().reply(2, 4).reply(3, 2).knows(slots(3, 5), 5, 2);
    expect(harness.reply(3, 2).said).toEqual([]);
    expect(harness.reply(3, 3).said).toEqual(['here: clear 3']);
  });

  test('and everybody hears of it by the next heartbeat', () => {
    const harness = leading().reply(2, 4).reply(3, 2).beat();
    expect(harness.said).toEqual([
      'here: clear 2',
      'S2: heartbeat 1.S1 up to 5 cleared 2 #1',
      'S3: heartbeat 1.S1 up to 5 cleared 2 #1',
    ]);
    expect(harness.knows(slots(3, 5), 5, 2).beat().said[0]).toBe(
      'S2: heartbeat 1.S1 up to 5 cleared 2 #2',
    );
  });

  test('an old reply does not lower the bound', () => {
    const harness = leading().reply(2, 4).reply(2, 1);
    expect(harness.reply(3, 4).said).toEqual(['here: clear 4']);
  });

  test('reports from an earlier term are discarded', () => {
    const harness = leading().reply(2, 5).seen(2, '1.S2').lead();
    expect(harness.reply(3, 5).said).toEqual([]);
    expect(harness.reply(2, 5).said).toEqual(['here: clear 5']);
  });

  test('and is removed from proposals and reports', () => {
    const harness = new LeaderHarness(3).campaign().p1b(1, { decided: '2=b' });
    harness.p1b(2, { votes: '1=0.S2:a 3=0.S2:c', decided: '1=a 2=b' });
    harness.propose('d').clear(2);
    expect([harness.proposals, harness.effects]).toEqual(['3=c 4=d', []]);
    const { reports } = harness.state.context;
    expect(reports.map(({ accepted, decided }) => [accepted.size, decided.size])).toEqual([
      [0, 0],
      [1, 0],
    ]);
    expect(harness.p2b(3, 2).rules).toEqual(['leader.ignoreVote']);
    expect(harness.p2b(3, 3).rules).toEqual(['leader.countVote']);
  });

  test('and from what was decided in this term', () => {
    const harness = new LeaderHarness(3).lead().propose('a').propose('b').p2b(1, 1).p2b(2, 1);
    expect(harness.knows('1=a', 1).clear(1).proposals).toBe('2=b');
  });

  test('by a single server at its next heartbeat', () => {
    const harness = new LeaderHarness(1).begin().p1b(1).knows(slots(1, 3), 3).beat();
    expect(harness.said).toEqual(['here: clear 3']);
    expect(harness.timers).toEqual(['+heartbeat 25..25']);
  });
});
