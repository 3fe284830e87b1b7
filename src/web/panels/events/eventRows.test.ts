import { describe, expect, test } from 'vitest';
import {
  createFoldedEventRows,
  createMatchingEventRows,
  createPlainEventRows,
  type EventRows,
} from './eventRows.ts';

/** One character per event; a dot is a routine event. */
function linesOf(
  events: string,
  open: number | null = null,
  least = 2,
  eventIndex = events.length,
) {
  const branch = {};
  return createFoldedEventRows(branch, eventIndex, open, least, (at) => events[at - 1] === '.');
}

const shown = (lines: EventRows): string[] =>
  Array.from({ length: lines.count }, (_, nth) => {
    const { first, last, folded } = lines.at(nth);
    return `${first}${last > first ? `-${last}` : ''}${folded ? ' folded' : ''}`;
  });

describe('the rows of the event list', () => {
  test('fold consecutive routine events', () => {
    expect(shown(linesOf('a...b.c'))).toEqual(['1', '2-4 folded', '5', '6', '7']);
  });

  test('fold even a single one when heartbeats are hidden', () => {
    expect(shown(linesOf('a.b', null, 1))).toEqual(['1', '2 folded', '3']);
  });

  test('show each event of the expanded row', () => {
    expect(shown(linesOf('a...b..', 3))).toEqual(['1', '2', '3', '4', '5', '6-7 folded']);
    expect(shown(linesOf('a.b', 2, 1))).toEqual(['1', '2', '3']);
  });

  test('end at the cursor', () => {
    expect(shown(linesOf('a...b', null, 2, 3))).toEqual(['1', '2-3 folded']);
    expect(shown(linesOf('a', null, 2, 0))).toEqual([]);
  });

  test.each([null, 3, 5, 7])('map an event to its row, with %s expanded', (open) => {
    const events = 'a...b..c';
    const lines = linesOf(events, open);
    for (let eventIndex = 1; eventIndex <= events.length; eventIndex++) {
      const { first, last } = lines.at(lines.indexOf(eventIndex));
      expect(first <= eventIndex && eventIndex <= last).toBe(true);
    }
  });

  test('grow with their branch, and are rebuilt after a fork', () => {
    const [branch, fork] = [{}, {}];
    const isRoutine = (events: string) => (at: number) => events[at - 1] === '.';
    expect(shown(createFoldedEventRows(branch, 2, null, 2, isRoutine('a..')))).toEqual(['1', '2']);
    expect(shown(createFoldedEventRows(branch, 3, null, 2, isRoutine('a..')))).toEqual([
      '1',
      '2-3 folded',
    ]);
    expect(shown(createFoldedEventRows(fork, 3, null, 2, isRoutine('a.b')))).toEqual([
      '1',
      '2',
      '3',
    ]);
  });

  test('are one per event when nothing is folded', () => {
    expect(shown(createPlainEventRows(3))).toEqual(['1', '2', '3']);
    expect(createPlainEventRows(3).indexOf(2)).toBe(1);
  });

  test('are only the matches up to the cursor when filtered', () => {
    const lines = createMatchingEventRows([2, 5, 9], 8);
    expect(shown(lines)).toEqual(['2', '5']);
    expect([1, 2, 4, 5, 8].map((at) => lines.indexOf(at))).toEqual([0, 0, 0, 1, 1]);
    expect(lines.moveBy(8, -1)).toBe(5);
    expect(lines.moveBy(5, -1)).toBe(2);
    expect(lines.moveBy(2, 1)).toBe(5);
    expect(lines.moveBy(3, 1)).toBe(5);
    expect(lines.moveBy(5, 7)).toBe(5);
    expect(lines.moveBy(2, -7)).toBe(2);
  });
});
