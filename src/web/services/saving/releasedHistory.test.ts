import { expect, test } from 'vitest';
import { writeDeviations } from '#engine/scenario/sharing/link/linkBody';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { decodeReleasedHistory } from './releasedHistory.ts';

/** A run whose only events are crashes of these servers. */
function crash(...nodes) {
  const { session, act } = openRun({ protocol: 'basic', peers: 5 });
  for (const node of nodes) act({ type: 'crash', node });
  const { path } = session.record.getCurrentRun();
  return { path, cursor: path.length };
}

const encode = ({ path, cursor }) => ({
  deviations: writeDeviations(path.deviations),
  events: path.length,
  cursor,
});

const decode = (stored, latest) =>
  decodeReleasedHistory(JSON.stringify(stored), latest.path).actions.map(
    ({ tree, eventIndex }) => ({
      path: tree.entries[0].path,
      cursor: eventIndex,
    }),
  );

test('an undo history reads back with its cursors', () => {
  const runs = [crash(), { ...crash(1, 2), cursor: 1 }];
  expect(decode({ beforeEachAction: runs.map(encode) }, crash(3, 4, 5))).toEqual(runs);
});

test.each([
  '{',
  '{}',
  '[{"deviations":[],"events":0,"cursor":-1}]',
  '[{"deviations":[7],"events":1,"cursor":0}]',
])('the damaged history %s is refused', (text) => {
  expect(() => decodeReleasedHistory(text, crash().path)).toThrow();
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
    expect(decode([encode(crash(...before))], crash(...latest))).toEqual(
      [before, ...skipped].map((nodes) => crash(...nodes)),
    );
  },
);
