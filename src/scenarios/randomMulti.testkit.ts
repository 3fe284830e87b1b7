import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { getAt, lastKey } from '../base/intMap';
import { factsOf } from '../check/facts';
import type { ClusterWorld, LeaderServer } from '../cluster/world';
import { isLeading } from '../protocol/multi';
import { majorityOf } from '../protocol/quorum';
import { type Act, scenario } from './cluster.testkit';
import {
  at,
  CountedWalk,
  Counts,
  type Effort,
  fire,
  HANDS,
  handAct,
  networkOf,
  type Turn,
  times,
  type Walk,
} from './random.testkit';
import {
  callFor,
  expectLinearizable,
  expectTheLog,
  logOf,
  outstanding,
  planOf,
} from './randomClerks.testkit';
import { createRun, type Moment } from './run';

// Random clusters of Multi-Paxos with clerks, in random weather under random hands, many of which aim at the leader; then
// all is healed: every call must return, one server must lead, and all logs must be executed, equal, and cleared.

const WITHIN_MS = 20_000;
const STABLE_MS = 200;
const HEARTBEAT_CHECK = 'heartbeatCheck';

const VERBS = [
  ...times(10, 'call' as const),
  ...HANDS,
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

const plan = planOf(VERBS, 40);
type Plan = typeof plan extends fc.Arbitrary<infer P> ? P : never;

const serversIn = ({ world }: Moment): readonly LeaderServer[] =>
  world.nodes.flatMap(({ state }) => (state ? [state as LeaderServer] : []));

const leadersIn = (moment: Moment): number[] =>
  serversIn(moment)
    .filter(isLeading)
    .map(({ self }) => self);

/** A majority always stays alive. */
function mayCrash({ world: { nodes } }: Moment): boolean {
  const up = nodes.filter(({ status }) => status !== 'crashed').length;
  return up > majorityOf(nodes.length);
}

/** What the hand does at this moment: nothing when there is nothing it could be done to. */
function play(walk: Walk, turn: Turn<Verb>): void {
  const leader = at(leadersIn(walk.moment), turn.pick);
  if (turn.verb !== 'leaveGap') walk.act(actFor(walk.moment, turn, leader));
  else if (leader) leaveGap(walk, leader);
}

function actFor(moment: Moment, turn: Turn<Verb>, leader: number | undefined): Act | null {
  const { verb, pick, other } = turn;
  const { world } = moment;
  switch (verb) {
    case 'call':
      return callFor(moment, pick, other);
    case 'check':
      return fire(world, (name) => name === HEARTBEAT_CHECK, pick);
    case 'crash':
      return mayCrash(moment) ? handAct(world, { ...turn, verb }) : null;
    case 'crashLeader':
      return mayCrash(moment) && leader ? { type: 'crash', node: leader } : null;
    case 'cutOffLeader':
      return leader ? cutOff(world, leader, other) : null;
    case 'leaveGap':
      return null;
    default:
      return handAct(world, { ...turn, verb });
  }
}

/** Now and then with one follower at its side. */
function cutOff({ nodes }: ClusterWorld, leader: number, other: number): Act {
  const followers = nodes.map(({ address }) => address).filter((address) => address !== leader);
  const beside = other % 2 === 0 ? followers.slice(0, 1) : [];
  const rest = followers.filter((address) => !beside.includes(address));
  return { type: 'partition', groups: [[leader, ...beside], rest] };
}

/** All clerks ask the leader at once, it asks for votes in one slot after the other, and then is gone: the first P2As with it. */
function leaveGap(walk: Walk, leader: number): void {
  if (walk.moment.world.nodes[leader - 1]?.status !== 'up') return;
  for (const { address } of walk.moment.world.clerks)
    walk.act(callFor(walk.moment, address, address));
  for (const { id, to, message } of walk.moment.world.wires)
    if (to === leader && message.kind === 'request') walk.act({ type: 'deliver', wire: id });
  const asked = walk.moment.world.wires.flatMap(({ id, message }) =>
    message.kind === 'p2a' ? [{ id, slot: message.slot }] : [],
  );
  const first = Math.min(...asked.map(({ slot }) => slot));
  for (const { id, slot } of asked) if (slot === first) walk.act({ type: 'drop', wire: id });
  walk.act(cutOff(walk.moment.world, leader, 1));
}

/** The last slot in which anything is chosen; 0 for none. */
function lastChosen({ facts }: Moment): number {
  let slot = lastKey(facts.instances);
  while (slot > 0 && factsOf(facts, slot).chosen.length === 0) slot--;
  return Math.max(slot, 0);
}

/** All calls have returned, and all that is chosen is executed everywhere. */
function isServed(moment: Moment): boolean {
  if (outstanding(moment).length > 0) return false;
  const last = lastChosen(moment);
  return serversIn(moment).every(({ learner }) => learner.context.executed === last);
}

/** Beside that one server leads, all others follow, and all that is executed is cleared everywhere. */
function isSettled(moment: Moment): boolean {
  if (!isServed(moment)) return false;
  const servers = serversIn(moment);
  const followers = servers.filter(({ leader }) => leader.value === 'following');
  return (
    leadersIn(moment).length === 1 &&
    followers.length === servers.length - 1 &&
    servers.every(({ learner: { context } }) => context.cleared === context.executed)
  );
}

/** Random runs of clusters set up so, each under random hands; then `judge` has the word. */
function inRuns(
  effort: Effort,
  numRuns: number,
  setUp: object,
  judge: (walk: Walk) => void,
): Counts {
  const counts = new Counts();
  fc.assert(
    fc.property(plan, ({ turns, ...drawn }: Plan) => {
      const cluster = { protocol: 'multi', ...drawn, ...setUp };
      const walk = new CountedWalk(createRun(scenario([], cluster)), counts);
      for (const turn of turns) {
        walk.rest(turn.rest);
        play(walk, turn);
      }
      expectLinearizable(walk.moment);
      judge(walk);
    }),
    effort.runs(numRuns),
  );
  return counts;
}

/** All is healed, every clerk calls once more, and then this must come about. */
function expectHealed(walk: Walk, isSo: (moment: Moment) => boolean): void {
  walk.heal();
  for (const { address } of walk.moment.world.clerks)
    walk.act(callFor(walk.moment, address, address));
  if (!walk.until(isSo, WITHIN_MS)) {
    expect(outstanding(walk.moment)).toEqual([]);
    throw new Error(`not ${isSo.name} after ${WITHIN_MS} ms`);
  }
  expectLinearizable(walk.moment);
  expectTheLog(walk.moment, logOf(walk.moment));
}

/** A bare majority is connected. The old leader reaches one member of it, and the other servers reach nobody. */
function expectMajorityServes(walk: Walk): void {
  walk.heal();
  expect(walk.until(isLed, WITHIN_MS)).toBe(true);
  const [leader] = leadersIn(walk.moment) as [number];
  const servers = walk.moment.world.nodes.map(({ address }) => address);
  if (servers.length < 3) return;
  const majority = servers.filter((one) => one !== leader).slice(0, majorityOf(servers.length));
  for (const from of servers)
    for (const to of servers) {
      const isInside = majority.includes(from) && majority.includes(to);
      const isBridge = [from, to].every((one) => one === leader || one === majority[0]);
      if (from !== to && !isInside && !isBridge) walk.act({ type: 'cut', link: { from, to } });
    }
  for (const { address } of walk.moment.world.clerks)
    walk.act(callFor(walk.moment, address, address));
  walk.until((moment) => outstanding(moment).length === 0, WITHIN_MS);
  expect(outstanding(walk.moment)).toEqual([]);
}

/** The leader of a healed cluster is not challenged any more. */
function expectStable(walk: Walk): void {
  const leaders = leadersIn(walk.moment);
  const later = walk.moment.world.now + STABLE_MS * 1000;
  walk.until(({ world }) => world.now > later, WITHIN_MS);
  expect(leadersIn(walk.moment)).toEqual(leaders);
}

const isLed = (moment: Moment) => leadersIn(moment).length === 1;

/** Somebody still has the next slot that this server waits for. */
function canBeHelped(moment: Moment, { self, learner }: LeaderServer): boolean {
  const next = learner.context.executed + 1;
  return serversIn(moment).some(
    (other) => other.self !== self && getAt(other.learner.context.decided, next) !== undefined,
  );
}

/** The clerks are answered, and whoever is behind waits for what nobody has any more. */
function isServedByTheRest(moment: Moment): boolean {
  const last = lastChosen(moment);
  return (
    outstanding(moment).length === 0 &&
    serversIn(moment).every(
      (server) => server.learner.context.executed === last || !canBeHelped(moment, server),
    )
  );
}

export function testMultiPaxos(effort: Effort): void {
  test('random runs: linearizable, safe at every step, pure, and live once healed', () => {
    const counts = inRuns(effort, 200, {}, (walk) => {
      expectHealed(walk, isSettled);
      expectStable(walk);
    });
    effort.expectAtLeast(counts.steps, 80_000);
    // Take-overs, with a vote to adopt, and with a gap to fill; leaders preempted; servers that were behind.
    effort.expectAtLeast(counts.of('leader.lead'), 250);
    effort.expectAtLeast(counts.of('leader.adopt'), 80);
    effort.expectAtLeast(counts.of('leader.fillGap'), 0);
    effort.expectAtLeast(counts.of('leader.stepDown'), 150);
    effort.expectAtLeast(counts.of('acceptor.refuseP2A'), 150);
    effort.expectAtLeast(counts.of('leader.teach'), 100);
    effort.expectAtLeast(counts.of('log.clear'), 1_000);
  });

  describe('set up in another way it is as safe:', () => {
    test('runs in which a preempted leader backs off; live, though they may go on preempting each other', () => {
      const counts = inRuns(effort, 50, { preemption: 'backoff' }, (walk) =>
        expectHealed(walk, isServed),
      );
      effort.expectAtLeast(counts.of('leader.stepDown'), 100);
    });

    test('runs in which whoever misses the leader asks the others first', () => {
      const counts = inRuns(effort, 50, { preemption: 'pre-vote' }, (walk) => {
        expectHealed(walk, isSettled);
        expectStable(walk);
      });
      effort.expectAtLeast(counts.of('leader.askFirst'), 100);
      effort.expectAtLeast(counts.of('leader.lead'), 50);
    });

    test.each(['call', 'message'])('runs of edition 3 with pre-vote and toSelf %s', (toSelf) => {
      const counts = inRuns(effort, 50, { edition: 3, preemption: 'pre-vote', toSelf }, (walk) => {
        expectMajorityServes(walk);
        expectHealed(walk, isSettled);
      });
      effort.expectAtLeast(counts.of('leader.noQuorum'), 20);
    });

    test('runs in which it runs phase 1 again at once, which may never end', () => {
      const counts = inRuns(effort, 50, { preemption: 'retry' }, (walk) => {
        walk.rest(300);
        expectLinearizable(walk.moment);
      });
      effort.expectAtLeast(counts.of('leader.elect'), 1_000);
      effort.expectAtLeast(counts.of('leader.adopt'), 0);
    });

    test('runs in which servers write to themselves too', () => {
      const counts = inRuns(effort, 30, { toSelf: 'message' }, (walk) =>
        expectHealed(walk, isSettled),
      );
      effort.expectAtLeast(counts.of('leader.decide'), 100);
    });
  });

  test('runs in which a server comes back without its disk, and another one dies', () => {
    const counts = new Counts();
    const drawn = fc.record({
      peers: fc.integer({ min: 3, max: 5 }),
      seed: fc.nat(),
      network: networkOf([1, 3], 0.1),
      lost: fc.nat({ max: 4 }),
      other: fc.nat({ max: 3 }),
      rest: fc.nat({ max: 200 }),
    });
    const runs = fc.property(drawn, ({ lost, other, rest, ...cluster }) => {
      const set = { protocol: 'multi', clerks: 2, edition: 2, ...cluster };
      const walk = new CountedWalk(createRun(scenario([], set)), counts);
      const call = () => {
        for (const { address } of walk.moment.world.clerks)
          for (const pick of [1, 2, 3]) walk.act(callFor(walk.moment, address, pick));
      };
      const mustBe = (isSo: (moment: Moment) => boolean) => {
        if (!walk.until(isSo, WITHIN_MS)) throw new Error(`not ${isSo.name} after ${WITHIN_MS} ms`);
      };
      call();
      mustBe(isSettled);
      const node = 1 + (lost % cluster.peers);
      walk.act({ type: 'crash', node, storage: 'lost' });
      // It has forgotten its ballots, and hears of a higher one before it runs.
      mustBe(isLed);
      walk.act({ type: 'restart', node });
      walk.rest(100 + rest);
      const dead = 1 + ((node + (other % (cluster.peers - 1))) % cluster.peers);
      walk.act({ type: 'crash', node: dead });
      // It is the first to miss the leader.
      for (let i = 0; i < 3; i++) walk.act({ type: 'fire', node, timer: HEARTBEAT_CHECK });
      call();
      mustBe(isServedByTheRest);
      walk.heal();
      call();
      mustBe(isServedByTheRest);
      expectLinearizable(walk.moment);
    });
    fc.assert(runs, effort.runs(20));
    effort.expectAtLeast(counts.of('leader.leaveLead'), 5);
    effort.expectAtLeast(counts.of('learner.lost'), 100);
  });
}
