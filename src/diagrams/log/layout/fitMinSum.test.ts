import { expect, test } from 'vitest';
import { fitConsequence, fitMinSum, toSumNote } from './fitMinSum';

const createSum = (known) => ({
  server: 'S1',
  progressName: 'Done',
  minName: 'Min',
  terms: known.map((done, i) => ({ server: `S${i + 1}`, done, isDecisive: done === 0 })),
  rule: 'lowest',
  min: 1,
  consequence: 'so it forgets only 0',
});

function describeForm(known, logWidth, height) {
  const sum = createSum(known);
  const panels = { logWidth, padding: 0.5, titleTop: 0, headTop: 1.4 + height };
  const form = fitMinSum(sum, panels);
  if (!form) return 'none';
  const terms = form.namesServers ? 'S1: 3' : '3';
  const lines = [
    `${form.lead} ${terms}…`,
    `Min ${form.formula} 1${fitConsequence(sum, form, panels)}`,
  ];
  return `${form.isBoxed ? 'box: ' : ''}${lines.join(form.lineCount === 2 ? ' / ' : ' ')}`;
}

test.each([
  [3, 26, 4, 'box: S1 knows Done S1: 3… / Min = lowest + 1 = 1, so it forgets only 0'],
  [3, 26, 3, 'S1 knows Done S1: 3… / Min = lowest + 1 = 1, so it forgets only 0'],
  [3, 19.5, 3, 'S1 knows Done S1: 3… / Min = lowest + 1 = 1'],
  [3, 17, 3, 'S1 knows S1: 3… / Min = lowest Done + 1 = 1'],
  [3, 32, 1.5, 'S1 knows Done S1: 3… Min = lowest + 1 = 1'],
  [5, 18, 3, 'S1 knows Done 3… / Min = lowest + 1 = 1'],
  [3, 9, 4, 'none'],
  [3, 40, 1, 'none'],
])('with %i servers, a room of %d × %d em shows: %s', (count, width, height, form) => {
  expect(describeForm([3, 2, 0, 2, 2].slice(0, count), width, height)).toBe(form);
});

test('as a sentence, the sum has the same numbers', () => {
  expect(toSumNote(createSum([3, 2, 0])).text).toBe(
    'S1 knows Done 3, 2, 0, so Min = lowest + 1 = 1.',
  );
});
