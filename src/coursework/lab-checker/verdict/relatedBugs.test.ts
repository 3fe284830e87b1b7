import { expect, test } from 'vitest';
import type { Scenario } from '#engine/scenario/format/index';
import {
  expectSingleTrace,
  parseLogText,
  runToLogLines,
  toJsonLines,
} from '#testing/coursework/lab-checker/logLines.testkit';
import { recordRun } from '#testing/engine/export/runs.testkit';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { checkImportedTrace } from '../properties/checkTrace.ts';
import { IMPORTED_PROPERTIES } from '../properties/properties.ts';
import { findRelatedBugs } from './relatedBugs.ts';

const load = (lesson: string) => getBundledScenarios('.').load(`${lesson}.json`);

/** The trace checker's findings for a run, logged as a student's servers would log it. */
function foundInTrace(played: Scenario): readonly string[] {
  const [, ...lines] = runToLogLines(recordRun(played));
  const text = toJsonLines([{ kind: 'cluster', complete: true }, ...lines]);
  return checkImportedTrace(expectSingleTrace(parseLogText(text))).violations.map(
    ({ property }) => property,
  );
}

/** The findings of the simulator, which also sees the servers' state. */
function foundInSimulator(played: Scenario): readonly string[] {
  return (
    recordRun(played)
      .steps.at(-1)
      ?.after.violations.map(({ property }) => property) ?? []
  );
}

const linksOf = (protocol) =>
  IMPORTED_PROPERTIES.flatMap(({ id }) =>
    findRelatedBugs(protocol, id).map(({ lesson }) => [id, lesson]),
  );

const isAmnesia = ([id, lesson]) => id === 'SD-promise-monotone' && lesson === 'bugs/amnesia-np';

test.each(['basic', 'multi'] as const)('%s: every property links to a lesson', (protocol) => {
  expect(
    IMPORTED_PROPERTIES.filter(({ id }) => findRelatedBugs(protocol, id).length === 0),
  ).toEqual([]);
});

test.each([...linksOf('basic'), ...linksOf('multi')].filter((link) => !isAmnesia(link)))(
  '%s is found in the trace of %s',
  (id, lesson) => {
    expect(foundInTrace(load(lesson))).toContain(id);
  },
);

/** The simulator's names for these properties in protocols with a leader. */
const WITH_LEADER = {
  'SD-accept-guard': 'MP-accept-guard',
  'SD-quorum-distinct': 'MP-quorum',
  'SD-P2c': 'MP-safe-command',
};

// The test kit cannot write traces of PMMC.
test.each(linksOf('pmmc'))('%s is violated in %s', (id, lesson) => {
  expect(foundInSimulator(load(lesson))).toContain(WITH_LEADER[id] ?? id);
});

// A trace shows a forgotten promise only through the acceptor's next action. In the lesson it accepts a lower ballot.
test('a forgotten promise is found as SD-promise-monotone once a lower ballot is promised', () => {
  const lesson = load('bugs/amnesia-np');
  expect(foundInSimulator(lesson)).toContain('SD-promise-monotone');
  expect(foundInTrace(lesson)[0]).toBe('SD-accept-guard');

  const script = [
    { start: { peer: 'S1', seq: 0, value: 'A' } },
    { start: { peer: 'S3', seq: 0, value: 'B' } },
    { deliver: { kind: 'prepare', from: 'S3', to: 'S2' } },
    { kill: 'S2' },
    { restart: 'S2' },
    { deliver: { kind: 'prepare', from: 'S1', to: 'S2' } },
  ];
  const found = (broken) => foundInTrace(scenario(script, { delivery: 'manual', broken }));
  expect(found(['amnesia-np'])).toEqual(['SD-promise-monotone']);
  expect(found([])).toEqual([]);
});
