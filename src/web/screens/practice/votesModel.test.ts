import { expect, test } from 'vitest';
import { renderPhrase } from '#protocols/shared/phrase';
import { buildVotesModel } from './votesModel.ts';

test.each([
  ['promise', undefined, 'Ann'],
  ['accept', 'Bob', 'Bob'],
])('a cell that is selected to %s %s shows %s', (verb, value, expected) => {
  const table = [{ ballot: 1, value: 'Ann' }, null, null];
  const selection = { acceptors: [0], verb, value };
  const { rows } = buildVotesModel(
    { size: 3, table, frames: [], activeBallot: 1, selection },
    renderPhrase,
  );
  expect(rows[0].cells[0].value.text).toBe(expected);
});
