import { expect, test } from 'vitest';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { openRunToCompare } from '#testing/engine/session/comparison.testkit';
import { getValueBadge } from '../../narration/facts/valueBadges.ts';
import { getBugLessonId } from '../../scenario/bugLesson.ts';
import {
  createExperimentScenario,
  getExperiments,
  playExperiment,
} from '../experiments/experiments.ts';
import { getFeaturedBugs } from '../experiments/featuredBugs.ts';
import { createNetworkScenario } from '../sandbox/networkRun.ts';
import { compareRuns } from './compareRuns.ts';

const SLOW = { tags: ['slow'] };
const getWords = ({ heading, runs }) => [heading, ...runs.map(({ title }) => title)];
const findMessage = ({ state }, kind) =>
  state().trace.messages.find((one) => one.message.kind === kind);

function crashAfterSending(run, kind) {
  run.act({ type: 'crash', node: 1 }, findMessage(run, kind).sentEventIndex);
}

function openAfterPuts(values) {
  const run = openRunToCompare();
  for (const value of values) {
    run.send('put', value);
    run.finish();
  }
  return run;
}

test('a run without branches, bugs or faults has nothing to be compared with', () => {
  expect(openAfterPuts('x').listOthers()).toEqual([]);
});

test('a crash at two moments is compared with the branch that the user came from', SLOW, () => {
  const run = openAfterPuts('x');
  crashAfterSending(run, 'accept');
  crashAfterSending(run, 'prepare');
  expect(run.listOthers()).toEqual([1, 0, 'lastFault']);
  const comparison = run.compare();
  expect(getWords(comparison)).toEqual([
    'Instance 0 gets a no-op above, and a=x below.',
    'S1 crashes before it sends its accept',
    'S1 crashes after it sends its accept',
  ]);
  const { end, evidence } = comparison.runs[1];
  expect(end.trace.messages[evidence.citations[0].ids[0] - 1].message.kind).toBe('accept');
});

test('under the DSLabs vocabulary, the titles call the messages what the arrows do', () => {
  const run = openAfterPuts('x');
  run.session.updatePreferences({ words: 'dslabs' });
  crashAfterSending(run, 'accept');
  crashAfterSending(run, 'prepare');
  expect(run.compare().runs[0].title).toBe('S1 crashes before it sends its P2A');
  const { id, sentEventIndex } = findMessage(run, 'prepare');
  run.act({ type: 'drop', wire: id }, sentEventIndex);
  expect(run.compare().runs[0].title).toContain('S1’s P1A to S2 is dropped');
});

test('the later requests of the old branch do not count as lost writes', SLOW, () => {
  const run = openAfterPuts('xyz');
  const { id, endEventIndex } = findMessage(run, 'reply');
  run.act({ type: 'drop', wire: id }, endEventIndex - 1);
  const comparison = run.compare();
  expect(getWords(comparison)).toEqual([
    'The outcome is the same in both runs.',
    'S1’s reply is dropped',
    'S1’s reply is not dropped',
  ]);
  expect(comparison.runs[1].note).toBe('This branch is shown without its 2 later requests.');
});

test('the titles name the change to an experiment, and what its script does instead', SLOW, () => {
  const run = openRunToCompare();
  const experiment = getExperiments('basic').find(({ id }) => id === 'proposerCrash');
  run.session.open(createExperimentScenario(experiment, run.state().scenario.cluster), null);
  run.finish();
  crashAfterSending(run, 'prepare');
  const [, upper, lower] = getWords(run.compare());
  expect(upper).toBe('S1 crashes before it sends its accept');
  expect(lower).toMatch(/^As scripted: .*S1 crashes after it sends its accept; C2 sends b=y$/);
});

test(
  'a run whose only own action is a request is also titled by the fault that it lacks',
  SLOW,
  () => {
    const run = openAfterPuts('xy');
    crashAfterSending(run, 'prepare');
    run.session.branches.show(0);
    expect(getWords(run.compare()).slice(1)).toEqual([
      'S1 does not crash; C1 sends a=y',
      'S1 crashes',
    ]);
  },
);

test('a second crash of a server is told from its first', SLOW, () => {
  const run = openRunToCompare();
  for (const type of ['crash', 'restart', 'crash']) run.act({ type, node: 3 });
  expect(getWords(run.compare()).slice(1)).toEqual(['S3 crashes again', 'S3 does not crash again']);
});

test('an action on a message that only the bug sends is reported as not replayed', SLOW, () => {
  const run = openRunToCompare();
  run.act({ type: 'rules', broken: ['local-read'] });
  run.act({ type: 'partition', groups: [[1], [2, 3]] });
  run.send('get', '', 0, [1]);
  run.session.playback.step();
  run.act({ type: 'drop', wire: findMessage(run, 'reply').id });
  expect(run.compare('bugs').runs[1].note).toBe(
    'Could not be replayed here: S1’s reply is dropped.',
  );
});

test.for(['basic', 'multi', 'pmmc'])(
  'each featured bug of %s does harm only above',
  SLOW,
  (protocol) => {
    for (const { id } of getFeaturedBugs(protocol)) {
      const run = openRunToCompare({ protocol });
      playExperiment(run.session, loadBundled(getBugLessonId(protocol, id)));
      const { heading, runs } = run.compare();
      expect(heading).toMatch(/^(\w+ \d gets both|C\d’s “get \w” gets) .*above/);
      expect(runs.map(({ end }) => end.snapshot.violations.length > 0)).toEqual([true, false]);
    }
  },
);

test('a livelock ends where playback does, and the heading claims nothing about it', SLOW, () => {
  const run = openAfterPuts('x');
  run.act({ type: 'timeouts', timerMs: { retry: 5, retryMax: 5, retryCap: 5 } }, 0);
  const { heading, runs } = run.compare();
  run.finish();
  expect(runs[0].end.length).toBe(run.state().length);
  expect(heading).toBe('Instance 0 gets a=x below. The upper run has not finished.');
});

test('two games of Be the network are titled by their deliveries', SLOW, () => {
  const run = openRunToCompare();
  run.session.open(createNetworkScenario(3), null);
  run.act({ type: 'call', node: 1, request: { type: 'start', seq: 0, value: 'apple' } });
  const [toS2, toS3] = run.state().snapshot.world.wires;
  run.act({ type: 'deliver', wire: toS2.id });
  run.session.playback.seek(1);
  run.act({ type: 'deliver', wire: toS3.id });
  expect(getWords(run.compare())).toEqual([
    'Neither run has finished.',
    'S1’s prepare to S3 arrives',
    'S1’s prepare to S2 arrives',
  ]);
});

test('a value has one colour in both runs, and the page keeps its colours', SLOW, () => {
  const run = openAfterPuts('x');
  run.session.playback.seek(0);
  run.send('put', 'y');
  const getStyles = ({ scenario }) =>
    ['a=x', 'a=y'].map((value) => getValueBadge(scenario, value).styleIndex);
  const styles = getStyles(run.state());
  const { runs } = run.compare();
  expect(styles).toEqual([0, 1]);
  expect([run.state(), runs[0].end, runs[1].end].map(getStyles)).toEqual([styles, styles, styles]);
});

const LONG_VALUES = [100, 101].map((number) => `the order number ${number} is paid in full`);

test('two long values that are shortened alike still differ', () => {
  const run = openAfterPuts([LONG_VALUES[0]]);
  run.session.playback.seek(0);
  run.send('put', LONG_VALUES[1]);
  expect(run.compare().heading).toMatch(/^Instance 0 gets a=.* above, and another value below\.$/);
});

test('a stale read differs from a current one that is shortened alike', SLOW, () => {
  const run = openAfterPuts([LONG_VALUES[0]]);
  run.act({ type: 'rules', broken: ['local-read'] });
  run.act({ type: 'crash', node: 3 });
  run.send('put', LONG_VALUES[1]);
  run.finish();
  run.act({ type: 'restart', node: 3 });
  run.send('get', '', 0, [3]);
  expect(run.compare('bugs').heading).toMatch(
    /^C1’s “get a” gets “the .*” above, and another value below\./,
  );
});

test('a long run is replayed in many chunks, with growing progress', SLOW, () => {
  const run = openRunToCompare();
  run.act({ type: 'crash', node: 3 });
  for (let count = 0; count < 30; count++) run.send('put', `v${count}`);
  run.finish();
  // The clock counts its own readings, and it is read once for each event.
  let readings = 0;
  const [fractions, counts] = [[], [0]];
  for (const fraction of compareRuns(run.session, 'lastFault', () => readings++)) {
    fractions.push(fraction);
    counts.push(readings);
  }
  expect(readings).toBeGreaterThan(run.state().length);
  expect(Math.max(...counts.slice(1).map((count, index) => count - counts[index]))).toBeLessThan(
    50,
  );
  expect(fractions).toEqual(fractions.toSorted((a, b) => a - b));
  expect(fractions.at(-1)).toBeGreaterThan(0.9);
});
