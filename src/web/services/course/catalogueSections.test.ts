import { describe, expect, test } from 'vitest';
import { COURSE_LESSONS, findLesson, listTexts } from '#engine/scenario/course/course';
import { TOUR, TOUR_ID } from '#engine/scenario/course/tour';
import { UNLISTED_IDS } from '#engine/scenario/course/unlisted';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { formatScenarioLength, getAllSections, searchCatalogue } from './catalogueSections.ts';
import { getCourseSections } from './courseSections.ts';
import { getLibrarySections, getScenarioGroups } from './librarySections.ts';

const catalogue = await (await openTestPage('')).session.scenarios.loadFullCatalogue();
const idsOf = (sections) => sections.flatMap(({ entries }) => entries.map(({ id }) => id));
const searchIn = (entries, text) => idsOf(Object.values(searchCatalogue(entries, text)).flat());
const search = (text: string) => searchIn(catalogue, text);
const ALL_IDS = catalogue.map(({ id }) => id).sort();

test('the course lists each lesson once, in order', () => {
  expect(idsOf(getCourseSections(catalogue))).toEqual(COURSE_LESSONS.map(({ id }) => id));
});

describe('the library', () => {
  test('lists once every scenario that is neither unlisted nor in the course, and the tour as one', () => {
    const laterChapters = TOUR.scenarios.slice(1);
    const expected = ALL_IDS.filter(
      (id) => !laterChapters.includes(id) && !UNLISTED_IDS.has(id) && !findLesson(id),
    );
    expect(idsOf(getLibrarySections(catalogue)).sort()).toEqual(expected);
  });

  test('has the recent scenarios first, if they are still listed', () => {
    const [first] = getAllSections(catalogue, ['try-it', 'gone', 'opening', 'pmmc/lease']);
    expect([first.title, idsOf([first])]).toEqual(['Recent', ['try-it', 'pmmc/lease']]);
  });
});

test('Search lists the tour, the course and then the library', () => {
  expect(idsOf(getAllSections(catalogue, []))).toEqual([
    TOUR_ID,
    ...COURSE_LESSONS.map(({ id }) => id),
    ...idsOf(getLibrarySections(catalogue)).filter((id) => id !== TOUR_ID),
  ]);
});

test('the Scenario combobox has every scenario, and the unlisted ones last', () => {
  const groups = getScenarioGroups(catalogue);
  expect(idsOf(groups).sort()).toEqual(ALL_IDS);
  expect(new Set(idsOf(groups.slice(-1)))).toEqual(UNLISTED_IDS);
});

describe('search', () => {
  test('is narrowed by every word, in any letter case', () => {
    expect(search('HOLE multi/ slides')).toEqual(['multi/hole-slides']);
    expect(search('no such thing at all')).toEqual([]);
    expect(search('dslabs/ partition').every((id) => id.startsWith('dslabs/'))).toBe(true);
  });

  test.each([
    ['garbage collection', 8],
    ['at-most-once', 7],
    ['at most once', 7],
    ['noop', 6],
    ['livelock', 4],
    ['consensus', 1],
    ['linearizable', 7],
    ['stale read', 7],
    ['multi-paxos', 9],
    ['learner', 1],
    ['state machine', 1],
    ['lamport', 1],
    ['Chubby', 1],
    ['spanner', 1],
    ['etcd', 1],
    ['Done Min', 8],
    ['two-phase commit', 14],
    ['2pc', 14],
    ['raft', 14],
    ['FLP', 14],
    ['snapshots', 14],
    ['state transfer', 14],
    ['byzantine', 14],
  ])('for "%s" leads to lesson %i first', (text, number) => {
    expect(findLesson(search(text)[0])?.number).toBe(number);
  });

  test.each(['tour', 'ten minutes', 'introduction'])('for "%s" leads to the tour first', (text) => {
    expect(search(text)[0]).toBe(TOUR_ID);
  });

  test('finds a term that only a caption uses, by its synonym', () => {
    const entry = { id: 'a', title: 'A', group: '', says: '', terms: 'ballot, majority' };
    expect(searchIn([entry], 'quorum')).toContain('a');
    expect(searchIn([entry], 'quorum noop')).not.toContain('a');
  });

  test.each(COURSE_LESSONS)(
    'finds lesson $number by its text slides and its recap',
    { tags: ['slow'] },
    (lesson) => {
      const texts = listTexts(lesson).flatMap(({ heading, text }) => [heading, text]);
      for (const text of [...texts, ...lesson.recap]) {
        const words = text.replace(/\(#[^)]*\)/g, '').match(/(?<=^| )[a-z]{7,}\b/gi) ?? [];
        for (const word of words.slice(-1)) expect(search(word), word).toContain(lesson.id);
      }
    },
  );

  test.each([
    ['local acceptor', 'bugs/self-by-network'],
    ['own acceptor', 'bugs/self-by-network'],
    ['PBFT', COURSE_LESSONS[13].id],
  ])('for "%s" finds %s', (text, id) => expect(search(text)).toContain(id));

  test.each(['Bugs', 'Lab tests', 'More scenarios'])('for "%s" lists that category', (name) => {
    const sections = getLibrarySections(catalogue).filter(({ category }) => category === name);
    expect(sections).not.toEqual([]);
    expect(search(name)).toEqual(expect.arrayContaining(idsOf(sections)));
  });

  test('leaves out unlisted scenarios', () => {
    expect(search('pmmc')).toContain('pmmc/lease');
    expect([...UNLISTED_IDS].filter((id) => id.startsWith('pmmc/'))).not.toEqual([]);
    expect(search('pmmc').filter((id) => UNLISTED_IDS.has(id))).toEqual([]);
  });
});

test('a length is given in slides or events', () => {
  const entry = { id: 'a', title: 'A', group: '', says: '' };
  expect(formatScenarioLength({ ...entry, beats: 8 })).toBe('8 slides');
  expect(formatScenarioLength({ ...entry, events: 2 })).toBe('up to you');
  expect(formatScenarioLength({ ...entry, events: 76 })).toBe('76 events');
  expect(formatScenarioLength({ ...entry, events: 1200 })).toBe('about 1200 events');
});
