import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ClusterEvent, ClusterMessage } from '#protocols/api/world';
import { isSameBallot } from '#protocols/shared/ballot';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { scaleCount, scaleMinimum } from '#testing/lib/scale.testkit';
import {
  arbitraryNetwork,
  arbitraryTurn,
  CheckedWalk,
  COMMON_USER_VERBS,
  getUserAction,
  type StepResult,
} from '#testing/random/randomRun.testkit';
import { getSlotFacts, type HistoryVariables } from '../safety/recordFacts.ts';
import {
  createLateDecisionScript,
  DEFAULT_LATE_DECISION_ROLES,
  type LateDecisionRoles,
  NINE_SERVER_CLUSTER,
} from './lateDecision.testkit.ts';
import { createRun, type Snapshot } from './run.ts';
import { runToVerdict } from './verdict.ts';

// A leader can learn that the decided value differs from the one its own ballot proposes. Servers
// that voted in that ballot must not mistake their vote for the decision.

test.each([
  ['by the right rules nobody is misled', [], 'pass'],
  [
    'a leader that announces all that it has applied misleads a voter',
    ['never-steps-down'],
    'fail',
  ],
])('%s', (_name, broken, verdict) => {
  const { before, after } = createLateDecisionScript(DEFAULT_LATE_DECISION_ROLES);
  const knows = { slot: { peer: 'S2', slot: 1, is: 'chosen', value: 'V' } };
  const script = [...before, { expect: knows }, ...after, { expect: { safe: true } }];
  const found = runToVerdict(scenario(script, { ...NINE_SERVER_CLUSTER, broken }));
  const failed = verdict === 'fail' && { step: script.length - 1 };
  expect(found).toMatchObject({ verdict, ...failed });
});

/** A leader's announcements under a ballot must match what it proposed in that ballot. */
function expectTrue(message: ClusterMessage, facts: HistoryVariables): boolean {
  if ('protocol' in message) return false;
  if (message.kind !== 'p2a' && message.kind !== 'heartbeat') return false;
  const { ballot, decidedUpTo } = message;
  let isAsked = false;
  for (let slot = 1; slot <= decidedUpTo; slot++) {
    const { asked, chosen } = getSlotFacts(facts, slot);
    const own = asked.find((vote) => isSameBallot(vote.ballot, ballot));
    if (!own) continue;
    isAsked = true;
    if (!chosen.some(({ value }) => value === own.value))
      expect({ ballot, decidedUpTo, slot, asked: own.value, chosen }).toBeNull();
  }
  return isAsked;
}

class Announcements extends CheckedWalk {
  static count = 0;

  protected override check(
    _before: Snapshot,
    _event: ClusterEvent,
    { state, record }: StepResult,
  ): void {
    for (const { wire: envelope } of record.posted)
      if (expectTrue(envelope.message, state.facts)) Announcements.count++;
  }
}

const cast = fc
  .shuffledSubarray([1, 2, 3, 4, 5, 6, 7, 8, 9], { minLength: 9 })
  .map((servers): LateDecisionRoles => {
    const [late, preempted, winner] = servers.slice(0, 3).sort() as [number, number, number];
    const [taught, misled, ...majority] = servers.slice(3) as [number, number, ...number[]];
    return { late, preempted, winner, majority, taught, misled };
  });

test('random runs of nine servers with a late decision and some dropped messages', {
  tags: ['slow'],
}, async () => {
  const plan = fc.record({
    cast,
    lost: fc.array(fc.nat({ max: 60 }), { maxLength: 2 }),
    seed: fc.nat(),
    network: arbitraryNetwork([1, 200], 0.2),
    turns: fc.array(arbitraryTurn(COMMON_USER_VERBS, 12), { maxLength: 12 }),
  });
  await fc.assert(
    fc.property(plan, ({ cast, lost, seed, network, turns }) => {
      const { before, after } = createLateDecisionScript(cast);
      const script = [...before, ...after].filter((_, i) => !lost.includes(i));
      const cluster = { ...NINE_SERVER_CLUSTER, delivery: 'auto', seed, network };
      const walk = new Announcements(createRun(scenario(script, cluster), { lenient: true }));
      walk.rest(script.length);
      for (const turn of turns) {
        walk.act(getUserAction(walk.snapshot.world, turn));
        walk.rest(turn.rest);
      }
    }),
    { numRuns: scaleCount(40) },
  );
  expect(Announcements.count).toBeGreaterThan(scaleMinimum(100));
});
