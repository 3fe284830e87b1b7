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
