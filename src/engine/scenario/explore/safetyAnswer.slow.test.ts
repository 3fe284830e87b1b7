import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { renderPhrase } from '#protocols/shared/phrase';
import { asText, says } from '#testing/captions.testkit';
import { runExploration } from '#testing/engine/scenario/requests.testkit';
import { askIsItSafe, getSandboxCluster } from '#testing/engine/scenario/safetyQuestion.testkit';
import { IS_FULL_DEPTH, sampleCases } from '#testing/lib/scale.testkit';
import { createSearchResult } from '#testing/web/panels/fakeExplorer.testkit';
import { describeDeed } from '../../narration/sentences/describeLapse.ts';
import { createCounterexampleRun } from '../../session/experiments/counterexampleRun.ts';
import { getAvailableBugs } from '../bugCatalogue.ts';
import { parseScenario } from '../format/decode.ts';
import { scenarioToJson } from '../format/encode.ts';
import { runToVerdict } from '../verdict.ts';
import { getHighestRound } from './clusterSystem.ts';
import { createLadder } from './ladder.ts';
import { playUntilHarm } from './runPoint.ts';

const BUGS = PROTOCOL_NAMES.flatMap((protocol) =>
  getAvailableBugs({ protocol, clerks: 1 }).map(({ id, harm, needs }) => {
    const cluster = getSandboxCluster(protocol, {
      broken: [id],
      improvements: needs ? [needs] : [],
    });
    return { protocol, id, harm, cluster };
  }),
);

const FINDS_NOTHING = { explore: async () => createSearchResult({ states: 10 }) };

/** The answer that stands before the first search. */
function getFirstAnswer(cluster) {
  return new Promise((resolve) => {
    const onSearch = (_search, _count, soFar) => resolve(soFar);
    void askIsItSafe(cluster, { onSearch, explore: () => new Promise(() => {}) });
  });
}

/** Plays the offered run from its file. It must end at its violation, with the answer's bugs. */
function replay({ verdict, counterexample }, broken) {
  const scenario = parseScenario(scenarioToJson(createCounterexampleRun(counterexample)));
  let end = null;
  const played = runToVerdict(scenario, (snapshot) => {
    end = snapshot;
  });
  const kind = verdict === 'safety' ? 'outcome' : 'rule';
  const first = end.violations.find((violation) => violation.kind === kind);
  expect([played.verdict, first?.step, end.world.broken ?? []]).toEqual([
    'pass',
    played.events,
    broken,
  ]);
  const { text } = scenario.script.findLast(({ verb }) => verb === 'say').arg;
  expect(text).not.toMatch(/\b(SD|MP|KV|GC|PM|LIB)-|undefined|null|NaN|a server|a call/);
  return text;
}

function playOwnRun(cluster, script) {
  const empty = scenarioToJson({ title: 'My run', cluster, script: [], origin: [] });
  return playUntilHarm(parseScenario({ ...empty, script }));
}

describe('the whole ladder', () => {
  const foundBySearch = [];

  test.each(sampleCases(BUGS))(
    '$protocol $id gets the verdict $harm, and no tick',
    async ({ id, harm, cluster }) => {
      const known = await getFirstAnswer(cluster);
      const answer = await askIsItSafe(cluster);
      expect(answer.verdict).toBe(harm);
      if (answer.searched.some(({ ending }) => ending === 'harm')) foundBySearch.push(id);
      if (harm === 'progress') return;
      replay(answer, [id]);
      if (harm === 'safety') expect(answer.counterexample.lapse?.bugs).toEqual([id]);
      const saved = known.counterexample.path.length - answer.counterexample.path.length;
      expect(Math.sign(saved)).toBe(answer.counterexample.search ? 1 : 0);
    },
  );

  test.runIf(IS_FULL_DEPTH)('finds the harm of at least 47 bugs by search', () => {
    expect(foundBySearch.length).toBeGreaterThanOrEqual(47);
  });
});

test.each(BUGS.filter(({ harm }) => harm !== 'progress'))(
  '$protocol $id has its answer and its lesson’s run before any search',
  async ({ id, harm, cluster }) => {
    const answer = await getFirstAnswer(cluster);
    expect([answer.verdict, answer.counterexample.search]).toEqual([harm, null]);
    replay(answer, [id]);
  },
);

test.each([
  [
    'basic',
    'count-replies',
    // These words belong to the answer in Explore.
    'S1 decided A, but B was chosen in instance 0, because of the bug “Duplicate replies are counted twice” at S1.',
  ],
  [
    'basic',
    'keep-own-value',
    'Both A and B were chosen in instance 0, because of the bug “The proposer keeps its own value” at S3.',
  ],
  [
    'basic',
    'small-quorum',
    'S5 decided B, but S1 decided A in instance 0, because of the bug “The quorum is one server too small” at S5.',
  ],
  [
    'basic',
    'append-twice',
    'S2 has “xx” for key k instead of “x”, because of the bug “No duplicate detection” at S2.',
  ],
  [
    'basic',
    'apply-over-holes',
    'S2 has “y” for key k instead of “xy”, because of the bug “Holes are skipped” at S2.',
  ],
  [
    'multi',
    'late-rejections',
    // These words belong to the answer in Explore.
    'S1 decided A, but B was chosen in slot 1, because of the bug “Late rejections count” at S1.',
  ],
  [
    'multi',
    'new-ballot-wipes-votes',
    'Both A and B were chosen in slot 1, because of the bug “A new ballot erases accepted values” at S2.',
  ],
  [
    'multi',
    'answers-early',
    'C2’s “get k” returned nothing instead of “1”, because of the bug “The leader replies before the command is chosen” at S1.',
  ],
])('the lesson of %s %s is told by its cause and its harm', async (protocol, id, text) => {
  const answer = await getFirstAnswer(getSandboxCluster(protocol, { broken: [id] }));
  expect(replay(answer, [id])).toBe(text);
});

test('a harm whose bug has acted before the first event names its server too', async () => {
  const answer = await askIsItSafe(getSandboxCluster('pmmc', { broken: ['scout-needs-one'] }));
  expect(replay(answer, ['scout-needs-one'])).toMatch(/, because of the bug “[^”]+” at S\d\.$/);
});

test('an unsafe bug stays unsafe if its lesson cannot be loaded', async () => {
  const cluster = getSandboxCluster('basic', { broken: ['ballot-reused'] });
  const answer = await askIsItSafe(cluster, { ...FINDS_NOTHING, loadLesson: async () => null });
  expect(answer).toMatchObject({ verdict: 'safety', counterexample: null });
});

test('several bugs get only what a run with all of them shows', async () => {
  const verdicts = new Set();
  for (const { id } of BUGS.filter(({ protocol }) => protocol === 'basic')) {
    const broken = [id, id === 'gives-up' ? 'no-back-off' : 'gives-up'];
    const answer = await askIsItSafe(getSandboxCluster('basic', { broken }), FINDS_NOTHING);
    verdicts.add(answer.verdict);
    if (answer.counterexample) replay(answer, broken);
    else expect(answer.verdict).toBe('unknown');
  }
  expect([...verdicts].sort()).toEqual(['rule', 'safety', 'unknown']);
});

test('a bug whose setting is off is not searched', async () => {
  const answer = await askIsItSafe(getSandboxCluster('pmmc', { broken: ['lease-never-ends'] }));
  expect(answer).toMatchObject({ verdict: 'noEffect', searched: [] });
});

test('disks that a crash erases do harm without a bug', async () => {
  const answer = await askIsItSafe(getSandboxCluster('basic', { storage: 'volatile' }));
  expect(answer.verdict).toBe('safety');
  replay(answer, []);
});

describe('the user’s run', () => {
  test('is searched first, and its harm is offered if that is shorter than the lesson', async () => {
    const cluster = getSandboxCluster('basic', { clerks: 0, broken: ['keep-own-value'] });
    const own = playOwnRun(cluster, [
      { start: { peer: 'S1', seq: 0, value: 'apple' } },
      { start: { peer: 'S2', seq: 0, value: 'pear' } },
    ]);
    const answer = await askIsItSafe(cluster, {}, own);
    expect(answer.searched.map(({ search }) => search.title)).toEqual(['Your run']);
    expect(replay(answer, cluster.broken)).toContain('Both apple and pear were chosen');
  });

  test('gives no counterexample if it has let a grant expire early', async () => {
    const cluster = getSandboxCluster('pmmc', { improvements: ['lease'], delivery: 'manual' });
    const own = playOwnRun(cluster, [
      { fire: { peer: 'S1', timer: 'lease' } },
      { deliver: { kind: 'lease', from: 'S1', to: 'S2' } },
      { deliver: { kind: 'grant', from: 'S2', to: 'S1' } },
      { fire: { peer: 'S2', timer: 'grant' } },
      { fire: { peer: 'S3', timer: 'lease' } },
    ]);
    expect(own.snapshot.cue.remark).toBeNull();
    const violated = [];
    async function explore(request) {
      if (request.snapshot !== own.snapshot) return createSearchResult({});
      const result = runExploration(request);
      violated.push(result.violated);
      return result;
    }
    const answer = await askIsItSafe(cluster, { explore }, own);
    expect([violated[0], answer.verdict, answer.searched[0].ending]).toEqual([
      'PM-one-lease',
      'correct',
      'cutOff',
    ]);
  });
});

test.each([
  ['basic', {}],
  ['basic', { edition: 1, announce: 'once', tellDone: 'own' }],
  ['multi', {}],
  ['multi', { preemption: 'pre-vote' }],
  ['multi', { preemption: 'backoff', sync: 'logs' }],
  ['multi', { edition: 1, preemption: 'retry' }],
  ['pmmc', {}],
  ['pmmc', { preemption: 'retry', improvements: ['one-value', 'clearing', 'lease'] }],
])('%s with %j reaches the start of each search', (protocol, variants) => {
  const listStarts = (cluster) =>
    createLadder(cluster, null).map(({ from: { snapshot } }) => ({
      skipped: snapshot.cue.remark,
      hasBallot: snapshot.world.nodes.map((node) => getHighestRound(node) > 0),
    }));
  const usual = listStarts(getSandboxCluster(protocol));
  expect(listStarts(getSandboxCluster(protocol, variants))).toEqual(
    usual.map((start) => ({ ...start, skipped: null })),
  );
});

test.each(
  sampleCases([
    ['basic', {}],
    ['multi', {}],
    ['multi', { preemption: 'pre-vote' }],
    ['pmmc', {}],
  ]),
)(
  'correct %s with %j has no violation, and a search that tries every order',
  async (protocol, variants) => {
    const { verdict, searched } = await askIsItSafe(getSandboxCluster(protocol, variants));
    expect([verdict, searched[0].ending]).toEqual(['correct', 'exhausted']);
  },
);

test('correct PMMC with leases has no violation, also from a run with a lease holder', async () => {
  const cluster = getSandboxCluster('pmmc', { improvements: ['lease'] });
  const own = playOwnRun(cluster, [{ run: 1000 }, { call: { clerk: 'C1', op: 'get', key: 'a' } }]);
  async function explore(request) {
    const result = runExploration(request);
    expect(result.run).toBeUndefined();
    return result;
  }
  expect((await askIsItSafe(cluster, { explore }, own)).verdict).toBe('correct');
});

test('a run in which two clients are answered at one instant replays', async () => {
  const cluster = getSandboxCluster('multi', { clerks: 2, broken: ['answers-early'] });
  const [{ from, bounds, walks }] = createLadder(cluster, null).filter(
    ({ title }) => title === 'Two clients',
  );
  const aim = { kind: 'violation', harmOnly: true };
  const request = { scenario: from.run.scenario, snapshot: from.snapshot, bounds, walks, aim };
  expect(runExploration({ ...request, shortest: true }).violated).toBe('KV-linearizable');
});

test.each([
  {
    protocol: 'multi',
    broken: ['amnesia-vote', 'ballot-reused'],
    cause: 'the bug “Accepted values are not saved to disk” at S1.',
    deed: 'its disk lacks state',
  },
  {
    protocol: 'basic',
    broken: ['invented-value', 'small-quorum'],
    cause:
      'the bug “The proposer invents a value” at S1, hastened by the bug “The quorum is one server too small”.',
    deed: asText(says.acceptSent({ server: 'S1', value: 'nil' }), '.'),
  },
  {
    protocol: 'pmmc',
    broken: ['scout-needs-one'],
    cause: 'the bug “A scout returns after one promise” at S3.',
    deed: 'S3’s scout for 0.S3 has promises from only 1 acceptor',
  },
  {
    protocol: 'pmmc',
    broken: ['wish-beats-accepted'],
    cause: 'the bug “A leader prefers its own proposal to an accepted one” at S3.',
    deed: 'Without the bug, S3’s leader must propose A in slot 1 instead of B',
  },
])(
  'the search for $broken names the cause and its act',
  async ({ protocol, broken, cause, deed }) => {
    const answer = await askIsItSafe(getSandboxCluster(protocol, { broken }));
    expect(replay(answer, broken)).toContain(`because of ${cause}`);
    const records = { eventAt: () => undefined };
    expect(renderPhrase(describeDeed(answer.counterexample.lapse, records))).toContain(deed);
  },
);
