import { expect, test } from 'vitest';
import {
  askAcceptors,
  CHOSEN_TABLE,
  INDUCTION_TABLE,
  listBallots,
  MAJORITIES,
  NOT_CHOSEN_TABLE,
} from './proofTables.ts';

test.each([
  ['a value is chosen', CHOSEN_TABLE, ['Bob', 'Ann chosen'], []],
  ['a minority has voted since', INDUCTION_TABLE, ['Bob', 'Ann chosen', 'Ann'], []],
  ['nothing is chosen', NOT_CHOSEN_TABLE, ['Bob', 'Ann'], [[2, 3, 4]]],
])('the majorities that let Bob through when %s', (_, table, ballots, forBob) => {
  expect(
    listBallots(table).map(({ value, isChosen }) => (isChosen ? `${value} chosen` : value)),
  ).toEqual(ballots);
  const leadingTo = (value: string) =>
    MAJORITIES.filter((majority) => askAcceptors(table, majority).proposal === value);
  expect(leadingTo('Bob')).toEqual(forBob);
  expect(leadingTo('Ann')).toHaveLength(10 - forBob.length);
});

test('two promises are not enough to propose', () => {
  expect(askAcceptors(CHOSEN_TABLE, [3, 4]).proposal).toBeNull();
});
