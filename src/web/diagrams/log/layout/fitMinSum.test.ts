import { expect, test } from 'vitest';
import { fitMinSum, toSumNote } from './fitMinSum.ts';

function createSum(known) {
  const lowest = known.includes(null) ? null : Math.min(...known);
  return {
    server: 'S1',
    progressName: 'Done',
    minName: 'Min',
    terms: known.map((done, i) => ({ server: `S${i + 1}`, done, isDecisive: done === lowest })),
    rule: 'lowest',
    min: (lowest ?? -1) + 1,
    consequence: lowest === null ? null : 'so it forgets only 0',
  };
}

function describeForm(known, logWidth, height) {
  const sum = createSum(known);
  const panels = { logWidth, padding: 0.5, titleTop: 0, headTop: 1.4 + height };
  const form = fitMinSum(sum, panels);
  if (!form) return 'none';
  const lines = [`${form.lead} …`, `${form.owner}Min ${form.formula} ${sum.min}${form.ending}`];
  return `${form.isBoxed ? 'box: ' : ''}${lines.join(form.lineCount === 2 ? ' / ' : ' ')}`;
}

test.each([
  [[3, 2, 0], 26, 4, 'box: Done, as S1 last heard … / Min = lowest + 1 = 1, so it forgets only 0'],
  [[3, 2, 0], 26, 3, 'Done, as S1 last heard … / Min = lowest + 1 = 1, so it forgets only 0'],
  [[3, 2, 0], 19.5, 3, 'S1 last heard … / Min = lowest Done + 1 = 1'],
  [[3, 2, 0], 16, 3, 'Last heard … / S1’s Min = lowest Done + 1 = 1'],
  [[3, 2, 0], 32, 1.5, 'S1 last heard … Min = lowest Done + 1 = 1'],
  [[3, 2, null], 26, 3, 'Done, as S1 last heard … / Min stays 0: no Done from S3'],
  [[3, 2, null], 19, 3, 'S1 last heard … / Min stays 0: no Done from S3'],
  [[3, 2, 0, 2, 2], 18, 3, 'none'],
  [[3, 2, 0], 9, 4, 'none'],
  [[3, 2, 0], 40, 1, 'none'],
])('for %j, a room of %d × %d em shows: %s', (known, width, height, form) => {
  expect(describeForm(known, width, height)).toBe(form);
});

test.each([
  [[3, 3, 0], 'S1 last heard Done 3 for S1 and S2, 0 for S3, so Min = lowest + 1 = 1.'],
  [[0, 0, 0], 'S1 last heard Done 0 for all, so Min = lowest + 1 = 1.'],
  [[1, 0, null], 'S1 last heard Done 1 for S1, 0 for S2, none for S3, so Min stays 0.'],
])('as a sentence, the sum of %j names each server', (known, text) => {
  expect(toSumNote(createSum(known)).text).toBe(text);
});

const withLeader = (known) => ({
  ...createSum(known),
  progressName: 'Applied',
  progressVerb: 'applied',
  minName: 'First kept',
});

test.each([
  [
    [4, 4, 1],
    'S1 last heard that S1 and S2 have applied up to 4 and S3 up to 1, so its first kept slot is 2.',
  ],
  [[1, 1, 1], 'S1 last heard that all have applied up to 1, so its first kept slot is 2.'],
  [[1, null, null], 'S1 has no report from S2 and S3, so its first kept slot is 0.'],
])('with a leader, the sentence on %j uses no label as a noun', (known, text) => {
  expect(toSumNote(withLeader(known)).text).toBe(text);
});

test.each([
  [30, { unheard: 'none', ending: ': no report from S2 and S3' }],
  [19, { unheard: '?', ending: ' until S1 hears more' }],
])('with a leader, a sum of %i em says what it waits for', (logWidth, form) => {
  const panels = { logWidth, padding: 0.5, titleTop: 0, headTop: 4.4 };
  expect(fitMinSum(withLeader([1, null, null]), panels)).toMatchObject(form);
});
