import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { scaleCount } from '#testing/lib/scale.testkit';
import {
  arbitraryNetwork,
  arbitraryTurn,
  CheckedWalk,
  COMMON_USER_VERBS,
  getUserAction,
  repeatVerb,
} from '#testing/random/randomRun.testkit';
import { createRun } from '../scenario/run.ts';

const VERBS = [...COMMON_USER_VERBS, ...repeatVerb(6, 'slow'), ...repeatVerb(2, 'speedUp')];

const PLAN = fc.record({
  peers: fc.constantFrom(3, 4, 5),
  seed: fc.nat(),
  network: arbitraryNetwork([1, 60], 0.2),
  turns: fc.array(arbitraryTurn(VERBS, 60), { minLength: 8, maxLength: 16 }),
});

async function checkRuns(protocol, runCount: number): Promise<void> {
  let answerCount = 0;
  await fc.assert(
    fc.property(PLAN, ({ turns, ...cluster }) => {
      const start = scenario([{ slow: ['S2'] }], { protocol, clerks: 2, ...cluster });
      const walk = new CheckedWalk(createRun(start));
      walk.rest(1);
      const servers = walk.snapshot.world.nodes.map(({ address }) => address);
      for (const [index, turn] of turns.entries()) {
        const call = { op: index % 3 ? 'append' : 'get', key: 'a', value: `v${index}`, servers };
        walk.act({ type: 'call', node: 101 + (index % 2), request: { type: 'call', call } });
        walk.rest(turn.rest);
        walk.act(getUserAction(walk.snapshot.world, turn));
      }
      expect(walk.snapshot.violations).toEqual([]);
      answerCount += walk.snapshot.facts.calls.filter(({ returnedAt }) => returnedAt).length;
    }),
    { numRuns: runCount },
  );
  expect(answerCount).toBeGreaterThan(runCount);
}

const TITLE = '%s stays safe with slow servers among its faults';
test.each(['basic'])(`${TITLE}, in one run`, (protocol) => checkRuns(protocol, 1));
test.each(PROTOCOL_NAMES)(TITLE, { tags: ['slow'] }, (protocol) =>
  checkRuns(protocol, scaleCount(60)),
);
