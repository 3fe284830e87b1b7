import { expect, test } from 'vitest';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import {
  createExperimentScenario,
  getExperiments,
  playExperiment,
} from '../../experiments/experiments.ts';
import { getReadingMs } from './readingTime.ts';

test('a request ends an experiment that stops only at its captions, so Play gives each phase its reading time', () => {
  const experiment = getExperiments('basic').find(({ id }) => id === 'garbageCollection');
  const run = openRun({ protocol: 'basic' });
  const scenario = createExperimentScenario(experiment, { protocol: 'basic', peers: 3 });
  playExperiment(run.session, scenario);
  run.call();
  run.session.playback.autoplay();

  // The request's caption was read while paused, and the outcome is read at rest.
  const phases = run.playOut().slice(1, -1);
  expect(phases.length).toBeGreaterThanOrEqual(3);
  for (const { text, ms } of phases) expect(ms, text).toBeGreaterThanOrEqual(getReadingMs(text));
});
