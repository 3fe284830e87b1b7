import { expect, test } from 'vitest';
import { scenario } from '../cluster.testkit';
import { recordRun } from '../exports/recordedRun';
import type { Scenario } from '../format';
import { shippedIn } from '../shipped.testkit';
import { foreignLines, onlyTrace, textOf } from './foreign.testkit';
import { judgeForeign } from './judge';
import { FOREIGN_PROPERTIES } from './properties';
import { readForeignTrace } from './read';
import { sameMistakes } from './sameMistake';

const load = (story: string) => shippedIn('.').load(`${story}.json`);

/** What the trace checker finds in a run, written down as a student's servers would. */
function foundInTrace(played: Scenario): readonly string[] {
  const [, ...lines] = foreignLines(recordRun(played));
  const text = textOf([{ kind: 'cluster', complete: true }, ...lines]);
  return judgeForeign(onlyTrace(readForeignTrace(text))).violations.map(({ property }) => property);
}

/** What the simulator finds, which also sees the servers' state. */
function foundInSimulator(played: Scenario): readonly string[] {
  return (
    recordRun(played)
      .steps.at(-1)
      ?.after.violations.map(({ property }) => property) ?? []
  );
}

const linksOf = (protocol) =>
  FOREIGN_PROPERTIES.flatMap(({ id }) =>
    sameMistakes(protocol, id).map(({ story }) => [id, story]),
  );

const isAmnesia = ([id, story]) => id === 'SD-promise-monotone' && story === 'bugs/amnesia-np';

test.each(['basic', 'multi'] as const)('%s: every property links to a story', (protocol) => {
  expect(FOREIGN_PROPERTIES.filter(({ id }) => sameMistakes(protocol, id).length === 0)).toEqual(
    [],
  );
});

test.each([...linksOf('basic'), ...linksOf('multi')].filter((link) => !isAmnesia(link)))(
  '%s is found in the trace of %s',
  (id, story) => {
    expect(foundInTrace(load(story))).toContain(id);
  },
);

/** The simulator's names for these properties in protocols with a leader. */
const WITH_LEADER = {
  'SD-accept-guard': 'MP-accept-guard',
  'SD-quorum-distinct': 'MP-quorum',
  'SD-P2c': 'MP-safe-command',
};

// The test kit cannot write traces of PMMC.
test.each(linksOf('pmmc'))('%s is violated in %s', (id, story) => {
  expect(foundInSimulator(load(story))).toContain(WITH_LEADER[id] ?? id);
});

// A trace shows a forgotten promise only through what the acceptor does next. In the story it accepts a lower ballot.
test('a forgotten promise is found as SD-promise-monotone once a lower ballot is promised', () => {
  const story = load('bugs/amnesia-np');
  expect(foundInSimulator(story)).toContain('SD-promise-monotone');
  expect(foundInTrace(story)[0]).toBe('SD-accept-guard');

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
