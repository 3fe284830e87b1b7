import { expect, test } from 'vitest';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { getLogProgress } from './logMarkers.ts';
import { findMinStanding } from './minStanding.ts';

test('a server is behind until it is done with the instance at Min, and then only unheard', () => {
  const run = openRun({ protocol: 'basic', peers: 3 });
  run.call();
  run.goByPhase();
  const standings = new Set();
  for (let at = 0; at <= run.state().eventIndex; at++) {
    const snapshot = run.session.record.snapshotAt(at);
    const { min, holders } = findMinStanding(snapshot, run.state().scenario.cluster);
    const holder = holders.find(({ server }) => server === 3);
    const isDone = getLogProgress(snapshot, 3).done === min;
    if (holder) standings.add(`${isDone ? 'done' : 'not done'}: ${holder.cause}`);
  }
  expect([...standings]).toEqual(['not done: behind', 'done: unheard']);
});
