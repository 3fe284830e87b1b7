import { describe, expect, test } from 'vitest';
import { PmmcTestCluster, SEPARATE_ROLES } from './pmmc.testkit.ts';

// One process for each role. Replicas are S1 and S2, leaders S3 and S4, acceptors S5 to S7.

/** S3's scout has finished; S4's is still running. */
const led = (settings = {}) =>
  new PmmcTestCluster(7, { ...SEPARATE_ROLES, ...settings }).ask('p1a', 3, 5, 6);

/** Both replicas are asked for c, and it is decided. */
function first(cluster: PmmcTestCluster): PmmcTestCluster {
  cluster.propose(1, 'c').propose(2, 'c');
  for (const leader of [3, 4]) cluster.pass('propose', 1, leader).pass('propose', 2, leader);
  return cluster.ask('p2a', 3, 5, 6).pass('decision', 3, 1, 2);
}

describe('the roles at work', () => {
  test('a scout returns with a majority, and its leader is active', () => {
    const cluster = new PmmcTestCluster(7, SEPARATE_ROLES).ask('p1a', 3, 5);
    expect(cluster.leader(3)).toBe('scouting 0.S3');
    cluster.ask('p1a', 3, 6);
    expect(cluster.leader(3)).toBe('active 0.S3');
    expect(cluster.state(3).scouts).toEqual([]);
  });

  test('the active leader spawns a commander; the passive one only records the proposal', () => {
    const cluster = led().propose(1, 'c').pass('propose', 1, 3, 4);
    expect(cluster.commanders(3)).toEqual(['0.S3 slot 1 c, waits for S5 S6 S7']);
    expect(cluster.commanders(4)).toEqual([]);
    expect(cluster.proposals(4)).toBe('1=c');
  });

  test('every replica hears the decision and performs it', () => {
    const cluster = first(led());
    expect([cluster.performed(1), cluster.performed(2)]).toEqual(['c', 'c']);
    expect(cluster.commanders(3)).toEqual([]);
  });

  test('two replicas want the same slot: one of them gets the next one', () => {
    const cluster = first(led()).propose(1, 'x').propose(2, 'y');
    cluster.pass('propose', 1, 3).pass('propose', 2, 4).pass('propose', 1, 4).pass('propose', 2, 3);
    cluster.ask('p2a', 3, 5, 6).pass('decision', 3, 1, 2);
    expect(cluster.performed(2)).toBe('c x');
    expect(cluster.rules).toContain('replica.putBack');
    expect(cluster.said).toEqual(['propose S3', 'propose S4']);
    expect(cluster.slots(2)).toBe('in 4 out 3');
  });

  test('a second leader adopts a possibly chosen value instead of its own', () => {
    const cluster = first(led({ preemption: 'retry' }))
      .propose(1, 'x')
      .propose(2, 'y');
    cluster.pass('propose', 1, 3).pass('propose', 2, 4).pass('propose', 1, 4).pass('propose', 2, 3);
    cluster.ask('p2a', 3, 5, 6).pass('decision', 3, 1, 2).pass('propose', 2, 3, 4);
    cluster.pass('p1a', 4, 6, 7);
    // The first leader's commander for slot 3 gets S5's vote, but S6 has moved on.
    cluster.lose(({ message }) => message.kind === 'p2a' && message.slot < 3);
    cluster.ask('p2a', 3, 5, 6);
    expect(cluster.leader(3)).toBe('scouting 1.S3');
    expect(cluster.proposals(4)).toBe('1=c 2=y 3=y');
    cluster.pass('p1b', 6, 4).pass('p1b', 7, 4);
    expect(cluster.leader(4)).toBe('active 0.S4');
    expect(cluster.proposals(4)).toBe('1=c 2=x 3=y');
    expect(cluster.commanders(4)).toHaveLength(3);
  });

  test('one command decided in two slots, proposed by two replicas', () => {
    const cluster = led().lose().propose(1, 'c', 'd').propose(2, 'd', 'c');
    // S3 hears of c for slot 1 from S1, and of c for slot 2 from S2.
    const [one, two] = [cluster.take(proposal(1, 1)), cluster.take(proposal(2, 2))];
    cluster.deliver(one).deliver(two).run();
    expect(cluster.performed(1)).toBe('c c d');
    expect(cluster.performed(2)).toBe('c c d');
  });
});

type Match = Parameters<PmmcTestCluster['take']>[0];

/** A replica’s proposal for a slot, on its way to S3. */
function proposal(replica: number, slot: number): Match {
  return ({ from, to, message }) =>
    message.kind === 'propose' && from === replica && to === 3 && message.slot === slot;
}

describe('roles together on every server', () => {
  test('talk to each other without a message', () => {
    const cluster = new PmmcTestCluster(1).propose(1, 'a', 'b');
    expect(cluster.performed(1)).toBe('a b');
    expect(cluster.sent).toEqual([]);
  });

  test('or by message, if so configured', () => {
    const cluster = new PmmcTestCluster(1, { toSelf: 'message' }).run().propose(1, 'a').run();
    expect(cluster.performed(1)).toBe('a');
    expect(cluster.sent.map(({ message }) => message.kind)).toEqual([
      'p1a',
      'p1b',
      'adopted',
      'propose',
      'p2a',
      'p2b',
      'decision',
    ]);
  });

  test('agree, and everybody performs the same', () => {
    const cluster = new PmmcTestCluster(3)
      .run()
      .propose(1, 'a')
      .propose(2, 'b')
      .propose(3, 'a')
      .run();
    const [log] = [cluster.performed(1)];
    expect(log.split(' ').sort()).toEqual(['a', 'b']);
    expect([cluster.performed(2), cluster.performed(3)]).toEqual([log, log]);
  });
});
