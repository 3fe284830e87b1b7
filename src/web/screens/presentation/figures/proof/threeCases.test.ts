import { expect, test } from 'vitest';
import { renderPhrase } from '#protocols/shared/phrase';
import { buildThreeCases } from './threeCases.ts';

const cases = buildThreeCases((text) => renderPhrase(text));

test('the proposer keeps its own value only if the earlier one is not reported', () => {
  expect(cases.map(({ title, proposal }) => [title, proposal.text])).toEqual([
    ['Ann is chosen', 'Ann'],
    ['Not chosen, but reported', 'Ann'],
    ['Not chosen, not reported', 'Bob'],
  ]);
});

test('its majority has the same votes in the first two cases, and none in the third', () => {
  const seen = cases.map(({ votes: { rows, tinted } }) =>
    tinted.map((i) => rows[0].cells[i].value?.text),
  );
  expect(seen).toEqual([
    ['Ann', undefined],
    ['Ann', undefined],
    [undefined, undefined],
  ]);
});
