import { expect, test } from 'vitest';
import { phrase, renderPhrase } from '#protocols/shared/phrase';
import { nameValue } from '#protocols/shared/ruleText';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { start } from '#testing/engine/scenario/cluster.testkit';
import { toSentence } from './toSentence.ts';

test('a Put is told in short sentences', () => {
  const run = openRun({});
  run.call();
  run.session.playback.showPhaseCaption();
  expect([run.caption(), ...run.goByPhase().map(({ caption }) => caption)]).toEqual([
    'C1 sends the request a=x to S1.',
    'S1 proposes a=x in instance 0 and sends prepare.',
    'A majority promised, so S1 sends accept for a=x.',
    'A majority accepted, so a=x is now chosen.',
    'S1 learns that a=x is chosen.',
    'S1 has applied a=x and replies to C1.',
    'C1 gets a reply from S1: a=x succeeded.',
  ]);
});

test('two steps of a round at one instant are told in their order', () => {
  const run = openRun({ peers: 1 });
  run.call();
  expect(run.goByPhase(1)[0].caption).toBe(
    'a=x is now chosen in instance 0, and S1 learns that a=x is chosen.',
  );
});

test('a no-op has an article in every phase', () => {
  const run = openRun({});
  run.act(start(1, 0, 'no-op'));
  run.session.playback.showPhaseCaption();
  expect([run.caption(), ...run.goByPhase(3).map(({ caption }) => caption)]).toEqual([
    'S1 proposes a no-op in instance 0 and sends prepare.',
    'S1’s majority reported no vote, so S1 sends accept for the no-op.',
    'A majority accepted, so the no-op is now chosen.',
    'S1 learns that the no-op is chosen.',
  ]);
});

test.each([
  ['no-op', 'The no-op is now chosen.'],
  ['pear', 'pear is now chosen.'],
])('a sentence can begin with the value %s', (value, expected) => {
  expect(renderPhrase(toSentence(phrase`${nameValue(value)} is now chosen`))).toBe(expected);
});
