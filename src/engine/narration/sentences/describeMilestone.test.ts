import { expect, test } from 'vitest';
import { phrase, renderPhrase } from '#protocols/shared/phrase';
import { nameValue } from '#protocols/shared/ruleText';
import { asText, says } from '#testing/captions.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { start } from '#testing/engine/scenario/cluster.testkit';
import { toSentence } from './toSentence.ts';

test('a Put is told in short sentences', () => {
  const run = openRun({});
  run.call();
  run.session.playback.showPhaseCaption();
  expect([run.caption(), ...run.goByPhase().map(({ caption }) => caption)]).toEqual([
    asText(says.requestSent({ client: 'C1', value: 'a=x' }), ' to S1.'),
    asText(
      says.proposes({ server: 'S1', value: 'a=x', place: 'instance 0' }),
      ' and sends prepare.',
    ),
    asText(says.majorityPromised(), ', so ', says.acceptSent({ server: 'S1', value: 'a=x' }), '.'),
    asText(says.majorityAccepted({ value: 'a=x' }), '.'),
    asText(says.learnsChosen({ server: 'S1', value: 'a=x' }), '.'),
    'S1 has applied a=x and replies to C1.',
    asText(
      says.replyReceived({ client: 'C1', server: 'S1' }),
      ': ',
      says.answered({ value: 'a=x' }),
      '.',
    ),
  ]);
});

test('two steps of a round at one instant are told in their order', () => {
  const run = openRun({ peers: 1 });
  run.call();
  expect(run.goByPhase(1)[0].caption).toBe(
    asText(
      says.nowChosen({ value: 'a=x', place: 'instance 0' }),
      ', and ',
      says.learnsChosen({ server: 'S1', value: 'a=x' }),
      '.',
    ),
  );
});

test('a no-op has an article in every phase', () => {
  const run = openRun({});
  run.act(start(1, 0, 'no-op'));
  run.session.playback.showPhaseCaption();
  expect([run.caption(), ...run.goByPhase(3).map(({ caption }) => caption)]).toEqual([
    asText(
      says.proposes({ server: 'S1', value: 'a no-op', place: 'instance 0' }),
      ' and sends prepare.',
    ),
    asText(
      'S1’s majority reported no vote, so ',
      says.acceptSent({ server: 'S1', value: 'the no-op' }),
      '.',
    ),
    asText(says.majorityAccepted({ value: 'the no-op' }), '.'),
    asText(says.learnsChosen({ server: 'S1', value: 'the no-op' }), '.'),
  ]);
});

test.each([
  ['no-op', 'The no-op wins.'],
  ['pear', 'pear wins.'],
])('a sentence can begin with the value %s', (value, expected) => {
  expect(renderPhrase(toSentence(phrase`${nameValue(value)} wins`))).toBe(expected);
});
