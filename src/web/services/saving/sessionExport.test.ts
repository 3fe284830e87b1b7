import { expect, test } from 'vitest';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { getRecordedRun } from './sessionExport.ts';

test('an export has the branch from its first event to its last, wherever the cursor is', () => {
  const run = openRun({});
  for (const type of ['crash', 'restart', 'pause']) run.act({ type, node: 2 });
  run.session.playback.seek(1);
  const { steps } = getRecordedRun(run.session);
  expect(steps.map(({ event }) => event.type)).toEqual(['crash', 'restart', 'pause']);
});
