import { expect, test } from 'vitest';
import { openRun } from '#testing/engine/narration/clicks.testkit';

/** The caption after C3 has read x from S3, which is cut off from these later writes. */
function readStaleValue(...batches) {
  const run = openRun({ clerks: 3 });
  run.call(0, 'put', 'x');
  run.rest();
  run.act({ type: 'partition', groups: [[1, 2], [3]] });
  for (const writes of batches) {
    for (const [client, [op, value]] of writes.entries()) run.call(client, op, value);
    run.rest();
    // Calls of different clients that touch at one instant count as concurrent.
    run.step(3);
  }
  run.act({ type: 'rules', broken: ['local-read'] });
  run.call(2, 'get', '');
  run.goByPhase();
  return run.caption();
}

test.each([
  ['y', [[['put', 'y']]]],
  ['xy', [[['append', 'y']]]],
  ['zu', [[['put', 'y']], [['put', 'z']], [['append', 'u']]]],
])('a stale Get should have returned %s', (value, batches) => {
  expect(readStaleValue(...batches)).toContain(
    `Get returned x, which is not linearizable: it should have returned ${value}.`,
  );
});

test('after two writes at once, either value was possible, so none is named', () => {
  const writes = ['y', 'z'].map((value) => ['put', value]);
  expect(readStaleValue(writes)).toContain('Get returned x, which is not linearizable.');
});
