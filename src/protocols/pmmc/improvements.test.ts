import { describe, expect, test } from 'vitest';
import { getGcBound } from './garbageCollection.ts';
import { PmmcTestCluster } from './pmmc.testkit.ts';
import { mayReadLocally, servesClients } from './server.ts';
import {
  LEASE_EXPIRY_TIMER,
  LEASE_REQUEST_TIMER,
  type PmmcImprovement,
  PROGRESS_REPORT_TIMER,
} from './settings.ts';

const cluster = (...improvements: PmmcImprovement[]) =>
  new PmmcTestCluster(3, { roles: { leaders: [1, 2] }, improvements }).run();

/** How many pvalues an acceptor holds, and would report. */
const held = (of: PmmcTestCluster, server: number) => {
  const { accepted, earlier } = of.state(server).acceptor?.context ?? {};
  const older = earlier?.chunks.flatMap(({ items }) => items.flatMap((item) => item ?? [])) ?? [];
  return (accepted?.size ?? 0) + older.length;
};

describe('one value per slot', () => {
  /** S1 gets a vote of S3 in slot 1, and S2 leads after that, again and again. */
  const contested = (of: PmmcTestCluster) => {
    of.propose(1, 'a').run(({ message }) => message.kind !== 'p2b' && message.kind !== 'decision');
    return of.crash(1).run().crash(2).run();
  };

  test('an acceptor keeps every pvalue that it ever accepted', () => {
    expect(held(contested(cluster()), 3)).toBeGreaterThan(1);
  });

  test('or only the latest of each slot', () => {
    expect(held(contested(cluster('one-value')), 3)).toBe(1);
  });
});

describe('garbage collection', () => {
  test.each([
    [[5, 5, 5], 3, 4],
    [[5, 5, 1], 3, 4],
    [[5, 1, 1], 3, 0],
    [[9, 7, 5, 3, 1], 5, 4],
    [[4, 3], 3, 2],
    [[7], 5, 6],
  ])('of replicas at %j with %i acceptors reaches slot %i', (progress, acceptors, bound) => {
    expect(getGcBound(progress, acceptors)).toBe(bound);
  });

  test('leaders and acceptors forget what two of three replicas have performed', () => {
    const cleared = cluster('clearing')
      .propose(1, 'a', 'b')
      .run(({ to }) => to !== 3);
    cleared.fire(1, PROGRESS_REPORT_TIMER).fire(2, PROGRESS_REPORT_TIMER).run();
    expect(cleared.accepted(1)).toBe('');
    expect(cleared.proposals(2)).toBe('');
    expect(cleared.state(1).acceptor?.context.cleared).toBe(2);
  });

  test('and the third one learns from the other replicas', () => {
    const late = cluster('clearing')
      .propose(1, 'a', 'b')
      .run(({ to }) => to !== 3);
    for (const server of [1, 2, 3, 3]) late.fire(server, PROGRESS_REPORT_TIMER).run();
    expect(late.performed(3)).toBe(late.performed(1));
  });

  test('a new leader proposes nothing in garbage-collected slots', () => {
    const cleared = cluster('clearing').propose(1, 'a', 'b').run();
    for (const server of [1, 2]) cleared.fire(server, PROGRESS_REPORT_TIMER).run();
    cleared.crash(2).run();
    expect(cleared.state(2).leader?.context.cleared).toBe(2);
    expect(cleared.commanders(2)).toEqual([]);
  });
});

describe('a lease', () => {
  const holders = (of: PmmcTestCluster) =>
    [1, 2, 3].filter((server) => servesClients(of.state(server)));

  test('belongs to one replica, which alone serves clients', () => {
    const leased = cluster('lease');
    expect(holders(leased)).toEqual([]);
    leased.fire(2, LEASE_REQUEST_TIMER).run().fire(1, LEASE_REQUEST_TIMER).run();
    expect(holders(leased)).toEqual([2]);
  });

  test('allows reads once a renewal shows how far the replica must have performed', () => {
    const leased = cluster('lease').propose(1, 'a').run().fire(2, LEASE_REQUEST_TIMER).run();
    expect(mayReadLocally(leased.state(2))).toBe(false);
    leased.fire(2, LEASE_REQUEST_TIMER).run();
    expect(mayReadLocally(leased.state(2))).toBe(true);
    expect(mayReadLocally(leased.state(1))).toBe(false);
  });

  test('expires by the holder’s clock, one lease length after the request', () => {
    const leased = cluster('lease').fire(2, LEASE_REQUEST_TIMER).run();
    leased.fire(2, LEASE_REQUEST_TIMER).lose();
    expect(holders(leased)).toEqual([2]);
    leased.fire(2, LEASE_REQUEST_TIMER);
    expect(holders(leased)).toEqual([]);
  });

  test('is granted to another one when it has run out at the acceptors', () => {
    const leased = cluster('lease')
      .fire(2, LEASE_REQUEST_TIMER)
      .run()
      .fire(2, LEASE_REQUEST_TIMER)
      .lose()
      .fire(2, LEASE_REQUEST_TIMER);
    leased.fire(1, LEASE_REQUEST_TIMER).run();
    expect(holders(leased)).toEqual([]);
    for (const acceptor of [1, 2, 3]) leased.fire(acceptor, LEASE_EXPIRY_TIMER);
    leased.fire(1, LEASE_REQUEST_TIMER).fire(1, LEASE_REQUEST_TIMER).run();
    expect(holders(leased)).toEqual([1]);
  });
});
