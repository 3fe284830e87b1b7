import { describe, expect, test } from 'vitest';
import { openTestPage } from '../../app/createPageSession.testkit';
import {
  CATALOGUE_CATEGORIES,
  findNextLesson,
  formatScenarioLength,
  getCatalogueSections,
} from './catalogueSections';

const { catalogue } = (await openTestPage('')).session.scenarios;
const ids = (text: string) =>
  getCatalogueSections(catalogue, text).flatMap(({ entries }) => entries.map(({ id }) => id));

describe('the scenario library', () => {
  test('lists every scenario once, by category', () => {
    const shelves = getCatalogueSections(catalogue);
    expect(ids('').sort()).toEqual(catalogue.map(({ id }) => id).sort());
    expect([...new Set(shelves.map(({ category }) => category))]).toEqual(
      CATALOGUE_CATEGORIES.slice(1),
    );
  });

  test('begins with the introduction, followed by the playgrounds', () => {
    const [start] = getCatalogueSections(catalogue);
    expect(start?.entries.map(({ id }) => id)).toEqual([
      'introduction',
      'opening',
      'try-it',
      'two-proposals',
      'multi/kill-the-leader',
    ]);
  });

  test('lists harmless bugs last', () => {
    const last = getCatalogueSections(catalogue).at(-1);
    expect(last?.entries.every(({ breaks }) => breaks === 'nothing')).toBe(true);
  });

  test('is narrowed by every word, in any letter case', () => {
    expect(ids('HOLE slides')).toEqual(['multi/hole-slides']);
    expect(ids('no such thing at all')).toEqual([]);
    expect(ids('dslabs partition').every((id) => id.startsWith('dslabs/'))).toBe(true);
  });

  test('has the recent ones first, unless something is searched for', () => {
    const recent = ['multi/split-leader', 'gone-since', 'opening'];
    const [first] = getCatalogueSections(catalogue, '', recent);
    expect(first).toMatchObject({ category: 'Recent' });
    expect(first?.entries.map(({ id }) => id)).toEqual(['multi/split-leader', 'opening']);
    expect(getCatalogueSections(catalogue, 'leader', recent)[0]?.category).not.toBe('Recent');
  });
});

describe('the next lesson', () => {
  test('leads from the introduction through the whole course, and ends', () => {
    const lessonIds: string[] = [];
    for (let id = 'introduction'; id; id = findNextLesson(catalogue, id)?.id ?? '')
      lessonIds.push(id);
    expect(lessonIds).toHaveLength(catalogue.filter(({ course }) => course !== undefined).length);
  });

  test('after a scenario outside the course is the first lesson', () => {
    expect(findNextLesson(catalogue, 'bugs/gives-up')?.id).toBe('introduction');
    expect(findNextLesson(catalogue, null)?.id).toBe('introduction');
    expect(findNextLesson([], null)).toBeUndefined();
  });
});

test('a length is given in slides or events', () => {
  const entry = { id: 'a', title: 'A', group: '', says: '' };
  expect(formatScenarioLength({ ...entry, beats: 8 })).toBe('8 slides');
  expect(formatScenarioLength({ ...entry, events: 2 })).toBe('up to you');
  expect(formatScenarioLength({ ...entry, events: 76 })).toBe('76 events');
  expect(formatScenarioLength({ ...entry, events: 1200 })).toBe('about 1200 events');
});
