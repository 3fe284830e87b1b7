import { describe, expect, test } from 'vitest';
import { createLeaderRole, type LeaderState } from './leader.ts';
import { LEADER_RULES } from './leaderRules.ts';
import { PmmcTestCluster, SEPARATE_ROLES } from './pmmc.testkit.ts';
import { BACKOFF_TIMER, PING_TIMER, type PmmcPreemptionPolicy, RETRY_TIMER } from './settings.ts';

/**
 * S3 leads and proposes in slot 1, and S4 gets the promises of S6 and S7, so S6 rejects the P2A.
 */
function rivals(preemption: PmmcPreemptionPolicy): PmmcTestCluster {
  const cluster = new PmmcTestCluster(7, { ...SEPARATE_ROLES, preemption }).ask('p1a', 3, 5, 6);
  cluster.propose(1, 'a').pass('propose', 1, 3, 4);
  return cluster.ask('p1a', 4, 6, 7).ask('p2a', 3, 6);
}

describe('a leader that is preempted', () => {
  test('tries the next ballot at once, as in the paper: two can go on like that for ever', () => {
    const cluster = rivals('retry');
    for (let round = 1; round < 9; round++) {
      const [one, other, loyal] = round % 2 === 1 ? [3, 4, 5] : [4, 3, 7];
      expect(cluster.leader(one)).toBe(`scouting ${round}.S${one}`);
      cluster.ask('p1a', one, loyal, 6).ask('p2a', other, 6);
    }
    expect(cluster.performed(1)).toBe('');
  });

  test('or after a pause', () => {
    const cluster = rivals('backoff');
    expect(cluster.leader(3)).toBe('backing off 1.S3');
    cluster.fire(3, BACKOFF_TIMER);
    expect(cluster.leader(3)).toBe('scouting 1.S3');
  });

  test('or stays passive as long as the other one answers its pings', () => {
    const cluster = rivals('wait').lose();
    for (let i = 0; i < 5; i++) cluster.fire(3, PING_TIMER).run();
    expect(cluster.leader(3)).toBe('waiting 1.S3');
    cluster.fire(3, PING_TIMER).lose().fire(3, PING_TIMER).lose();
    expect(cluster.leader(3)).toBe('waiting 1.S3');
    cluster.fire(3, PING_TIMER);
    expect(cluster.leader(3)).toBe('scouting 1.S3');
  });
});

describe('a waiting leader', () => {
  test('waits for the owner of the highest ballot, not for another waiting leader', () => {
    // S1 waits for S2, which S3 preempts when it proposes.
    const cluster = new PmmcTestCluster(3, { preemption: 'wait' }).run().propose(2, 'a').run();
    expect([1, 2, 3].map((server) => cluster.leader(server))).toEqual([
      'waiting 1.S1',
      'waiting 1.S2',
      'active 0.S3',
    ]);
    cluster.fire(1, PING_TIMER).run();
    expect(cluster.state(1).leader?.context.preemptedBy).toEqual({ round: 0, server: 3 });
  });

  test.each([
    ['promised', ['waiting 2.S2', 'active 1.S1']],
    ['preempted', ['active 1.S2', 'active 1.S1']],
  ] as const)('after a crash, with the setting monitor: %s', (monitor, expected) => {
    const cluster = new PmmcTestCluster(3, { monitor }).pass('p1a', 3, 1, 2).run();
    const deliverWithoutS3 = () => cluster.lose(({ to }) => to === 3).run();
    for (const server of [1, 2])
      for (let timeouts = 0; timeouts < 3; timeouts++) {
        cluster.fire(server, PING_TIMER);
        deliverWithoutS3();
      }
    expect([cluster.leader(2), cluster.leader(1)]).toEqual(expected);
  });

  test('campaigns when its rival is not a leader of the new configuration', () => {
    const cluster = new PmmcTestCluster(3, { window: 1 }).run().propose(2, 'x').run();
    expect(cluster.leader(3)).toBe('active 0.S3');
    cluster.propose(1, 'reconfigure(S1 S2 S3, leaders S1 S2)').run().propose(1, 'a').run();
    expect(cluster.performed(2)).toContain(' a');
  });
});

describe('a leader that lost its disk', () => {
  /** S3 leads with 1.S3, which only S5 and S6 have promised. S7 has promised 0.S4. */
  function afterLoss(): PmmcTestCluster {
    const cluster = new PmmcTestCluster(7, SEPARATE_ROLES).ask('p1a', 4, 7).lose();
    cluster.crash(3).ask('p1a', 3, 5, 6).lose();
    // S4 retransmits, and is preempted by 1.S3.
    cluster.fire(4, RETRY_TIMER).fire(4, RETRY_TIMER).ask('p1a', 4, 5).lose();
    expect([cluster.leader(3), cluster.leader(4)]).toEqual(['active 1.S3', 'waiting 2.S4']);
    return cluster.forget(3);
  }

  test('does not wait for its own earlier ballot', () => {
    expect(afterLoss().ask('p1a', 3, 5).leader(3)).toBe('scouting 2.S3');
  });

  test('does not wait for a rival that waits for it', () => {
    const cluster = afterLoss().ask('p1a', 3, 7).lose();
    expect(cluster.leader(3)).toBe('waiting 1.S3');
    expect(cluster.fire(3, PING_TIMER).run().leader(3)).toBe('active 2.S3');
  });

  test('stops waiting when it is preempted again, by its own ballot', () => {
    const waiting = afterLoss().ask('p1a', 3, 7).state(3).leader as LeaderState;
    const { state } = createLeaderRole(LEADER_RULES, { preemption: 'wait' }).step(waiting, {
      type: 'PREEMPTED',
      ballot: { round: 4, server: 3 },
    });
    expect([state.value, state.context.ballot]).toEqual(['scouting', { round: 5, server: 3 }]);
  });
});

test('a restarted leader never reuses a ballot', () => {
  const cluster = new PmmcTestCluster(3, { roles: { leaders: [1] } }).run();
  expect(cluster.leader(1)).toBe('active 0.S1');
  expect(cluster.crash(1).run().leader(1)).toBe('active 1.S1');
});
