import { describe, expect, test } from 'vitest';
import { decodeReconfiguration, encodeReconfiguration } from '../shared/reconfiguration.ts';
import { getConfigurationAt } from './configuration.ts';
import { PmmcTestCluster } from './pmmc.testkit.ts';

/** One replica and leader, S1; acceptors S2 to S4, and S5 in reserve. */
const ROLES = { roles: { replicas: [1], leaders: [1], acceptors: [2, 3, 4] }, window: 3 } as const;

const led = (window: number) =>
  new PmmcTestCluster(5, { ...ROLES, window }).ask('p1a', 1, 2, 3).lose();

/** The acceptors that a slot's commander contacts. */
const askedIn = (cluster: PmmcTestCluster, slot: number) =>
  cluster.sent
    .filter(({ message }) => message.kind === 'p2a' && message.slot === slot)
    .map(({ to }) => to);

describe('the reconfiguration command', () => {
  test.each([
    [{ acceptors: [1, 2, 4] }, 'reconfigure(S1 S2 S4)'],
    [{ acceptors: [4, 1, 1] }, 'reconfigure(S1 S4)'],
    [{ acceptors: [3], leaders: [1, 2] }, 'reconfigure(S3, leaders S1 S2)'],
  ])('round-trips', (wanted, text) => {
    expect(encodeReconfiguration(wanted)).toBe(text);
    expect(encodeReconfiguration(decodeReconfiguration(text) ?? { acceptors: [] })).toBe(text);
  });

  test.each([
    '',
    'a',
    'reconfigure()',
    'reconfigure(S2 S1)',
    'reconfigure(C1)',
    'reconfigure(S1) x',
  ])('is not decoded from other text: %s', (text) =>
    expect(decodeReconfiguration(text)).toBeNull(),
  );

  test('the latest configuration that has begun decides a slot', () => {
    const [old, young] = [1, 5].map((since) => ({ since, acceptors: [since], leaders: [] }));
    expect(
      [1, 4, 5, 9].map((slot) => getConfigurationAt([old, young] as never, slot).since),
    ).toEqual([1, 1, 5, 5]);
  });
});

describe('WINDOW', () => {
  test('keeps a replica from proposing further ahead', () => {
    const cluster = led(3).propose(1, 'a', 'b', 'c', 'd', 'e');
    expect(cluster.slots(1)).toBe('in 4 out 1 waiting d e');
    expect(cluster.rules).toContain('replica.windowFull');
  });

  test('a decision that comes before an earlier one waits, and frees no slot', () => {
    const cluster = led(3).propose(1, 'a', 'b', 'c', 'd');
    const ofSlot2 = cluster.wires.filter(({ message }) => 'slot' in message && message.slot === 2);
    for (const envelope of ofSlot2.slice(0, 2)) cluster.deliver(envelope);
    cluster.pass('p2b', 2, 1).pass('p2b', 3, 1);
    expect(cluster.slots(1)).toBe('in 4 out 1 waiting d');
    expect(cluster.rules).toContain('replica.hole');
  });

  test('is how much later a new configuration takes effect', () => {
    const cluster = led(3).propose(1, 'a').reconfigure(1, 2, 3, 5).propose(1, 'b', 'd', 'e', 'f');
    cluster.run();
    expect(cluster.performed(1)).toBe('a reconfigure(S2 S3 S5) b d e f');
    expect([3, 4, 5, 6].map((slot) => askedIn(cluster, slot))).toEqual([
      [2, 3, 4],
      [2, 3, 4],
      [2, 3, 5],
      [2, 3, 5],
    ]);
    expect(cluster.state(5).acceptor?.context.accepted.size).toBe(2);
  });

  test('a new configuration needs further commands to take effect; no-ops will do', () => {
    const cluster = led(3).reconfigure(1, 2, 3, 5).run();
    expect(cluster.state(5).acceptor).toBeNull();
    cluster.propose(1, 'no-op', 'no-op', 'no-op').run();
    expect(askedIn(cluster, 4)).toEqual([2, 3, 5]);
  });

  test('of 1 takes one slot after the other, and changes at once', () => {
    const cluster = led(1).reconfigure(1, 2, 3, 5).propose(1, 'a', 'b');
    expect(cluster.slots(1)).toBe('in 2 out 1 waiting a b');
    expect(askedIn(cluster.run(), 2)).toEqual([2, 3, 5]);
  });

  test('a repeated configuration counts as new if another came in between', () => {
    const cluster = led(1).reconfigure(1, 2, 3, 5).reconfigure(1, 2, 3, 4).run();
    cluster.reconfigure(1, 2, 3, 5).run().propose(1, 'a').run();
    expect(askedIn(cluster, 4)).toEqual([2, 3, 5]);
  });
});

describe('a leader named by a new configuration', () => {
  test('begins to lead when it is asked to, and the old one is asked no more', () => {
    const cluster = led(1).propose(1, 'reconfigure(S2 S3 S4, leaders S5)').run();
    cluster.propose(1, 'a').run();
    expect(cluster.performed(1)).toBe('reconfigure(S2 S3 S4, leaders S5) a');
    expect(cluster.leader(5)).toMatch(/^active \d+\.S5$/);
  });
});
