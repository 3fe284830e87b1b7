import { expect, test } from 'vitest';
import { BUG_DESCRIPTIONS } from './bugDescriptions.ts';

const SUMMARIES = Object.entries(BUG_DESCRIPTIONS).flatMap(([protocol, bugs]) =>
  Object.entries(bugs).map(([id, summary]) => ({ protocol, id, summary })),
);

test('every bug’s summary says why the correct rule is needed', () => {
  expect(SUMMARIES.filter(({ summary }) => !/, (because|or|so that) /.test(summary))).toEqual([]);
});

test('a summary uses the papers’ variables only in brackets, after their plain names', () => {
  expect(SUMMARIES.filter(({ summary }) => /(?<!\()\b[nv]_[pa]\b/.test(summary))).toEqual([]);
});
