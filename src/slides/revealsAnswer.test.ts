import { expect, test } from 'vitest';
import { revealsAnswer } from './revealsAnswer';

test.each([
  ['Which value does S1 propose?', ['Banana: one report is enough', 'Apple'], 'banana', true],
  ['Which value does it carry?', ['k+=b', '**k=a**'], 'k=a', true],
  ['What is chosen?', ['Abort', 'Commit'], 'commit', true],
  ['Banana is chosen. What does S2 do?', ['Keeps banana', 'Accepts'], 'banana', false],
  ['What does it carry?', ['k+=a, which is chosen', 'The no-op'], 'k+=a', false],
  ['What does S1 do with X?', ['It waits for the next vote', 'It steps down'], 'X', false],
])('%s %j, with %s chosen: %s', (question, options, label, expected) => {
  expect(revealsAnswer({ step: 0, question, options, answer: 0, because: '' }, label)).toBe(
    expected,
  );
});

test('nothing is hidden while no question is asked', () => {
  expect(revealsAnswer(null, 'X')).toBe(false);
});
