import { expect, test } from 'vitest';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { getLogRow } from './logRow.ts';
import { findMinSum } from './minSum.ts';

/** S1's sum in a new run, if it had heard these numbers and had this Min. */
function findSum(protocol, heard, firstKept, neededCount?) {
  const { snapshot, scenario } = openRun({ protocol, peers: heard.length }).state();
  const labels = getProtocolLabels(protocol);
  const row = getLogRow(snapshot, 1, { labels, settings: scenario.cluster });
  const heardProgress = heard.map((slot, i) => ({ server: i + 1, slot }));
  return findMinSum({ snapshot, scenario, labels, sumServers: [1] }, [
    { ...row, heardProgress, neededCount, progress: { ...row.progress, firstKept } },
  ]);
}

test.each([
  ['basic', [2, 2, null], 0, null],
  ['basic', [3, 2, 0], 1, 'so it forgets entry 0'],
  ['basic', [3, 1, 2], 2, 'so it forgets up to 1'],
  ['basic', [7, 7, 7], 8, 'so it forgets up to 7'],
  ['multi', [2, null, 2], 1, null],
  ['multi', [3, 2, 1], 2, 'so it clears entry 1'],
  // These words belong to the sum above the log.
  ['multi', [2, 3, 3], 3, 'so it clears up to 2'],
])(
  'in %s, a server that knows %j has Min %i, and adds: %s',
  (protocol, heard, min, consequence) => {
    expect(findSum(protocol, heard, min)).toMatchObject({ rule: 'lowest', min, consequence });
  },
);

test.each([
  [[3, 2, 0], 1, undefined, 'lowest', ['S3']],
  [[1, 1, 4], 2, undefined, 'lowest', ['S1', 'S2']],
  [[3, 2, 0], 3, 2, '2nd highest', ['S2']],
  [[1, 5, 4, 0, 2], 3, 3, '3rd highest', ['S5']],
])('of %j, Min %i with %s needed follows from the %s', (heard, min, needed, rule, marked) => {
  const sum = findSum('basic', heard, min, needed);
  expect(sum.rule).toBe(rule);
  expect(sum.terms.filter((term) => term.isDecisive).map((term) => term.server)).toEqual(marked);
});

test.each([0, 2])('numbers that do not give the real Min of %i have no sum', (min) => {
  expect(findSum('basic', [3, 2, 0], min)).toBeUndefined();
});
