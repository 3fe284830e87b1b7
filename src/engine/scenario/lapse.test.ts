import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { createBranch } from '../history/branch';
import { getLapse } from '../history/traceQueries';
import { getAvailableBugs } from './bugCatalogue';
import { getBugLessonId } from './bugLesson';
import { findLapse } from './lapse';
import { createRun } from './run';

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
