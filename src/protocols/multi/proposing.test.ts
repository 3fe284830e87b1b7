import { describe, expect, test } from 'vitest';
import { LeaderHarness } from './leaderHarness.testkit.ts';

const to = (servers: readonly number[], roleMessage: string) =>
  servers.map((s) => `S${s}: ${roleMessage}`);
const all = [1, 2, 3] as const;

describe('a new leader', () => {
  /** S1 hears that S2 has voted in slot 2 and knows slot 3; its own votes are in 2 and 5. */
  function taken(): LeaderHarness {
    const harness = new LeaderHarness(3).knows('1=a', 1).seen(3, '1.S3').campaign().check();
    harness.p1b(1, { votes: '1=1.S3:a 2=1.S2:b 5=1.S3:e', decided: '1=a' });
    return harness.p1b(2, { votes: '2=1.S3:c', decided: '3=d' });
  }

  test('learns reported decisions, proposes accepted values again, and fills the gaps', () => {
    const harness = taken();
    expect(harness.phase).toBe('leading');
    expect(harness.said).toEqual([
      'here: learn 3=d',
      ...to(all, 'p2a 2.S1 2=c up to 1 #0'),
      ...to(all, 'p2a 2.S1 4=no-op up to 1 #0'),
      ...to(all, 'p2a 2.S1 5=e up to 1 #0'),
    ]);
    expect(harness.rules).toEqual([
      'leader.lead',
      'leader.adopt',
      'leader.fillGap',
      'leader.adopt',
    ]);
    expect(harness.proposals).toBe('2=c 4=no-op 5=e');
  });

  test('starts sending heartbeats', () => {
    expect(taken().timers).toEqual(['+heartbeat 25..25']);
    expect(new LeaderHarness(3, { timers: { heartbeat: 7 } }).lead().timers).toEqual([
      '+heartbeat 7..7',
    ]);
  });

  test('continues after all reported slots', () => {
    expect(taken().propose('f').said).toEqual(to(all, 'p2a 2.S1 6=f up to 1 #0'));
  });

  test('continues after all slots it knows itself', () => {
    const harness = new LeaderHarness(3).knows('1=a 2=b 4=d', 2).lead();
    expect(harness.said).toEqual(to(all, 'p2a 1.S1 3=no-op up to 2 #0'));
    expect(harness.propose('e').said).toEqual(to(all, 'p2a 1.S1 5=e up to 2 #0'));
  });

  test('continues after the garbage-collected slots', () => {
    const harness = new LeaderHarness(3).knows('', 6, 6).lead();
    expect(harness.said).toEqual([]);
    expect(harness.propose('g').said).toEqual(to(all, 'p2a 1.S1 7=g up to 6 #0'));
  });

  test('skips what another server has garbage-collected, since all have applied it', () => {
    const harness = new LeaderHarness(3).campaign().p1b(1);
    harness.p1b(2, { votes: '5=1.S2:e', cleared: 3 });
    expect(harness.proposals).toBe('4=no-op 5=e');
    expect(harness.propose('f').said).toEqual(to(all, 'p2a 1.S1 6=f up to 0 #0'));
  });

  test('adopts no vote in a slot it has garbage-collected itself', () => {
    const harness = new LeaderHarness(3).knows('4=d', 4, 3).campaign().p1b(1);
    expect(harness.p1b(2, { votes: '2=1.S2:b 3=1.S2:c', decided: '1=z' }).said).toEqual([]);
    expect(
      harness.state.context.reports.map(({ accepted, decided }) => [accepted.size, decided.size]),
    ).toEqual([
      [0, 0],
      [0, 0],
    ]);
  });
});

describe('a command', () => {
  test('gets the next free slot at once: many are agreed on at the same time', () => {
    const harness = new LeaderHarness(3).lead();
    expect(harness.propose('a').said).toEqual(to(all, 'p2a 1.S1 1=a up to 0 #0'));
    expect(harness.propose('b').said).toEqual(to(all, 'p2a 1.S1 2=b up to 0 #0'));
    expect(harness.propose('c').rules).toEqual(['leader.propose']);
    expect(harness.proposals).toBe('1=a 2=b 3=c');
  });

  test('piggybacks the decided bound', () => {
    const harness = new LeaderHarness(3).lead().propose('a').propose('b').knows('1=a', 1);
    expect(harness.propose('c').said).toEqual(to(all, 'p2a 1.S1 3=c up to 1 #0'));
  });

  test('never gets a slot already known to be decided', () => {
    const harness = new LeaderHarness(3).lead().knows('1=a 2=b', 2);
    expect(harness.propose('c').said).toEqual(to(all, 'p2a 1.S1 3=c up to 2 #0'));
  });

  test('that is pending or in the log is not proposed again', () => {
    const harness = new LeaderHarness(3).lead().propose('a').propose('b');
    const again = harness.propose('a');
    expect([again.said, again.rules]).toEqual([[], ['leader.proposeNothing']]);
    expect(harness.propose('b').said).toEqual([]);
    expect(harness.knows('1=a', 1).propose('a').said).toEqual([]);
    const log = new LeaderHarness(3).knows('1=a 2=b', 2).lead();
    for (const value of ['a', 'b']) expect(log.propose(value).said).toEqual([]);
    expect(log.propose('c').said).toHaveLength(3);
  });

  test('counts as pending only where the log holds no other', () => {
    const harness = new LeaderHarness(3).lead().propose('a').knows('1=z', 1);
    expect(harness.propose('a').said).toEqual(to(all, 'p2a 1.S1 2=a up to 0 #0'));
  });

  test('is dropped by a server that is not the leader', () => {
    const preempted = (harness: LeaderHarness) => harness.lead().seen(2, '1.S2');
    const others: [string, LeaderHarness][] = [
      ['following', new LeaderHarness(3).seen(2, '1.S2')],
      ['electing', new LeaderHarness(3).campaign()],
      ['following', preempted(new LeaderHarness(3))],
      ['backing off', preempted(new LeaderHarness(3, { preemption: 'backoff' }))],
    ];
    for (const [phase, harness] of others) {
      expect(harness.propose('a').phase).toBe(phase);
      expect([harness.said, harness.timers, harness.rules]).toEqual([
        [],
        [],
        ['leader.dropRequest'],
      ]);
      expect(harness.proposals).toBe('');
    }
  });
});

describe('votes', () => {
  const asking = (servers: number) => new LeaderHarness(servers).lead().propose('a').propose('b');

  test.each([
    [1, 1],
    [2, 2],
    [3, 2],
    [4, 3],
    [5, 3],
    [6, 4],
  ])('of %i servers %i decide, and not fewer', (servers, needed) => {
    const harness = asking(servers);
    for (let from = 1; from < needed; from++) {
      expect(harness.p2b(from, 2).rules).toEqual(['leader.countVote']);
      expect(harness.said).toEqual([]);
    }
    expect(harness.p2b(needed, 2).said).toEqual(['here: learn 2=b']);
    expect([harness.rules, harness.timers]).toEqual([['leader.decide'], []]);
  });

  test('count for their own slot only', () => {
    const harness = asking(3).p2b(1, 1).p2b(2, 2);
    expect(harness.proposals).toBe('1=a S1 2=b S2');
    expect(harness.p2b(2, 1).said).toEqual(['here: learn 1=a']);
  });

  test('in a slot that is decided are noted, and decide nothing again', () => {
    const harness = asking(3).p2b(1, 1).p2b(2, 1).knows('1=a', 1);
    expect(harness.p2b(3, 1).rules).toEqual(['leader.countVote']);
    expect([harness.said, harness.proposals]).toEqual([[], '1=a S1 S2 S3 2=b']);
    const informed = asking(3).knows('2=b').p2b(1, 2);
    expect(informed.p2b(2, 2).rules).toEqual(['leader.countVote']);
  });

  test('for a slot without a proposal are not counted', () => {
    const harness = asking(3).p2b(1, 7);
    expect([harness.rules, harness.proposals]).toEqual([['leader.ignoreVote'], '1=a 2=b']);
  });

  test.each<[string, (harness: LeaderHarness) => LeaderHarness]>([
    ['a second vote of the same server', (harness) => harness.p2b(1, 1)],
    ['a refusal', (harness) => harness.p2b(2, 1, { accepted: false })],
    ['a vote of an earlier ballot', (harness) => harness.p2b(2, 1, { ballot: '1.S1' })],
    [
      'a refusal of an earlier P2A that names the present ballot',
      (harness) => harness.p2b(2, 1, { ballot: '1.S1', accepted: false, promised: '2.S1' }),
    ],
  ])('%s is not counted', (_what, happen) => {
    const harness = new LeaderHarness(3).lead().seen(2, '1.S2').lead();
    // It led with 1.S1 before and proposed the same value in the same slot.
    harness.propose('a').p2b(1, 1);
    expect(harness.ballot).toBe('2.S1');
    expect(happen(harness).rules).toEqual(['leader.ignoreVote']);
    expect([harness.said, harness.proposals]).toEqual([[], '1=a S1']);
    expect(harness.p2b(3, 1).rules).toEqual(['leader.decide']);
  });

  test('from the previous ballot are discarded', () => {
    const harness = new LeaderHarness(3)
      .lead()
      .propose('a')
      .p2b(1, 1)
      .seen(2, '1.S2')
      .lead()
      .propose('a');
    expect(harness.proposals).toBe('1=a');
    expect(harness.p2b(2, 1).rules).toEqual(['leader.countVote']);
    expect(harness.p2b(3, 1).rules).toEqual(['leader.decide']);
  });

  test('are not counted by a server that is not the leader', () => {
    const harness = asking(3).p2b(1, 1).seen(2, '1.S2');
    expect(harness.p2b(3, 1, { ballot: '1.S1' }).rules).toEqual(['leader.ignoreVote']);
    expect(harness.said).toEqual([]);
  });

  test('include late rejections when that bug is enabled', () => {
    const harness = new LeaderHarness(3, { wrong: ['late-rejections'] })
      .lead()
      .seen(2, '1.S2')
      .lead();
    harness.propose('a').p2b(1, 1);
    harness.p2b(2, 1, { ballot: '1.S1', accepted: false, promised: '2.S1' });
    expect(harness.rules).toEqual(['leader.decide']);
  });
});

describe('an acceptor that never saw the P1A', () => {
  test.each(['–', '0.S3'])('gets it when it rejects a P2A, having promised %s', (promised) => {
    const harness = new LeaderHarness(3).lead().propose('a');
    harness.p2b(3, 1, { accepted: false, promised });
    expect(harness.said).toEqual(['S3: p1a 1.S1 #1']);
    expect(harness.rules).toEqual(['leader.sendP1A']);
    expect([harness.phase, harness.proposals]).toEqual(['leading', '1=a']);
    expect(harness.p2b(3, 1, { accepted: false, promised }).said).toEqual(['S3: p1a 1.S1 #2']);
  });

  test.each(['–', '0.S3'])(
    'gets it when it answers a heartbeat, having promised %s',
    (promised) => {
      const harness = new LeaderHarness(3).lead().reply(3, 0, { promised });
      expect(harness.said).toEqual(['S3: p1a 1.S1 #1']);
      expect(harness.reply(3, 0, { promised }).said).toEqual(['S3: p1a 1.S1 #2']);
      expect(harness.rules).toContain('leader.sendP1A');
    },
  );

  test('and then votes when it is asked again: a P2A without a majority is resent', () => {
    const harness = new LeaderHarness(3).lead().propose('a').p2b(1, 1);
    harness.p2b(3, 1, { accepted: false, promised: '–' }).p1b(3).beat().beat().beat();
    expect(harness.said).toContain('S3: p2a 1.S1 1=a up to 0 #1');
    expect(harness.p2b(3, 1).rules).toEqual(['leader.decide']);
  });

  test('gets nothing for a rejection of an earlier ballot', () => {
    const harness = new LeaderHarness(3).lead().seen(2, '1.S2').lead().propose('a');
    harness.p2b(3, 1, { ballot: '1.S1', accepted: false, promised: '–' });
    expect([harness.said, harness.rules]).toEqual([[], ['leader.ignoreVote']]);
  });

  test('gets nothing when it has adopted this ballot', () => {
    expect(new LeaderHarness(3).lead().reply(3, 0).said).toEqual([]);
  });
});
