import { expect, test } from 'vitest';
import { scenario } from '../../scenario/cluster.testkit';
import { findFirstBallotMention } from './firstBallot';

test('a lesson explains its first ballot once', () => {
  const lesson = scenario([
    { say: 'In 1.5 seconds S1 asks.' },
    { say: 'It asks under **12.S3**.' },
    { say: '13.S1 is higher.' },
  ]);
  expect(findFirstBallotMention(lesson)).toEqual({
    text: 'It asks under **12.S3**.',
    name: '12.S3',
    round: '12',
    server: 'S3',
  });
  expect(findFirstBallotMention(scenario([{ say: 'Nobody asks.' }]))).toBeNull();
});
