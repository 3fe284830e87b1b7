import { describe, expect, test } from 'vitest';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { getAvailableBugs } from './bugCatalogue.ts';
import { getBugLessonId } from './bugLesson.ts';
import type { Scenario } from './format/index.ts';
import type { Snapshot } from './run.ts';
import { runToVerdict } from './verdict.ts';

// Basic Paxos and replica bugs apply to any edition: their lessons, written for edition 1, end the
// same way in edition 2.

const { load } = getBundledScenarios('bugs');

/** This lesson spreads Done by starting a decided instance, which sends nothing in edition 2. */
const MAX_SINKS = [
  ...['S2', 'S3'].map((peer) => ({ done: { peer, seq: 0 } })),
  { start: { peer: 'S1', seq: 0, value: 'A' } },
  { run: 200 },
  { expect: { max: { peer: 'S1', is: 0 } } },
  { done: { peer: 'S1', seq: 0 } },
  { expect: { max: { peer: 'S1', is: -1 } } },
];

function loadLesson(id: string): Scenario {
  if (id === 'max-from-live-records') return scenario(MAX_SINKS, { broken: [id] });
  return load(`${getBugLessonId('basic', id).replace(/^bugs\//, '')}.json`);
}

describe.each([
  { edition: 2 },
  { edition: 2, announce: 'until-answered', tellDone: 'all' },
] as const)('with %j', (settings) => {
  test.each(getAvailableBugs({ protocol: 'basic', clerks: 1 }))('$id', ({ id, breaks }) => {
    const { cluster, ...lesson } = loadLesson(id);
    let end: Snapshot | null = null;
    const verdict = runToVerdict(
      { ...lesson, cluster: { ...cluster, ...settings } },
      (snapshot) => {
        end = snapshot;
      },
    );
    expect(verdict).toMatchObject({ verdict: 'pass' });
    const broken = (end as Snapshot | null)?.violations.map(({ property }) => property);
    if (breaks === null) expect(broken).toEqual([]);
    else expect(broken).toContain(breaks);
  });
});
