import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { testCases } from '#testing/lib/cases.testkit';
import { checkFiles } from './checkFiles.ts';
import {
  BALLOT_NAMES,
  LEADER_FORMS,
  playLab,
  SAFE_VARIANTS,
  STYLES,
} from './labVariants.testkit.ts';
import { getAdvice } from './verdict/advice.ts';
import { getFinding } from './verdict/finding.ts';
import { getViolationKind } from './verdict/violationKinds.ts';

function check(variants, seed) {
  const { files, ...truth } = playLab(variants, seed);
  const { log } = checkFiles(files, {}, (_, match) => match());
  expect(log.runs).toHaveLength(1);
  return { ...log.verdict.runs[0], checkedRun: log.runs[0], ...truth };
}

testCases('no combination of safe variants is accused', 600, async (numRuns) => {
  let passed = 0;
  await fc.assert(
    fc.property(
      fc.subarray(SAFE_VARIANTS),
      fc.subarray([...STYLES, ...BALLOT_NAMES]),
      fc.nat(),
      (safe, styles, seed) => {
        const run = check([...safe, ...styles], seed);
        expect([run.hasTwoValues, run.violations]).toEqual([false, []]);
        if (!styles.includes('unlogged-self-calls')) expect(run.possibleViolations).toEqual([]);
        if (run.verdict === 'ok') passed++;
      },
    ),
    { numRuns },
  );
  expect(passed).toBeGreaterThan(numRuns / 2);
});

const arbitraryLeader = (...styles) =>
  fc
    .tuple(
      fc.subarray([
        ...LEADER_FORMS,
        'promise-on-equal',
        'rounds-from-0',
        'logs-requests',
        ...styles,
      ]),
      fc.subarray(BALLOT_NAMES, { maxLength: 1 }),
    )
    .map((lists) => ['multi-paxos', ...lists.flat()]);

testCases('a correct leader that decides a value is ok, in any form', 600, async (numRuns) => {
  const styles = ['peer-field-first', 'lower-peer-wins', 'file-per-peer'];
  await fc.assert(
    fc.property(arbitraryLeader(...styles), fc.nat(), (variants, seed) => {
      const { verdict, notes, checkedRun, hasTwoValues, wrongLines } = check(variants, seed);
      expect([hasTwoValues, wrongLines]).toEqual([false, []]);
      fc.pre(checkedRun.trace.steps.some(({ act }) => act === 'decide'));
      expect(verdict).toBe('ok');
      // Another order of ballots is tried only after a finding, so it may leave a note.
      const hasOtherOrder = ['peer-field-first', 'lower-peer-wins', 'address-ballots'];
      if (hasOtherOrder.some((it) => variants.includes(it))) return;
      expect(notes.filter((note) => /safe in this run/.test(note))).toEqual([]);
    }),
    { numRuns },
  );
});

for (const bug of ['hide-vote', 'lowest-vote-wins', 'stale-promise'])
  testCases(`${bug} gets a violation, or a note that cites its line`, 100, async (numRuns) => {
    await fc.assert(
      fc.property(arbitraryLeader(), fc.nat(), (forms, seed) => {
        const variants = [bug, ...forms];
        fc.pre(playLab(variants, seed).wrongLines.length > 0);
        const { verdict, notes, wrongLines } = check(variants, seed);
        if (verdict === 'violation') return;
        const cited = notes.join().match(/(?<=\(lines? (\d+, )*)\d+/g) ?? [];
        expect(cited.map(Number)).toContain(wrongLines[0]);
      }),
      { numRuns, maxSkipsPerRun: 1000 },
    );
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

testCases('a safe exception is never said to violate safety', 200, async (numRuns) => {
  await fc.assert(
    fc.property(arbitraryCase(SAFE_EXCEPTIONS), fc.nat(), (variants, seed) => {
      const { hasTwoValues, violations, possibleViolations } = check(variants, seed);
      expect(hasTwoValues).toBe(false);
      expect(getViolationKind(...violations, ...possibleViolations)).toBe('rule');
    }),
    { numRuns },
  );
});

test.each([
  [['multi-paxos'], 359],
  [['peer-field-first'], 287],
])('a safe exception is not turned into a bug by another order of ballots: %j', (styles, seed) => {
  expect(check(['answer-every-prepare', ...styles], seed).violations).toMatchObject([
    { property: 'SD-promise-monotone' },
  ]);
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

testCases('a run in which two values are chosen is never ok', 300, async (numRuns) => {
  await fc.assert(
    fc.property(arbitraryCase(BUGS), fc.nat(), (variants, seed) => {
      // Without a peer's votes for its own proposals, a log may show no trace of the second value.
      const logged = variants.filter((it) => it !== 'unlogged-self-calls');
      fc.pre(playLab(logged, seed).hasTwoValues);
      expect(getViolationKind(...check(logged, seed).violations)).toBe('outcome');
    }),
    { numRuns },
  );
});
