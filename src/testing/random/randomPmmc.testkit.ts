import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createRun, type Snapshot } from '#engine/scenario/run';
import type { PmmcServerState } from '#protocols/pmmc/adapter/types';
import { isWaitingForDecision } from '#protocols/pmmc/replicaRules';
import { formatAddress } from '#simulator/address';
import { scenario } from '../engine/scenario/cluster.testkit.ts';
import {
  createUniqueCall,
  expectLinearizable,
  expectLogAppliedEverywhere,
  getChosenValues,
  getOutstandingCalls,
} from './randomClerks.testkit.ts';
import { MANUAL_COMMAND, PmmcWalk, some } from './randomPmmcWalk.testkit.ts';
import {
  arbitraryNetwork,
  arbitraryTurn,
  COMMON_USER_VERBS,
  type Effort,
  getUserAction,
  type RandomTurn,
  RuleCounts,
  repeatVerb,
} from './randomRun.testkit.ts';

// Random PMMC clusters with every combination of settings, under random faults and reconfigurations. Every step must be
// safe. Then the network heals, retired servers stay off, and the cluster must finish its work.

const WITHIN_MS = 20_000;

const VERBS = [
  ...repeatVerb(10, 'call' as const),
  ...repeatVerb(3, 'propose' as const),
  ...repeatVerb(2, 'reconfigure' as const),
  ...repeatVerb(2, 'replaceMembers' as const),
  'loseDisk',
  'heal',
  ...COMMON_USER_VERBS,
] as const;
type Verb = (typeof VERBS)[number];

/**
 * The user actions that are skipped when leases are on. A lease assumes that clocks are reliable,
 * and that no replica uses a request number twice.
 */
const BREAK_LEASES: readonly Verb[] = ['pause', 'fire', 'loseDisk'];

const subset = fc.nat({ max: 127 });

const plan = fc.record({
  peers: fc.constantFrom(1, 2, 3, 3, 4, 4, 5, 5, 6, 7),
  clerks: fc.integer({ min: 1, max: 3 }),
  seed: fc.nat(),
  network: arbitraryNetwork([50, 80], 0.3),
  window: fc.constantFrom(1, 1, 2, 3, 5),
  preemption: fc.constantFrom('wait', 'backoff'),
  monitor: fc.constantFrom('preempted', 'promised'),
  toSelf: fc.constantFrom('call', 'message'),
  improvements: fc.subarray(['one-value', 'clearing', 'lease']),
  /** Which servers play each role, or null if every server plays every role. */
  roles: fc.option(fc.record({ replicas: subset, leaders: subset, acceptors: subset }), {
    freq: 3,
  }),
  turns: fc.array(arbitraryTurn(VERBS, 40), { minLength: 12, maxLength: 40 }),
});

function play(walk: PmmcWalk, turn: RandomTurn<Verb>): void {
  const { verb, pick, other } = turn;
  if (verb === 'call') walk.act(createUniqueCall(walk.snapshot, pick, other));
  else if (verb === 'propose') walk.proposeByHand(pick);
  else if (verb === 'reconfigure') walk.reconfigure(pick, other);
  else if (verb === 'replaceMembers') walk.replaceMembers(pick, other);
  else if (verb === 'loseDisk') walk.loseDisk(pick);
  else {
    const action = getUserAction(walk.snapshot.world, { ...turn, verb });
    if (!(action?.type === 'restart' && walk.retired.has(action.node))) walk.act(action);
  }
}

async function inRuns(
  runs: ReturnType<Effort['runs']>,
  settings: object,
  verbs: readonly Verb[],
  checkWalk: (walk: PmmcWalk) => void,
): Promise<RuleCounts> {
  const counts = new RuleCounts();
  const property = fc.property(plan, ({ turns, roles: picks, ...drawn }) => {
    const servers = Array.from({ length: drawn.peers }, (_, i) => i + 1);
    const roles = Object.entries(picks ?? {}).map(([role, pick]) => [
      role,
      some(servers, pick).map(formatAddress),
    ]);
    const cluster = { protocol: 'pmmc', ...drawn, roles: Object.fromEntries(roles), ...settings };
    const walk = new PmmcWalk(createRun(scenario([], cluster)), counts);
    const hasLease = cluster.improvements.includes('lease');
    for (const turn of turns) {
      walk.rest(turn.rest);
      if (verbs.includes(turn.verb) && !(hasLease && BREAK_LEASES.includes(turn.verb)))
        play(walk, turn);
    }
    expectLinearizable(walk.snapshot);
    checkWalk(walk);
    expectLinearizable(walk.snapshot);
  });
  await fc.assert(property, runs);
  return counts;
}

const serversUp = ({ world }: Snapshot) =>
  world.nodes.flatMap(({ state }) => (state ? [state as PmmcServerState] : []));

const replicasUp = (snapshot: Snapshot) =>
  serversUp(snapshot).flatMap(({ replica }) => replica?.context ?? []);

/**
 * Describes the work that the cluster has yet to finish, such as "S2 is behind". The list is empty
 * once everything is done.
 */
function unfinished(snapshot: Snapshot): string[] {
  const furthest = Math.max(...replicasUp(snapshot).map(({ slotOut }) => slotOut));
  const atServers = serversUp(snapshot).flatMap(({ self, replica, scouts, commanders }) =>
    [
      replica && replica.context.slotOut < furthest && 'is behind',
      replica && isWaitingForDecision(replica.context) && 'waits for a slot',
      scouts.length > 0 && 'has a scout',
      commanders.length > 0 && 'has a commander',
    ].flatMap((what) => (what ? [`${formatAddress(self)} ${what}`] : [])),
  );
  return getOutstandingCalls(snapshot).length > 0 ? ['a client waits', ...atServers] : atServers;
}

function expectDone(walk: PmmcWalk, todo: (snapshot: Snapshot) => readonly unknown[]): void {
  walk.until((snapshot) => todo(snapshot).length === 0, WITHIN_MS);
  expect(todo(walk.snapshot)).toEqual([]);
}

function callOnceMore(walk: PmmcWalk): void {
  for (const { address } of walk.snapshot.world.clerks)
    walk.act(createUniqueCall(walk.snapshot, address, address));
}

/**
 * Heals the cluster, and expects it to catch up without a new command and then to serve new ones.
 */
function expectRecovery(walk: PmmcWalk): void {
  walk.heal(walk.retired);
  expectDone(walk, unfinished);
  callOnceMore(walk);
  expectDone(walk, unfinished);
  const { snapshot, byHand, retired } = walk;
  const log = getChosenValues(snapshot).slice(0, (replicasUp(snapshot)[0]?.slotOut ?? 1) - 1);
  const replicas = snapshot.world.nodes.filter(
    ({ state }) => (state as PmmcServerState | null)?.replica,
  );
  // A read under a lease is not in the log; the linearizability check covers it.
  const hasLease = serversUp(snapshot).some(({ tenant }) => tenant);
  const calls = snapshot.facts.calls.filter(({ op }) => !hasLease || op !== 'get');
  expectLogAppliedEverywhere({ ...snapshot, facts: { ...snapshot.facts, calls } }, log, replicas);
  const applied = log.filter((value) => value === MANUAL_COMMAND).length;
  expect(applied).toBeLessThanOrEqual(byHand.length);
  // A replica that lost its disk can mistake a command that it proposed before the loss for a new
  // one of its own.
  if (!byHand.includes(null))
    expect(applied).toBeGreaterThanOrEqual(
      byHand.filter((one) => !retired.has(one as number)).length,
    );
}

export function testPmmc(effort: Effort): void {
  test('edition 3 is safe, and finishes its work once healed', async () => {
    let retired = 0;
    const counts = await inRuns(effort.runs(400), { edition: 3 }, VERBS, (walk) => {
      expectRecovery(walk);
      retired += walk.retired.size;
    });
    effort.expectAtLeast(retired, 100);
    for (const rule of [
      'leader.preempted',
      'leader.respect',
      'replica.putBack',
      'replica.reconfigure',
      'replica.teach',
      'acceptor.clearLog',
      'commander.stop',
      'scout.stop',
      'lease.move',
    ])
      effort.expectAtLeast(counts.of(rule), 100);
  });

  test('edition 3 reads under a lease, also after reconfigurations', async () => {
    const settings = { edition: 3, window: 1, improvements: ['lease'] };
    const counts = await inRuns(effort.runs(100), settings, VERBS, expectRecovery);
    effort.expectAtLeast(counts.of('replica.readLocally'), 30);
  });

  test('edition 3 is safe when preempted leaders retry at once, which may never end', async () => {
    const counts = await inRuns(
      effort.runs(50),
      { edition: 3, preemption: 'retry' },
      VERBS,
      (walk) => walk.rest(300),
    );
    effort.expectAtLeast(counts.of('leader.preempted'), 100);
  });

  test('edition 2 is safe, and serves its clients once every server is back', async () => {
    const verbs = VERBS.filter((verb) => verb !== 'replaceMembers' && verb !== 'loseDisk');
    await inRuns(effort.runs(100), { edition: 2 }, verbs, (walk) => {
      walk.heal();
      callOnceMore(walk);
      expectDone(walk, getOutstandingCalls);
    });
  });
}
