import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Scenario } from '#engine/scenario/format/index';
import { createRun, type Snapshot } from '#engine/scenario/run';
import { encodeReconfiguration } from '#protocols/shared/reconfiguration';
import { translateVocabulary } from '#protocols/shared/translateVocabulary';
import { LESSON_IDS, loadBundled } from '../engine/scenario/catalogue.testkit.ts';
import {
  atCurrentTime,
  done,
  propose,
  scenario,
  start,
  type UntimedClusterEvent,
} from '../engine/scenario/cluster.testkit.ts';
import { arbitraryClerkPlan, createUniqueCall } from '../random/randomClerks.testkit.ts';
import {
  COMMON_USER_VERBS,
  fireTimerAction,
  getUserAction,
  pickItem,
  type RandomTurn,
  repeatVerb,
} from '../random/randomRun.testkit.ts';
import {
  LATE_DUPLICATE_SCENARIO,
  MISSED_SLOT_SCENARIO,
  RARE_SCENARIOS,
} from './rareScenarios.testkit.ts';
import {
  collectRuleSentences,
  type RuleSentence,
  SentenceChecker,
} from './sentenceChecker.testkit.ts';

// Checks every rule description against the actual state: in random runs with user actions, in the
// bundled lessons and in rare cases.

const ACTIONS = [
  ...repeatVerb(6, 'call' as const),
  ...repeatVerb(4, 'ask' as const),
  ...repeatVerb(2, 'check' as const),
  'done',
  'loseDisk',
  ...COMMON_USER_VERBS,
] as const;
type Verb = (typeof ACTIONS)[number] | 'reconfigure';

/** The PMMC claims assume durable disks, as the paper does. */
const PMMC_ACTIONS = ACTIONS.map((verb) => (verb === 'loseDisk' ? 'reconfigure' : verb));

const CLUSTERS = [
  { protocol: 'basic', clerks: 0 },
  { protocol: 'basic' },
  { protocol: 'multi' },
  { protocol: 'multi', preemption: 'retry' },
  { protocol: 'multi', preemption: 'backoff' },
  { protocol: 'multi', toSelf: 'message' },
  { protocol: 'basic', clerks: 0, edition: 2, announce: 'until-answered', tellDone: 'all' },
  { protocol: 'basic', edition: 2, announce: 'until-answered', tellDone: 'all' },
  { protocol: 'multi', edition: 2 },
  { protocol: 'multi', edition: 2, preemption: 'pre-vote' },
];

const PMMC_CLUSTERS = [
  { preemption: 'wait', window: 1 },
  { preemption: 'retry', window: 2 },
  { preemption: 'backoff', improvements: ['one-value', 'clearing'] },
  { preemption: 'wait', improvements: ['clearing'], monitor: 'promised' },
  { preemption: 'wait', improvements: ['lease'] },
].map((settings) => ({ protocol: 'pmmc', ...settings }));

const EDITION_3_CLUSTERS = [['clearing'], ['lease']].map((improvements) => ({
  protocol: 'pmmc',
  edition: 3,
  window: 1,
  improvements,
}));

/** The user action for this turn, or null if it has no target. */
function getAction(snapshot: Snapshot, turn: RandomTurn<Verb>): UntimedClusterEvent | null {
  const { verb, pick, other } = turn;
  const { world, protocol } = snapshot;
  const up = world.nodes.filter(({ status }) => status === 'up').map(({ address }) => address);
  const server = pickItem(up, pick);
  switch (verb) {
    case 'call':
      return world.clerks.length > 0 ? createUniqueCall(snapshot, pick, other) : null;
    case 'ask':
      if (!server) return null;
      return protocol === 'basic'
        ? start(server, other % 6, `${pick}`)
        : propose(server, `${pick % 5}`);
    case 'done':
      // A replica calls Done by itself.
      return server && protocol === 'basic' && world.clerks.length === 0
        ? done(server, (other % 6) - 1)
        : null;
    case 'reconfigure':
      return server
        ? propose(server, encodeReconfiguration({ acceptors: up.slice(other % up.length) }))
        : null;
    case 'check':
      return fireTimerAction(world, (name) => name === 'heartbeatCheck', pick);
    case 'loseDisk':
      return server ? { type: 'crash', node: server, storage: 'lost' } : null;
    default:
      return getUserAction(world, { ...turn, verb });
  }
}

async function playRandomRuns(
  checker: SentenceChecker,
  numRuns: number,
  actions: readonly Verb[],
  clusters: readonly object[],
): Promise<void> {
  await fc.assert(
    fc.property(
      arbitraryClerkPlan(actions, 25),
      fc.constantFrom(...clusters),
      ({ turns, ...drawn }, kind) => {
        const run = createRun(scenario([], { ...drawn, ...kind }));
        let snapshot = run.initial;
        for (const turn of turns) {
          for (let i = 0; i < turn.rest; i++) {
            const event = run.next(snapshot);
            if (event) snapshot = checker.step(run, snapshot, event);
          }
          const action = getAction(snapshot, turn);
          if (action) snapshot = checker.step(run, snapshot, atCurrentTime(snapshot.world, action));
        }
      },
    ),
    { numRuns },
  );
}

/** The lessons of all protocols that enable no bugs. */
const lessons = () => LESSON_IDS.map(loadBundled).filter(({ cluster }) => !cluster.broken?.length);

test('every sentence is true, and every phrase was used', { tags: ['slow'] }, async () => {
  const checker = new SentenceChecker();
  for (const scenario of [...lessons(), ...RARE_SCENARIOS])
    for (const ruleSentence of collectRuleSentences(scenario)) checker.judge(ruleSentence);
  await playRandomRuns(checker, 250, ACTIONS, CLUSTERS);
  await playRandomRuns(checker, 200, PMMC_ACTIONS, PMMC_CLUSTERS);
  await playRandomRuns(checker, 50, PMMC_ACTIONS, EDITION_3_CLUSTERS);
  await playRandomRuns(checker, 15, ACTIONS, [
    { protocol: 'multi', edition: 3, preemption: 'pre-vote' },
  ]);
  await playRandomRuns(checker, 30, ACTIONS, [{ protocol: 'multi', edition: 3, sync: 'logs' }]);
  await playRandomRuns(checker, 20, ACTIONS, [{ protocol: 'multi', timers: { election: 200 } }]);
  expect(checker.falsehoods).toEqual([]);
  expect(checker.unsaid).toEqual([]);
  expect(checker.sentences).toBeGreaterThan(90_000);
});

describe('a sentence that claims too much is caught:', () => {
  test.each<[what: string, Scenario, RuleSentence['rule'], says: string, tooMuch: string]>([
    [
      'a slot is open that another server has decided',
      MISSED_SLOT_SCENARIO,
      'learner.hole',
      'S3 must not apply slot 2 yet: it does not yet know what is decided in slot 1.',
      'S3 must not apply slot 2 yet: slot 1 is still open.',
    ],
    [
      'it names a slot that is decided there',
      MISSED_SLOT_SCENARIO,
      'learner.hole',
      'S3 must not apply slot 2 yet: it does not yet know what is decided in slot 1.',
      'S3 must not apply slot 2 yet: it does not yet know what is decided in slot 2.',
    ],
    [
      'an answer that nobody sends',
      LATE_DUPLICATE_SCENARIO,
      'replica.duplicate',
      'S1 ignores an old request for k+=x: C1 has already received the reply.',
      'S1 has applied append(k, x) before: it resends the cached reply and changes nothing.',
    ],
  ])('%s', (_what, scenario, rule, expectedSentence, tooMuch) => {
    const ruleSentence = collectRuleSentences(scenario)
      .filter((candidate) => candidate.rule === rule)
      .at(-1);
    expect(ruleSentence?.sentence).toBe(expectedSentence);
    const checker = new SentenceChecker();
    checker.judge(ruleSentence as RuleSentence);
    expect(checker.falsehoods).toEqual([]);
    checker.judge({
      ...(ruleSentence as RuleSentence),
      sentence: tooMuch,
      inDslabs: translateVocabulary(tooMuch, 'dslabs'),
    });
    expect(checker.falsehoods).toHaveLength(1);
  });
});
