import { expect, test } from 'vitest';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { decodeEarlierRuns, encodeEarlierRuns } from './earlierRuns';

/** A run whose only events are crashes of these servers. */
function crash(...nodes) {
  const { session, act } = openRun({ protocol: 'basic', peers: 5 });
  for (const node of nodes) act({ type: 'crash', node });
  const { path } = session.record.getCurrentRun();
  return { path, cursor: path.length };
}

test('an undo history reads back with its cursors, and an empty one is not stored', () => {
  const runs = [crash(), { ...crash(1, 2), cursor: 1 }];
  expect(decodeEarlierRuns(encodeEarlierRuns(runs), crash(3, 4, 5).path)).toEqual(runs);
  expect(encodeEarlierRuns([])).toBeNull();
});

test.each([
  '{',
  '{}',
  '[{"deviations":[],"events":0,"cursor":-1}]',
  '[{"deviations":[7],"events":1,"cursor":0}]',
])('the damaged history %s is ignored', (text) => {
  expect(decodeEarlierRuns(text, crash().path)).toBeNull();
});

test.each([
  { before: [1, 2], latest: [1], skipped: [] },
  { before: [1], latest: [2, 1], skipped: [] },
  { before: [1], latest: [2, 3], skipped: [[2]] },
  {
    before: [1],
    latest: [2, 1, 3, 4],
    skipped: [
      [2, 1],
      [2, 1, 3],
    ],
  },
])(
  'a history in the old format gets the runs between $before and $latest',
  ({ before, latest, skipped }) => {
    const { beforeEachAction } = JSON.parse(encodeEarlierRuns([crash(...before)]));
    expect(decodeEarlierRuns(JSON.stringify(beforeEachAction), crash(...latest).path)).toEqual(
      [before, ...skipped].map((nodes) => crash(...nodes)),
    );
  },
);
