import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { renderPhrase } from '#protocols/shared/phrase';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { createBranch } from '../history/branch.ts';
import { getLapse } from '../history/traceQueries.ts';
import { describeHarm } from '../narration/sentences/describeHarm.ts';
import { describeDeed } from '../narration/sentences/describeLapse.ts';
import { findBug, getAvailableBugs } from './bugCatalogue.ts';
import { getBugLessonId } from './bugLesson.ts';
import { decodeScenario } from './format/index.ts';
import { findLapse } from './lapse.ts';
import { createRun } from './run.ts';

const { load } = getBundledScenarios('bugs');
const MAX_EVENTS = 400;

const hasHarm = ({ snapshot }): boolean =>
  snapshot.violations.some(({ kind }) => kind === 'outcome');

/** Plays a bug's lesson up to its harm, with these settings. */
function play(protocol, id, settings = {}) {
  const lesson = load(`${getBugLessonId(protocol, id).replace('bugs/', '')}.json`);
  const scenario = { ...lesson, cluster: { ...lesson.cluster, ...settings } };
  const branch = createBranch(createRun(scenario, { lenient: true }));
  while (!hasHarm(branch) && branch.length < MAX_EVENTS && branch.forward());
  return branch;
}

/** The lapse names this bug alone, and its event is one of its server's that the bug has changed. */
function expectLapseOf(branch, bug: string): void {
  const { step, server, bugs } = getLapse(branch);
  expect(bugs).toEqual([bug]);
  const [before, event] = [branch.snapshotAt(step - 1), branch.eventAt(step)];
  expect(branch.recordAt(step).node ?? event.node).toBe(server);
  const broken = before.world.broken.filter((id) => id !== bug);
  const correct = branch.run.step({ ...before, world: { ...before.world, broken } }, event).state;
  expect(correct.world).not.toEqual({ ...branch.snapshotAt(step).world, broken });
}

/** Each event's type and, for a message, its sender and receiver. */
const outlineEvents = (branch): string =>
  range(1, branch.eventIndex + 1)
    .map((step) => {
      const { from, to } = branch.recordAt(step).ended?.wire ?? {};
      return `${branch.eventAt(step).type} ${from} ${to}`;
    })
    .join();

const listBugs = (protocol, isUnsafe: boolean) =>
  getAvailableBugs({ protocol, clerks: 1 })
    .filter(({ harm }) => (harm === 'safety') === isUnsafe)
    .map(({ id }) => id);

const UNSAFE_BUGS = PROTOCOL_NAMES.flatMap((protocol) =>
  listBugs(protocol, true).map((id) => ({ protocol, id })),
);

describe('every unsafe bug', { tags: ['slow'] }, () => {
  test.each(UNSAFE_BUGS)('$protocol $id has a lapse in its lesson', ({ protocol, id }) => {
    expectLapseOf(play(protocol, id), id);
  });

  test.each(sampleCases(UNSAFE_BUGS))(
    '$protocol $id is blamed beside each harmless bug',
    ({ protocol, id }) => {
      const runs = listBugs(protocol, false).map((other) =>
        play(protocol, id, { broken: [other, id] }),
      );
      // A second bug may keep the script from doing harm.
      const harmed = runs.filter(hasHarm);
      expect(harmed.length).toBeGreaterThan(0);
      for (const branch of harmed) expectLapseOf(branch, id);
    },
  );

  test.each(sampleCases(UNSAFE_BUGS))(
    'beside each unsafe bug, the lesson of $protocol $id blames no bug that the harm does not need',
    ({ protocol, id }) => {
      for (const other of listBugs(protocol, true).filter((one) => one !== id)) {
        const pair = [id, other];
        const branch = play(protocol, id, { broken: pair });
        if (!hasHarm(branch)) continue;
        const { bugs, furtherBugs, isEachEnough, harm } = getLapse(branch);
        /** Whether the lesson's script has the same events and the same harm with one bug only. */
        function harmsAlone(bug) {
          const alone = play(protocol, id, { broken: [bug] });
          return (
            outlineEvents(alone) === outlineEvents(branch) &&
            alone.snapshot.violations.some(
              ({ kind, property, proof }) =>
                kind === 'outcome' &&
                property === harm.property &&
                proof.position === harm.proof.position,
            )
          );
        }
        const enough = pair.filter(harmsAlone);
        const named = [...bugs, ...furtherBugs];
        expect.soft(bugs.length, other).toBeGreaterThan(0);
        if (!isEachEnough)
          expect
            .soft(
              enough.filter((bug) => named.some((one) => one !== bug)),
              other,
            )
            .toEqual([]);
        // No other bug can make a value up.
        if (harm.property.endsWith('-validity'))
          expect
            .soft(
              named.map((bug) => findBug(protocol, bug).breaks),
              other,
            )
            .toContain(harm.property);
      }
    },
  );
});

test.each([
  ['multi', 'amnesia-np', 'ballot-reused'],
  ['multi', 'made-up-filler', 'same-ballots'],
  ['basic', 'invented-value', 'small-quorum'],
  ['basic', 'invented-value', 'skip-phase-1'],
  ['basic', 'invented-value', 'decides-alone'],
])('in %s, the harm of %s is not blamed on %s', (protocol, id, innocent) => {
  const lapse = getLapse(play(protocol, id, { broken: [id, innocent] }));
  expect(lapse).toMatchObject({ bugs: [id], furtherBugs: [] });
});

test.each([
  ['down', []],
  ['up', [{ restart: 'S1' }]],
])('after a prelude that leaves S1 %s, the guilty one of two bugs is blamed', (_, ending) => {
  const { scenario } = decodeScenario(
    JSON.stringify({
      format: 'paxoscope/1',
      title: 'A prelude',
      cluster: {
        protocol: 'basic',
        edition: 3,
        peers: 3,
        broken: ['amnesia-np', 'keep-own-value'],
      },
      prelude: [
        { start: { peer: 'S1', seq: 0, value: 'apple' } },
        { deliver: { kind: 'prepare', to: 'S2' } },
        { deliver: { kind: 'promise', from: 'S2' } },
        { deliver: { kind: 'accept', to: 'S2' } },
        { kill: 'S1' },
        ...ending,
      ],
      script: [{ start: { peer: 'S3', seq: 0, value: 'pear' } }],
    }),
  );
  const branch = createBranch(createRun(scenario));
  while (!hasHarm(branch) && branch.length < MAX_EVENTS && branch.forward());
  expectLapseOf(branch, 'keep-own-value');
});

test('a bug that the harm needed in an earlier event is named too', () => {
  const branch = play('basic', 'majority-of-replies', {
    broken: ['majority-of-replies', 'invented-value'],
  });
  expect(renderPhrase(describeHarm(getLapse(branch).harm, branch))).toMatch(
    /at S\d, together with the bug “The proposer invents a value”\.$/,
  );
});

test('a bug is not blamed beside a lost disk that does the harm alone', () => {
  const branch = play('basic', 'amnesia-vote', { broken: ['ballot-reused'], storage: 'volatile' });
  expect(getLapse(branch)).toMatchObject({ bugs: [], furtherBugs: [] });
});

test('of two bugs that each do the harm alone, the caption says that', () => {
  const branch = play('basic', 'keep-own-value', { broken: ['hides-vote', 'keep-own-value'] });
  expect(getLapse(branch)).toMatchObject({ bugs: ['hides-vote'], furtherBugs: ['keep-own-value'] });
  expect(renderPhrase(describeHarm(getLapse(branch).harm, branch))).toMatch(
    /at S\d, but either that bug or “The proposer keeps its own value” alone would do the harm\.$/,
  );
});

test.each([
  ['basic', 'count-replies', 'Rule broken: S1 has decided in 1.S1 with too few votes.'],
  ['multi', 'ballot-reused', 'S1 crashes, and its disk lacks state that a correct server saves.'],
  [
    'multi',
    'append-twice',
    // These words belong to a rule's own sentence.
    'S1 applies slot 2: C1’s request k+=x. Without the bug, S1 skips slot 2: k+=x appears earlier in the log and is applied only once.',
  ],
])('the deed of %s %s is the act that a correct server would not do', (protocol, id, deed) => {
  const branch = play(protocol, id);
  expect(renderPhrase(describeDeed(getLapse(branch), branch))).toBe(deed);
});

test.each([
  ['basic', 'forget-at-own-Done', 2],
  ['basic', 'skip-phase-1', 3],
  ['multi', 'never-steps-down', 1],
  ['pmmc', 'no-window', 2],
])(
  'the harm of %s %s is not blamed on the first server to break a rule',
  (protocol, id, server) => {
    expect(getLapse(play(protocol, id))).toMatchObject({ server, bugs: [id] });
  },
);

test('a lost disk is a lapse, at the crash that erased it', () => {
  const branch = play('basic', 'amnesia-vote', { broken: [], storage: 'volatile' });
  const { step, server, bugs } = getLapse(branch);
  expect([branch.eventAt(step).type, server, bugs]).toEqual(['crash', 2, []]);
});

test('no server is named past the budget', () => {
  const branch = play('basic', 'amnesia-vote');
  const { harm, step } = getLapse(branch);
  const getStep = (at: number) => ({
    event: branch.eventAt(at),
    before: branch.snapshotAt(at - 1),
  });
  // The steps from the lapse to the harm are read once backwards, and replayed once.
  const needed = 2 * (harm.step - step + 1);
  expect(findLapse(branch.run, getStep, harm, needed)?.step).toBe(step);
  expect(findLapse(branch.run, getStep, harm, needed - 1)).toBeNull();
});

test('a lapse belongs to its branch, and to the events from its harm on', () => {
  const branch = play('basic', 'keep-own-value');
  const [lapse, path] = [getLapse(branch), branch.path()];
  branch.seek(lapse.harm.step - 1);
  expect(getLapse(branch)).toBeNull();
  branch.apply({ type: 'wait', at: branch.snapshot.world.now });
  expect(branch.trace.lapses).toEqual([]);
  branch.restore(path, path.length - 1);
  expect(getLapse(branch)).toBe(lapse);
});
