import { expect, test } from 'vitest';
import { getStripRoles } from '#engine/session/views/stripRoles';
import { getSubject } from '#engine/session/views/subject';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { describeAction } from './machineWords.ts';

test.each([
  ['basic', ['S1 prepares', 'S2 promises 1.S3', 'S3 rejects 1.S1', 'S2 accepts 1.S3']],
  ['multi', ['S2 accepts 1.S2', 'S2 decides']],
  ['pmmc', ['S1 accepts 0.S3']],
])('%s: the row says what a server does, with the ballot of the message', (protocol, expected) => {
  const run = openRun({ protocol, peers: 3, clerks: 3 });
  run.call(0);
  run.call(2);
  const actions = new Set();
  for (let i = 0; i < 40; i++) {
    run.step();
    const subject = getSubject(run.state());
    for (const role of getStripRoles(subject, run.session.record))
      actions.add(describeAction(role, subject.server));
  }
  expect([...actions]).toEqual(expect.arrayContaining(expected));
});
