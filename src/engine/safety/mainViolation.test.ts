import { expect, test } from 'vitest';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { playUntil, scenario } from '#testing/engine/scenario/cluster.testkit';
import { testCases } from '#testing/lib/cases.testkit';
import { createRun } from '../scenario/run.ts';
import { getMainViolation } from './mainViolation.ts';

test('an outcome takes over from an earlier broken rule, and a later rule does not take it back', () => {
  const { violations } = getBundledScenarios('course').play('01-why-consensus.json');
  const kinds = [3, 4, 5].map(
    (at) => getMainViolation(violations.filter(({ step }) => step <= at))?.kind,
  );
  expect(kinds).toEqual(['rule', 'outcome', 'outcome']);
  expect(violations.filter(({ step }) => step === 5)[0]?.kind).toBe('rule');
});

testCases(
  'a service with a phase 2 quorum of two among four servers never violates safety',
  6,
  (seeds) => {
    const calls = ['a', 'b', 'c', 'd'].flatMap((value) =>
      ['C1', 'C2', 'C3'].map((clerk) => ({
        call: { clerk, op: 'append', key: 'k', value },
      })),
    );
    const network = { delay: [1, 60], loss: 0.2, duplicate: 0.1 };
    const cluster = { peers: 4, clerks: 3, network, broken: ['small-vote-quorum'] };
    for (let seed = 1; seed <= seeds; seed++) {
      const run = createRun(scenario(calls, { ...cluster, seed }));
      const { violations, facts } = playUntil(run, run.initial, 5000);
      expect(facts.calls.length).toBeGreaterThan(3);
      expect(getMainViolation(violations)?.kind, `seed ${seed}`).toBe('rule');
    }
  },
);
