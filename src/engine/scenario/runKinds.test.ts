import { expect, test } from 'vitest';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { withSlideStepping } from '../../web/services/course/playlists.ts';
import { isExercise, isExperiment, isLesson, isPuzzle } from './runKinds.ts';

const KINDS = { isPuzzle, isExercise, isExperiment, isLesson };
const listKinds = (scenario) => Object.keys(KINDS).filter((name) => KINDS[name](scenario));

test.each([
  ['puzzles/two-leaders', 'isPuzzle'],
  ['course/04-dueling-proposers-exercise', 'isExercise'],
  ['course/06-holes', 'isLesson'],
])('%s is of one kind', (id, kind) => {
  expect(listKinds(loadBundled(id))).toEqual([kind]);
});

test('an experiment in a playlist is also a lesson', () => {
  const experiment = { ...loadBundled('course/06-holes'), playback: { slideButtons: false } };
  expect(listKinds(experiment)).toEqual(['isExperiment']);
  expect(listKinds(withSlideStepping(experiment))).toEqual(['isExperiment', 'isLesson']);
});
