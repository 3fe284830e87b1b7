import { describe, expect, test } from 'vitest';
import { formatBallot } from '#protocols/shared/ballot';
import { playToEnd } from '#testing/engine/branch.testkit';
import { getSlotView } from '#testing/engine/leaderView.testkit';
import { getActiveLeaders, getLeaderView } from './leaderView.ts';

const check = (peer: string) => ({ fire: { peer, timer: 'heartbeatCheck' } });
const deliver = (kind: string, from: string, to: string) => ({ deliver: { kind, from, to } });
const elect = (peer: string, follower: string) => [
  check(peer),
  check(peer),
  deliver('p1a', peer, follower),
  deliver('p1b', follower, peer),
];

const viewOf = (server: number, ...script: readonly unknown[]) =>
  getLeaderView(playToEnd(script).snapshot, server);

describe('a server’s view of leadership', () => {
  test('a new server has no leader and no state', () => {
    const view = viewOf(2, check('S1'));
    expect(view).toMatchObject({ status: 'up', adopted: null, executed: 0, cleared: 0 });
    expect(view.leadership).toMatchObject({
      leaderStatus: 'following',
      active: false,
      believedLeader: null,
      own: null,
      misses: 0,
    });
  });

  test('the first silent check is a miss, and the second starts an election', () => {
    expect(viewOf(1, check('S1')).leadership).toMatchObject({
      leaderStatus: 'following',
      misses: 1,
    });
    const { leadership } = viewOf(1, check('S1'), check('S1'));
    expect(leadership).toMatchObject({
      leaderStatus: 'electing',
      active: false,
      promises: [1],
      misses: 0,
    });
    expect(formatBallot(leadership?.own ?? null)).toBe('1.S1');
  });

  test('it leads after a majority of promises, and those that promised follow it', () => {
    const { snapshot } = playToEnd(elect('S1', 'S2'));
    expect(getLeaderView(snapshot, 1).leadership).toMatchObject({
      leaderStatus: 'leading',
      active: true,
      believedLeader: 1,
      promises: [1, 2],
      majority: 2,
      nextSlot: 1,
    });
    expect(getLeaderView(snapshot, 2).leadership).toMatchObject({
      leaderStatus: 'following',
      believedLeader: 1,
    });
    expect(formatBallot(getLeaderView(snapshot, 2).adopted)).toBe('1.S1');
    expect(getLeaderView(snapshot, 3).leadership?.believedLeader).toBeNull();
  });

  test('two servers can both believe that they lead', () => {
    expect(
      getActiveLeaders(playToEnd([...elect('S1', 'S2'), ...elect('S3', 'S2')]).snapshot),
    ).toEqual([1, 3]);
  });

  test('a restarted leader knows of no leader', () => {
    const { leadership, adopted } = viewOf(
      1,
      ...elect('S1', 'S2'),
      { kill: 'S1' },
      { restart: 'S1' },
    );
    expect(leadership).toMatchObject({
      leaderStatus: 'following',
      believedLeader: null,
      own: null,
    });
    expect(formatBallot(adopted)).toBe('1.S1');
  });

  test('a crashed server does not lead, but keeps its adopted ballot on disk', () => {
    const view = viewOf(1, ...elect('S1', 'S2'), { kill: 'S1' });
    expect(view).toMatchObject({ status: 'crashed', lost: false, leadership: null });
    expect(formatBallot(view.adopted)).toBe('1.S1');
    const lost = playToEnd([...elect('S1', 'S2'), { kill: 'S1' }], { storage: 'volatile' });
    expect(getLeaderView(lost.snapshot, 1)).toMatchObject({ lost: true, adopted: null });
  });

  test('a basic Paxos server has no leader view', () => {
    const script = [{ start: { peer: 'S1', seq: 0, value: 'x' } }];
    const { snapshot } = playToEnd(script, { protocol: 'basic' });
    expect(() => getLeaderView(snapshot, 1)).toThrow(TypeError);
  });
});

describe('a slot', () => {
  const propose = { propose: { peer: 'S1', value: 'A' } };

  test('is voted for, tallied and decided at the leader only', () => {
    const asked = playToEnd([...elect('S1', 'S2'), propose, deliver('p2a', 'S1', 'S2')]).snapshot;
    expect(getSlotView(asked, 1, 1)).toMatchObject({
      status: 'accepted',
      decided: null,
      proposal: { value: 'A', reported: null, votes: [1], majority: 2 },
    });
    expect(getSlotView(asked, 2, 1)).toMatchObject({ status: 'accepted', proposal: null });
    const counted = playToEnd([
      ...elect('S1', 'S2'),
      propose,
      deliver('p2a', 'S1', 'S2'),
      deliver('p2b', 'S2', 'S1'),
    ]).snapshot;
    expect(getSlotView(counted, 1, 1)).toMatchObject({ status: 'chosen', decided: 'A' });
    expect(getSlotView(counted, 2, 1)).toMatchObject({ status: 'accepted', decided: null });
    expect(getSlotView(counted, 3, 1)).toMatchObject({ status: 'empty', vote: null });
  });
});
