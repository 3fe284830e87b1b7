import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { getSlotFacts } from '#engine/safety/recordFacts';
import { createRun, type Snapshot } from '#engine/scenario/run';
import { getAt, lastKey } from '#lib/intMap';
import type { ClusterWorld } from '#protocols/api/world';
import type { MultiServerState } from '#protocols/multi/adapter/types';
import { isMultiLeader } from '#protocols/multi/index';
import { majoritySize } from '#protocols/shared/quorum';
import { scenario, type UntimedClusterEvent } from '../engine/scenario/cluster.testkit.ts';
import {
  arbitraryClerkPlan,
  createUniqueCall,
  expectLinearizable,
  expectLogAppliedEverywhere,
  getChosenValues,
  getOutstandingCalls,
} from './randomClerks.testkit.ts';
import {
  arbitraryNetwork,
  type CheckedWalk,
  COMMON_USER_VERBS,
  type Effort,
  fireTimerAction,
  getUserAction,
  pickItem,
  type RandomTurn,
  RuleCountingWalk,
  RuleCounts,
  repeatVerb,
} from './randomRun.testkit.ts';

// Random Multi-Paxos clusters with clerks, network conditions and user actions, many aimed at the
// leader. After healing, every call must return, one server must lead, and all logs must be
// executed, equal and garbage-collected.

const WITHIN_MS = 20_000;
const STABLE_MS = 200;
const HEARTBEAT_CHECK = 'heartbeatCheck';

const VERBS = [
  ...repeatVerb(10, 'call' as const),
  ...COMMON_USER_VERBS,
  'heal',
  'crashLeader',
  'crashLeader',
  'cutOffLeader',
  'cutOffLeader',
  'check',
  'check',
  'check',
  'leaveGap',
] as const;
type Verb = (typeof VERBS)[number];

const plan = arbitraryClerkPlan(VERBS, 40);
type Plan = typeof plan extends fc.Arbitrary<infer P> ? P : never;

const serversIn = ({ world }: Snapshot): readonly MultiServerState[] =>
  world.nodes.flatMap(({ state }) => (state ? [state as MultiServerState] : []));

const leadersIn = (snapshot: Snapshot): number[] =>
  serversIn(snapshot)
    .filter(isMultiLeader)
    .map(({ self }) => self);

/** Whether a majority would still be alive if one more server crashed. */
function mayCrash({ world: { nodes } }: Snapshot): boolean {
  const up = nodes.filter(({ status }) => status !== 'crashed').length;
  return up > majoritySize(nodes.length);
}

/** Performs the user action of one random turn, unless the action has no target. */
function play(walk: CheckedWalk, turn: RandomTurn<Verb>): void {
  const leader = pickItem(leadersIn(walk.snapshot), turn.pick);
  if (turn.verb !== 'leaveGap') walk.act(getAction(walk.snapshot, turn, leader));
  else if (leader) leaveGap(walk, leader);
}

function getAction(
  snapshot: Snapshot,
  turn: RandomTurn<Verb>,
  leader: number | undefined,
): UntimedClusterEvent | null {
  const { verb, pick, other } = turn;
  const { world } = snapshot;
  switch (verb) {
    case 'call':
      return createUniqueCall(snapshot, pick, other);
    case 'check':
      return fireTimerAction(world, (name) => name === HEARTBEAT_CHECK, pick);
    case 'crash':
      return mayCrash(snapshot) ? getUserAction(world, { ...turn, verb }) : null;
    case 'crashLeader':
      return mayCrash(snapshot) && leader ? { type: 'crash', node: leader } : null;
    case 'cutOffLeader':
      return leader ? cutOff(world, leader, other) : null;
    case 'leaveGap':
      return null;
    default:
      return getUserAction(world, { ...turn, verb });
  }
}

/**
 * Returns a partition that separates the leader from its followers. If `other` is even, one
 * follower stays on the leader's side.
 */
function cutOff({ nodes }: ClusterWorld, leader: number, other: number): UntimedClusterEvent {
  const followers = nodes.map(({ address }) => address).filter((address) => address !== leader);
  const beside = other % 2 === 0 ? followers.slice(0, 1) : [];
  const rest = followers.filter((address) => !beside.includes(address));
  return { type: 'partition', groups: [[leader, ...beside], rest] };
}

/**
 * Leaves a gap in the log. All clients call the leader at once, and it proposes in consecutive
 * slots. Its P2As for the first slot are dropped, and it is then cut off.
 */
function leaveGap(walk: CheckedWalk, leader: number): void {
  if (walk.snapshot.world.nodes[leader - 1]?.status !== 'up') return;
  for (const { address } of walk.snapshot.world.clerks)
    walk.act(createUniqueCall(walk.snapshot, address, address));
  for (const { id, to, message } of walk.snapshot.world.wires)
    if (to === leader && message.kind === 'request') walk.act({ type: 'deliver', wire: id });
  const asked = walk.snapshot.world.wires.flatMap(({ id, message }) =>
    message.kind === 'p2a' ? [{ id, slot: message.slot }] : [],
  );
  const first = Math.min(...asked.map(({ slot }) => slot));
  for (const { id, slot } of asked) if (slot === first) walk.act({ type: 'drop', wire: id });
  walk.act(cutOff(walk.snapshot.world, leader, 1));
}

/** The highest slot with a chosen value; 0 for none. */
function lastChosen({ facts }: Snapshot): number {
  let slot = lastKey(facts.instances);
  while (slot > 0 && getSlotFacts(facts, slot).chosen.length === 0) slot--;
  return Math.max(slot, 0);
}

/** Whether all client calls have returned, and every server has executed all chosen slots. */
function isServed(snapshot: Snapshot): boolean {
  if (getOutstandingCalls(snapshot).length > 0) return false;
  const last = lastChosen(snapshot);
  return serversIn(snapshot).every(({ learner }) => learner.context.executed === last);
}

/**
 * Whether `isServed` holds, one server leads, all the others follow, and every server has
 * garbage-collected all executed slots.
 */
function isSettled(snapshot: Snapshot): boolean {
  if (!isServed(snapshot)) return false;
  const servers = serversIn(snapshot);
  const followers = servers.filter(({ leader }) => leader.value === 'following');
  return (
    leadersIn(snapshot).length === 1 &&
    followers.length === servers.length - 1 &&
    servers.every(({ learner: { context } }) => context.cleared === context.executed)
  );
}

/**
 * Plays random runs with the cluster settings `setUp`, and passes each to `checkWalk`. Returns how
 * often each protocol rule fired.
 */
async function inRuns(
  effort: Effort,
  numRuns: number,
  setUp: object,
  checkWalk: (walk: CheckedWalk) => void,
): Promise<RuleCounts> {
  const counts = new RuleCounts();
  await fc.assert(
    fc.property(plan, ({ turns, ...drawn }: Plan) => {
      const cluster = { protocol: 'multi', ...drawn, ...setUp };
      const walk = new RuleCountingWalk(createRun(scenario([], cluster)), counts);
      for (const turn of turns) {
        walk.rest(turn.rest);
        play(walk, turn);
      }
      expectLinearizable(walk.snapshot);
      checkWalk(walk);
    }),
    effort.runs(numRuns),
  );
  return counts;
}

/** Heals the cluster, makes every client call once more, and expects `isSo` to become true. */
function expectHealed(walk: CheckedWalk, isSo: (snapshot: Snapshot) => boolean): void {
  walk.heal();
  for (const { address } of walk.snapshot.world.clerks)
    walk.act(createUniqueCall(walk.snapshot, address, address));
  if (!walk.until(isSo, WITHIN_MS)) {
    expect(getOutstandingCalls(walk.snapshot)).toEqual([]);
    throw new Error(`not ${isSo.name} after ${WITHIN_MS} ms`);
  }
  expectLinearizable(walk.snapshot);
  expectLogAppliedEverywhere(walk.snapshot, getChosenValues(walk.snapshot));
}

/**
 * Expects clients to be served when only a bare majority is connected. The old leader reaches one
 * member of that majority, and the other servers reach nobody.
 */
function expectMajorityServes(walk: CheckedWalk): void {
  walk.heal();
  expect(walk.until(isLed, WITHIN_MS)).toBe(true);
  const [leader] = leadersIn(walk.snapshot) as [number];
  const servers = walk.snapshot.world.nodes.map(({ address }) => address);
  if (servers.length < 3) return;
  const majority = servers.filter((one) => one !== leader).slice(0, majoritySize(servers.length));
  for (const from of servers)
    for (const to of servers) {
      const isInside = majority.includes(from) && majority.includes(to);
      const isBridge = [from, to].every((one) => one === leader || one === majority[0]);
      if (from !== to && !isInside && !isBridge) walk.act({ type: 'cut', link: { from, to } });
    }
  for (const { address } of walk.snapshot.world.clerks)
    walk.act(createUniqueCall(walk.snapshot, address, address));
  walk.until((snapshot) => getOutstandingCalls(snapshot).length === 0, WITHIN_MS);
  expect(getOutstandingCalls(walk.snapshot)).toEqual([]);
}

/**
 * Expects the leader of a healed cluster to be unchanged after another `STABLE_MS` milliseconds.
 */
function expectStable(walk: CheckedWalk): void {
  const leaders = leadersIn(walk.snapshot);
  const later = walk.snapshot.world.now + STABLE_MS * 1000;
  walk.until(({ world }) => world.now > later, WITHIN_MS);
  expect(leadersIn(walk.snapshot)).toEqual(leaders);
}

const isLed = (snapshot: Snapshot) => leadersIn(snapshot).length === 1;

/**
 * Whether another server still has the decision for the next slot that this server needs to
 * execute.
 */
function canBeHelped(snapshot: Snapshot, { self, learner }: MultiServerState): boolean {
  const next = learner.context.executed + 1;
  return serversIn(snapshot).some(
    (other) => other.self !== self && getAt(other.learner.context.decided, next) !== undefined,
  );
}

/**
 * Whether all clients have their replies, and any server that is behind is waiting for a slot that
 * no server has any more.
 */
function isServedByTheRest(snapshot: Snapshot): boolean {
  const last = lastChosen(snapshot);
  return (
    getOutstandingCalls(snapshot).length === 0 &&
    serversIn(snapshot).every(
      (server) => server.learner.context.executed === last || !canBeHelped(snapshot, server),
    )
  );
}

export function testMultiPaxos(effort: Effort): void {
  test('random runs: linearizable, safe at every step, pure, and live once healed', async () => {
    const counts = await inRuns(effort, 200, {}, (walk) => {
      expectHealed(walk, isSettled);
      expectStable(walk);
    });
    effort.expectAtLeast(counts.steps, 80_000);
    // Covers takeovers with a vote to adopt or a gap to fill, preempted leaders, and lagging
    // servers.
    effort.expectAtLeast(counts.of('leader.lead'), 250);
    effort.expectAtLeast(counts.of('leader.adopt'), 80);
    effort.expectAtLeast(counts.of('leader.fillGap'), 0);
    effort.expectAtLeast(counts.of('leader.stepDown'), 150);
    effort.expectAtLeast(counts.of('acceptor.refuseP2A'), 150);
    effort.expectAtLeast(counts.of('leader.teach'), 100);
    effort.expectAtLeast(counts.of('log.clear'), 1_000);
  });

  describe('is equally safe with other settings:', () => {
    test('runs in which a preempted leader backs off; live, though they may go on preempting each other', async () => {
      const counts = await inRuns(effort, 50, { preemption: 'backoff' }, (walk) =>
        expectHealed(walk, isServed),
      );
      effort.expectAtLeast(counts.of('leader.stepDown'), 100);
    });

    test('runs with pre-votes', async () => {
      const counts = await inRuns(effort, 50, { preemption: 'pre-vote' }, (walk) => {
        expectHealed(walk, isSettled);
        expectStable(walk);
      });
      effort.expectAtLeast(counts.of('leader.askFirst'), 100);
      effort.expectAtLeast(counts.of('leader.lead'), 50);
    });

    test.each(['call', 'message'])(
      'runs of edition 3 with pre-vote and toSelf %s',
      async (toSelf) => {
        const counts = await inRuns(
          effort,
          50,
          { edition: 3, preemption: 'pre-vote', toSelf },
          (walk) => {
            expectMajorityServes(walk);
            expectHealed(walk, isSettled);
          },
        );
        effort.expectAtLeast(counts.of('leader.noQuorum'), 20);
      },
    );

    test('runs in which it runs phase 1 again at once, which may never end', async () => {
      const counts = await inRuns(effort, 50, { preemption: 'retry' }, (walk) => {
        walk.rest(300);
        expectLinearizable(walk.snapshot);
      });
      effort.expectAtLeast(counts.of('leader.elect'), 1_000);
      effort.expectAtLeast(counts.of('leader.adopt'), 0);
    });

    test.each([
      { edition: 1 },
      { edition: 3 },
      { edition: 3, preemption: 'pre-vote', toSelf: 'message' },
    ])('runs in which servers exchange logs, with %j', async (settings) => {
      const counts = await inRuns(effort, 50, { ...settings, sync: 'logs' }, (walk) => {
        expectHealed(walk, isSettled);
        expectStable(walk);
      });
      effort.expectAtLeast(counts.of('learner.merge'), 100);
      effort.expectAtLeast(counts.of('leader.lead'), 50);
    });

    test('runs in which servers write to themselves too', async () => {
      const counts = await inRuns(effort, 30, { toSelf: 'message' }, (walk) =>
        expectHealed(walk, isSettled),
      );
      effort.expectAtLeast(counts.of('leader.decide'), 100);
    });
  });

  test('runs in which a server restarts without its disk, and another one crashes', async () => {
    const counts = new RuleCounts();
    const drawn = fc.record({
      peers: fc.integer({ min: 3, max: 5 }),
      seed: fc.nat(),
      network: arbitraryNetwork([1, 3], 0.1),
      lost: fc.nat({ max: 4 }),
      other: fc.nat({ max: 3 }),
      rest: fc.nat({ max: 200 }),
    });
    const runs = fc.property(drawn, ({ lost, other, rest, ...cluster }) => {
      const set = { protocol: 'multi', clerks: 2, edition: 2, ...cluster };
      const walk = new RuleCountingWalk(createRun(scenario([], set)), counts);
      const call = () => {
        for (const { address } of walk.snapshot.world.clerks)
          for (const pick of [1, 2, 3]) walk.act(createUniqueCall(walk.snapshot, address, pick));
      };
      const mustBe = (isSo: (snapshot: Snapshot) => boolean) => {
        if (!walk.until(isSo, WITHIN_MS)) throw new Error(`not ${isSo.name} after ${WITHIN_MS} ms`);
      };
      call();
      mustBe(isSettled);
      const node = 1 + (lost % cluster.peers);
      walk.act({ type: 'crash', node, storage: 'lost' });
      // The server that lost its disk has forgotten its ballots. Wait for a leader, so that it sees
      // a higher ballot before it runs for leader itself.
      mustBe(isLed);
      walk.act({ type: 'restart', node });
      walk.rest(100 + rest);
      const dead = 1 + ((node + (other % (cluster.peers - 1))) % cluster.peers);
      walk.act({ type: 'crash', node: dead });
      // The restarted server is the first to time out on the leader.
      for (let i = 0; i < 3; i++) walk.act({ type: 'fire', node, timer: HEARTBEAT_CHECK });
      call();
      mustBe(isServedByTheRest);
      walk.heal();
      call();
      mustBe(isServedByTheRest);
      expectLinearizable(walk.snapshot);
    });
    await fc.assert(runs, effort.runs(20));
    effort.expectAtLeast(counts.of('leader.leaveLead'), 5);
    effort.expectAtLeast(counts.of('learner.lost'), 100);
  });
}
