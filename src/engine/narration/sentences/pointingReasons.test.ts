import { expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { asText, says } from '#testing/captions.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { explainMessage } from './pointingReasons.ts';

function explainAll(run, cursor = run.state().eventIndex) {
  const { trace, records } = run.source();
  return trace.messages
    .filter(({ sentEventIndex }) => sentEventIndex <= cursor)
    .map((message) => [message.message.kind, explainMessage(records, message, cursor, 'papers')]);
}

test.each(PROTOCOL_NAMES)(
  'every message of a Put in %s has a reason at every event',
  (protocol) => {
    const run = openRun({ protocol, peers: 3 });
    run.call();
    run.rest();
    for (let cursor = 1; cursor <= run.state().eventIndex; cursor++)
      for (const [, reason] of explainAll(run, cursor)) expect(reason).toMatch(/[SC]\d.*\.$/);
  },
);

test('a rejected request names the higher ballot, but only once it has arrived', () => {
  const run = openRun({ protocol: 'basic', peers: 3 });
  const start = (node, value) =>
    run.act({ type: 'call', node, request: { type: 'start', seq: 0, value } });
  start(1, 'X');
  start(3, 'Y');
  const before = run.state().eventIndex;
  run.rest();
  const rejection = /^S3 rejects prepare 1\.S1: .*1\.S3/;
  expect(explainAll(run)).toContainEqual(['prepare', expect.stringMatching(rejection)]);
  expect(explainAll(run, before).join()).not.toContain('rejects');
});

test('a promise in a later instance names that instance', () => {
  const run = openRun({ protocol: 'basic', peers: 3 });
  for (const value of ['x', 'y']) {
    run.call(0, 'put', value);
    run.rest();
  }
  expect(explainAll(run)).toContainEqual([
    'prepare',
    asText('Instance 1: S2 promises 1.S1: ', says.firstPromise(), '.'),
  ]);
});
