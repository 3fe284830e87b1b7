import fc from 'fast-check';
import { expect, test } from 'vitest';
import { testCases } from '../lib/cases.testkit';
import { checkFiles } from './checkFiles';
import { playLab, SAFE_VARIANTS, STYLES } from './labVariants.testkit';
import { getAdvice } from './verdict/advice';
import { getFinding } from './verdict/finding';
import { getViolationKind } from './verdict/violationKinds';

function check(variants, seed) {
  const { files, hasTwoValues } = playLab(variants, seed);
  const { log } = checkFiles(files, {}, (_, match) => match());
  expect(log.runs).toHaveLength(1);
  return { ...log.verdict.runs[0], checkedRun: log.runs[0], hasTwoValues };
}

testCases('no combination of safe variants is accused', 600, (numRuns) => {
  let passed = 0;
  fc.assert(
    fc.property(fc.subarray(SAFE_VARIANTS), fc.subarray(STYLES), fc.nat(), (safe, styles, seed) => {
      const run = check([...safe, ...styles], seed);
      expect([run.hasTwoValues, run.violations]).toEqual([false, []]);
      if (!styles.includes('unlogged-self-calls')) expect(run.possibleViolations).toEqual([]);
      if (run.verdict === 'ok') passed++;
    }),
    { numRuns },
  );
  expect(passed).toBeGreaterThan(numRuns / 2);
});

/** Each has a seed whose run breaks the rule. */
const SAFE_EXCEPTIONS = [
  [['shared-numbers', 'logs-requests'], 0, 'SD-number-unique'],
  [['answer-every-prepare'], 1, 'SD-promise-monotone'],
  [['ignore-dead-votes', 'wait-for-more-promises'], 22, 'SD-P2c'],
];

test.each(SAFE_EXCEPTIONS)(
  '%j breaks a rule that names its exception',
  (variants, seed, property) => {
    const { checkedRun } = check(variants, seed);
    expect(getAdvice(checkedRun, getFinding(checkedRun.checkResult))).toMatchObject({
      property,
      exception: expect.stringContaining('is safe if'),
    });
  },
);

const arbitraryCase = (rows) =>
  fc
    .tuple(fc.constantFrom(...rows), fc.subarray(STYLES))
    .map(([[variants], styles]) => [...variants, ...styles]);

testCases('a safe exception is never said to violate safety', 200, (numRuns) => {
  fc.assert(
    fc.property(arbitraryCase(SAFE_EXCEPTIONS), fc.nat(), (variants, seed) => {
      const { hasTwoValues, violations, possibleViolations } = check(variants, seed);
      expect(hasTwoValues).toBe(false);
      expect(getViolationKind(...violations, ...possibleViolations)).toBe('rule');
    }),
    { numRuns },
  );
});

/** Each has the first seed that exposes it, since some show in one run of hundreds. */
const BUGS = [
  [['keep-own-value'], 0, 'SD-P2c'],
  [['lowest-vote-wins'], 91, 'SD-P2c'],
  [['last-reply-wins'], 376, 'SD-P2c'],
  [['keep-first-adopted-value'], 392, 'SD-P2c'],
  [['small-quorum'], 7, 'SD-quorum-distinct'],
  [['count-duplicates'], 78, 'SD-quorum-distinct'],
  [['count-rejections'], 127, 'SD-P2c'],
  [['stale-promise'], 1, 'SD-quorum-distinct'],
  [['round-0-skips-phase-1'], 0, 'SD-quorum-distinct'],
  [['no-accept-guard'], 0, 'SD-accept-guard'],
  [['no-prepare-guard'], 1, 'SD-promise-monotone'],
  [['accept-keeps-promise'], 17, 'SD-promise-monotone'],
  [['vote-ballot-not-stored'], 0, 'SD-no-invention'],
  [['promise-as-vote-ballot'], 7, 'SD-no-invention'],
  [['amnesia'], 1, 'SD-promise-monotone'],
  [['shared-numbers', 'promise-on-equal'], 14, 'SD-one-value-per-n'],
  [['small-vote-quorum'], 1, 'SD-learned-chosen'],
];

test.each(BUGS)(
  '%j is found with seed %i as %s, in any order of ballots',
  (bug, seed, property) => {
    for (const styles of [[], ['peer-field-first', 'lower-peer-wins', 'clock-ballots']])
      expect(check([...bug, ...styles], seed).violations[0]?.property).toBe(property);
  },
);

testCases('a run in which two values are chosen is never ok', 300, (numRuns) => {
  fc.assert(
    fc.property(arbitraryCase(BUGS), fc.nat(), (variants, seed) => {
      // Without a peer's votes for its own proposals, a log may show no trace of the second value.
      const logged = variants.filter((it) => it !== 'unlogged-self-calls');
      fc.pre(playLab(logged, seed).hasTwoValues);
      expect(getViolationKind(...check(logged, seed).violations)).toBe('outcome');
    }),
    { numRuns },
  );
});
