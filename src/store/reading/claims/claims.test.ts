import { readdirSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { inWords } from '../../../protocol/dictionary';
import { writeReconfiguration } from '../../../protocol/pmmc/configuration';
import {
  type Act,
  done,
  nowIn,
  propose,
  scenario,
  start,
} from '../../../scenarios/cluster.testkit';
import { decodeScenario, type Scenario } from '../../../scenarios/format';
import { at, fire, HANDS, handAct, type Turn, times } from '../../../scenarios/random.testkit';
import { callFor, planOf } from '../../../scenarios/randomClerks.testkit';
import { createRun, type Moment } from '../../../scenarios/run';
import { SentenceJudge, storyOf, type Told } from './judge.testkit';
import { LATE_DUPLICATE, MISSED_SLOT, RARE } from './rare.testkit';

// Every sentence that the page says of a rule is held against what is true: in random runs under random hands, in the
// stories that come with the page, and in cases that are rare.

const VERBS = [
  ...times(6, 'call' as const),
  ...times(4, 'ask' as const),
  ...times(2, 'check' as const),
  'done',
  'loseDisk',
  ...HANDS,
] as const;
type Verb = (typeof VERBS)[number] | 'reconfigure';

/** The claims about PMMC take it that disks are kept, as its paper does. */
const PMMC_VERBS = VERBS.map((verb) => (verb === 'loseDisk' ? 'reconfigure' : verb));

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
  { preemption: 'wait', improvements: ['clearing'] },
  { preemption: 'wait', improvements: ['lease'] },
].map((settings) => ({ protocol: 'pmmc', ...settings }));

const EDITION_3_CLUSTERS = [['clearing'], ['lease']].map((improvements) => ({
  protocol: 'pmmc',
  edition: 3,
  window: 1,
  improvements,
}));

/** What the hand does at this moment, or null when there is nothing it could be done to. */
function actFor(moment: Moment, turn: Turn<Verb>): Act | null {
  const { verb, pick, other } = turn;
  const { world, protocol } = moment;
  const up = world.nodes.filter(({ status }) => status === 'up').map(({ address }) => address);
  const server = at(up, pick);
  switch (verb) {
    case 'call':
      return world.clerks.length > 0 ? callFor(moment, pick, other) : null;
    case 'ask':
      if (!server) return null;
      return protocol === 'basic'
        ? start(server, other % 6, `${pick}`)
        : propose(server, `${pick % 5}`);
    case 'done':
      // A replica says by itself what it is done with.
      return server && protocol === 'basic' && world.clerks.length === 0
        ? done(server, (other % 6) - 1)
        : null;
    case 'reconfigure':
      return server
        ? propose(server, writeReconfiguration({ acceptors: up.slice(other % up.length) }))
        : null;
    case 'check':
      return fire(world, (name) => name === 'heartbeatCheck', pick);
    case 'loseDisk':
      return server ? { type: 'crash', node: server, storage: 'lost' } : null;
    default:
      return handAct(world, { ...turn, verb });
  }
}

function playRandomRuns(
  judge: SentenceJudge,
  numRuns: number,
  verbs: readonly Verb[],
  clusters: readonly object[],
): void {
  fc.assert(
    fc.property(planOf(verbs, 25), fc.constantFrom(...clusters), ({ turns, ...drawn }, kind) => {
      const run = createRun(scenario([], { ...drawn, ...kind }));
      let moment = run.initial;
      for (const turn of turns) {
        for (let i = 0; i < turn.rest; i++) {
          const event = run.next(moment);
          if (event) moment = judge.step(run, moment, event);
        }
        const act = actFor(moment, turn);
        if (act) moment = judge.step(run, moment, nowIn(moment.world, act));
      }
    }),
    { numRuns },
  );
}

/** The stories of all protocols in which all rules are right. */
function stories() {
  const within = (folder: string) =>
    readdirSync(`public/scenarios/${folder}`).map((name) => `${folder}/${name}`);
  return [
    ...within('multi'),
    ...within('pmmc'),
    'life-of-an-append.json',
    'hole-and-no-op.json',
    'opening.json',
  ]
    .filter((path) => !path.endsWith('-wrong.json'))
    .map((path) => {
      const decoded = decodeScenario(readFileSync(`public/scenarios/${path}`, 'utf8'));
      if (!decoded.ok) throw new Error(`${path}: ${decoded.reason}`);
      return decoded.scenario;
    });
}

// Whether every phrase was said can only be judged together with the random runs, so the stories are judged there again.
test('every sentence in the stories and the rare cases is true', () => {
  const judge = new SentenceJudge();
  for (const scenario of [...stories(), ...RARE])
    for (const told of storyOf(scenario)) judge.judge(told);
  expect(judge.falsehoods).toEqual([]);
  expect(judge.sentences).toBeGreaterThan(1_000);
});

test('every sentence is true, and every phrase was said', { tags: ['slow'] }, () => {
  const judge = new SentenceJudge();
  for (const scenario of [...stories(), ...RARE])
    for (const told of storyOf(scenario)) judge.judge(told);
  playRandomRuns(judge, 250, VERBS, CLUSTERS);
  playRandomRuns(judge, 200, PMMC_VERBS, PMMC_CLUSTERS);
  playRandomRuns(judge, 50, PMMC_VERBS, EDITION_3_CLUSTERS);
  playRandomRuns(judge, 15, VERBS, [{ protocol: 'multi', edition: 3, preemption: 'pre-vote' }]);
  expect(judge.falsehoods).toEqual([]);
  expect(judge.unsaid).toEqual([]);
  expect(judge.sentences).toBeGreaterThan(90_000);
});

describe('a sentence that says too much is caught:', () => {
  test.each<[what: string, Scenario, Told['rule'], says: string, tooMuch: string]>([
    [
      'a slot is open that another server has decided',
      MISSED_SLOT,
      'learner.hole',
      'S3 must not apply slot 2 yet: it does not know yet what is decided in slot 1.',
      'S3 must not apply slot 2 yet: slot 1 is still open.',
    ],
    [
      'it names a slot that is decided there',
      MISSED_SLOT,
      'learner.hole',
      'S3 must not apply slot 2 yet: it does not know yet what is decided in slot 1.',
      'S3 must not apply slot 2 yet: it does not know yet what is decided in slot 2.',
    ],
    [
      'an answer that nobody sends',
      LATE_DUPLICATE,
      'replica.duplicate',
      'S1 ignores an old request for append(k, x): C1 was answered long ago.',
      'S1 has applied append(k, x) before: it repeats the answer and changes nothing.',
    ],
  ])('%s', (_what, scenario, rule, says, tooMuch) => {
    const told = storyOf(scenario)
      .filter((said) => said.rule === rule)
      .at(-1);
    expect(told?.sentence).toBe(says);
    const judge = new SentenceJudge();
    judge.judge(told as Told);
    expect(judge.falsehoods).toEqual([]);
    judge.judge({ ...(told as Told), sentence: tooMuch, inDslabs: inWords(tooMuch, 'dslabs') });
    expect(judge.falsehoods).toHaveLength(1);
  });
});
