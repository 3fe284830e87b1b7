import { describe, expect, test } from 'vitest';
import type { PreemptionPolicy } from '../shared/preemption.ts';
import { LeaderHarness } from './leaderHarness.testkit.ts';

const CHECK_LATER = '+heartbeatCheck 100..150';
const POLICIES: readonly PreemptionPolicy[] = ['wait', 'retry', 'backoff'];

describe('a higher ballot preempts a candidate and a leader:', () => {
  const stages: readonly [string, (harness: LeaderHarness) => LeaderHarness][] = [
    ['a candidate', (harness) => harness.campaign().p1b(1)],
    ['a leader', (harness) => harness.lead().propose('a')],
  ];

  describe.each(stages)('%s', (_phase, reach) => {
    test('that waits becomes a follower and does not campaign (DSLabs)', () => {
      const harness = reach(new LeaderHarness(5)).seen(4, '1.S3');
      expect([harness.phase, harness.follows]).toEqual(['following', '1.S3']);
      expect([harness.said, harness.timers]).toEqual([[], ['-heartbeat']]);
      expect(harness.rules).toEqual(['leader.stepDown']);
      expect(harness.proposals).toBe('');
      expect(harness.check().rules).toEqual(['leader.miss']);
      expect(harness.check().ballot).toBe('2.S1');
    });

    test('that waits counts the message as a sign of life if it came from the leader', () => {
      const harness = reach(new LeaderHarness(5)).seen(3, '1.S3').check();
      expect(harness.rules).toEqual([]);
      expect(harness.check().phase).toBe('following');
    });

    test('that retries runs phase 1 at once, above it (PMMC)', () => {
      const harness = reach(new LeaderHarness(5, { preemption: 'retry' })).seen(4, '7.S3');
      expect([harness.phase, harness.ballot, harness.follows]).toEqual([
        'electing',
        '8.S1',
        '8.S1',
      ]);
      expect(harness.said).toEqual([1, 2, 3, 4, 5].map((to) => `S${to}: p1a 8.S1 #0`));
      expect(harness.timers).toEqual(['-heartbeat', CHECK_LATER]);
      expect(harness.proposals).toBe('');
    });

    test('that backs off pauses first', () => {
      const harness = reach(new LeaderHarness(5, { preemption: 'backoff' })).seen(4, '1.S3');
      expect([harness.phase, harness.follows, harness.proposals]).toEqual([
        'backing off',
        '1.S3',
        '',
      ]);
      expect([harness.said, harness.timers]).toEqual([[], ['-heartbeat', '+backoff 50..100']]);
      harness.backoff();
      expect([harness.phase, harness.ballot]).toEqual(['electing', '2.S1']);
      expect(harness.said).toHaveLength(5);
    });

    test.each(POLICIES)('old promises do not count in its next ballot: %s', (policy) => {
      const harness = reach(new LeaderHarness(5, { preemption: policy })).seen(4, '1.S3');
      if (policy === 'wait') harness.campaign();
      if (policy === 'backoff') harness.backoff();
      expect([harness.phase, harness.ballot]).toEqual(['electing', '2.S1']);
      expect(harness.p1b(1).p1b(2).phase).toBe('electing');
      expect(harness.check().said[0]).toBe('S3: p1a 2.S1 #1');
      expect(harness.p1b(3).phase).toBe('leading');
    });

    test.each(POLICIES)('an equal or a lower one does not: %s', (policy) => {
      const harness = reach(new LeaderHarness(5, { preemption: policy, self: 3 }));
      const phase = harness.phase;
      for (const number of ['1.S3', '1.S2']) expect(harness.seen(2, number).effects).toEqual([]);
      expect([harness.phase, harness.follows]).toEqual([phase, '1.S3']);
    });
  });
});

describe('a pause', () => {
  /** The backoff pauses after repeated preemptions. */
  function pauses(
    times: number,
    harness = new LeaderHarness(3, { preemption: 'backoff' }),
  ): string[] {
    return Array.from({ length: times }, (_, i) => {
      if (harness.phase === 'following') harness.campaign();
      if (harness.phase === 'backing off') harness.backoff();
      return harness.seen(2, `${100 + i}.S2`).timers.at(-1) ?? '';
    });
  }

  test('doubles with each one in a row, up to sixteen times its base', () => {
    const grown = ['50..100', '100..200', '200..400', '400..800', '800..1600', '800..1600'];
    expect(pauses(6)).toEqual(grown.map((range) => `+backoff ${range}`));
    const timers = { backoff: 8 };
    expect(pauses(1, new LeaderHarness(3, { preemption: 'backoff', timers }))).toEqual([
      '+backoff 8..16',
    ]);
  });

  test('is short again after a decision', () => {
    const harness = new LeaderHarness(3, { preemption: 'backoff' });
    pauses(3, harness);
    harness.backoff().p1b(1).p1b(2).propose('a').p2b(1, 1).p2b(2, 1);
    expect(harness.rules).toEqual(['leader.decide']);
    expect(harness.seen(2, '200.S2').timers).toEqual(['-heartbeat', '+backoff 50..100']);
  });

  test('is passive: no campaign, no promise counted, and a higher ballot is recorded', () => {
    const harness = new LeaderHarness(3, { preemption: 'backoff' }).campaign().seen(2, '1.S2');
    for (let i = 0; i < 5; i++) {
      expect(harness.check().timers).toEqual([CHECK_LATER]);
      expect([harness.phase, harness.said]).toEqual(['backing off', []]);
    }
    expect(harness.p1b(3, { ballot: '1.S1' }).rules).toEqual(['leader.ignorePromise']);
    expect(harness.seen(3, '5.S3').rules).toEqual(['leader.follow']);
    expect(harness.timers).toEqual([]);
    expect(harness.backoff().ballot).toBe('6.S1');
  });
});
