// @vitest-environment happy-dom
import { describe, expect, test } from 'vitest';
import { findLesson } from '#engine/scenario/course/course';
import { GLOSSARY } from '#engine/scenario/course/glossary';
import { PUZZLES } from '#engine/scenario/course/puzzles';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { offerExperiments } from '../../services/commands/offeredExperiments.ts';
import { EXPERIMENT_TOPICS, LAB_NAMES, PUZZLE_TOPICS } from '../../services/course/searchTopics.ts';
import { isCommand, searchEverything } from './resultGroups.ts';
import * as commands from './searchCommands.ts';

const { session } = await openTestPage('view=sandbox');
const { session: withLeader } = await openTestPage('view=sandbox&scenario=multi/kill-the-leader');
const catalogue = await session.scenarios.loadFullCatalogue();

function nameOf(result) {
  if (isCommand(result)) return result.label;
  const lesson = findLesson(result.id);
  return lesson ? `lesson ${lesson.number}` : result.id;
}

const search = (query, page = session) =>
  searchEverything(page, catalogue, query, commands).flatMap(({ entries }) => entries.map(nameOf));

const listExperiments = (page) => offerExperiments(page, page.store.getState().scenario.cluster);

test.each([
  ['partition', ['lesson 2', 'Split the network']],
  ['parti', ['lesson 2', 'Split the network']],
  ['min', ['lesson 8', 'Block garbage collection', 'puzzles/min']],
  ['hole', ['lesson 6']],
  ['split', ['Split the network']],
  ['kill', ['Crash server S1']],
  ['crash s2', ['Crash server S2']],
  ['make a hole', ['Make a hole']],
  ['PutAppend()', ['lesson 5']],
  ['AMOApplication', ['lesson 7']],
  ['what happens to missing entries when the leader changes?', ['lesson 10']],
  ['what if a new leader finds empty slots', ['lesson 10']],
  ['duel', ['Duel']],
  ['dark', ['Use the dark theme']],
  ['share', ['Share']],
])('"%s" begins with %j', (query, first) => {
  expect(search(query).slice(0, first.length)).toEqual(first);
});

test.each([
  ['gc', 'Block garbage collection'],
  ['quorum', 'Split the network'],
  ['dueling proposers', 'Race two proposers'],
  ['can two proposers duel for ever?', 'Duel'],
  ['backoff', 'Duel'],
  ['duel', 'lesson 4'],
  ['split brain', 'puzzles/two-leaders'],
  ['persistence', 'puzzles/lost-vote'],
  ['linearizability', 'puzzles/stale-read'],
])('"%s" finds %s', (query, name) => expect(search(query)).toContain(name));

test('a glossary term leads to the lesson that teaches it', { tags: ['slow'] }, () => {
  // "duel" names an experiment, whose group therefore comes before the lessons.
  for (const { term, synonyms = [], lesson } of GLOSSARY)
    for (const name of [term, ...synonyms].filter((one) => one !== 'duel'))
      expect(search(name)[0], name).toBe(`lesson ${lesson}`);
});

test('each of the labs’ names finds its lesson', { tags: ['slow'] }, () => {
  for (const [lesson, names] of Object.entries(LAB_NAMES))
    for (const name of names.split(' ')) expect(search(name), name).toContain(`lesson ${lesson}`);
});

test('the groups go from lessons to lab tests', () => {
  const listGroups = (query) =>
    searchEverything(session, catalogue, query, commands)
      .map(({ title }) => title)
      .join('; ');
  expect(listGroups('crash')).toMatch(
    /^Course; Experiments; Try to break it; Commands; Mentioned in/,
  );
  expect(listGroups('majority')).toMatch(/Mentioned in; More scenarios; (Bugs[^;]*; )+MIT/);
});

describe('topics', () => {
  const experiments = [session, withLeader].flatMap(listExperiments);

  test('exist for every experiment and puzzle, and for nothing else', () => {
    expect(new Set(Object.keys(EXPERIMENT_TOPICS))).toEqual(
      new Set(experiments.map(({ id }) => id)),
    );
    expect(new Set(Object.keys(PUZZLE_TOPICS))).toEqual(new Set(PUZZLES.map(({ id }) => id)));
  });

  test.each(Object.entries({ ...EXPERIMENT_TOPICS, ...PUZZLE_TOPICS }))(
    'each find %s',
    (id, topics) => {
      const name = experiments.find((one) => one.id === id)?.title ?? id;
      const page = listExperiments(session).some((one) => one.id === id) ? session : withLeader;
      for (const word of topics.split(' ')) expect(search(word, page), word).toContain(name);
    },
  );
});
