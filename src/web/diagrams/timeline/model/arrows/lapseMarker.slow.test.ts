import { expect, test } from 'vitest';
import { createBranch } from '#engine/history/branch';
import { getMainViolationPerStep } from '#engine/safety/mainViolation';
import { createRun } from '#engine/scenario/run';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { markLapse } from './lapseMarker.ts';

const { load } = getBundledScenarios('bugs');
const getMoment = (step: number) => ({ step, time: 0 });

test.each([
  ['forget-at-own-Done', 2],
  ['never-steps-down', 1],
  ['no-window', 2],
  ['amnesia-vote', 2],
])('once %s has done harm, no other server than S%i is marked for a rule', (id, server) => {
  const branch = createBranch(createRun(load(`${id}.json`)));
  const hasHarm = () => branch.snapshot.violations.some(({ kind }) => kind === 'outcome');
  while (!hasHarm() && branch.forward());
  const { snapshot, trace } = branch;
  const markers = getMainViolationPerStep(snapshot.violations).map(({ kind, step }) => ({
    kind: kind === 'rule' ? 'rule' : 'violation',
    at: getMoment(step),
    lane: branch.recordAt(step).node,
  }));
  const source = { snapshot, trace, records: branch, vocabulary: 'papers' };
  const marked = markLapse(source, markers, getMoment);
  expect(marked[0].lane).toBe(server);
  expect(marked.slice(1).map(({ kind }) => kind)).not.toContain('rule');
});
