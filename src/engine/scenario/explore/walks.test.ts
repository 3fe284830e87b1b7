import { expect, test } from 'vitest';
import {
  createExploreRequest,
  runExploration,
  START_SCRIPTS,
} from '#testing/engine/scenario/requests.testkit';

const request = createExploreRequest(START_SCRIPTS.basic, { broken: ['keep-own-value'] });

test('a run counts as the shortest only when all shorter ones were tried', {
  tags: ['slow'],
}, () => {
  expect(runExploration(request)).toMatchObject({ verdict: 'violation', phase: 'breadth' });
  expect(runExploration({ ...request, bounds: { states: 5 } })).toMatchObject({
    verdict: 'violation',
    phase: 'walks',
  });
});

test('the walks of a second worker find what a search of few states does not', () => {
  const few = { ...request, bounds: { states: 5 }, shortest: false };
  const none = { count: 0, length: 0, seconds: 0 };
  expect(runExploration(few, none).verdict).toBe('bounded');
  expect(runExploration({ ...few, onlyWalks: true }, none).verdict).toBe('violation');
});
