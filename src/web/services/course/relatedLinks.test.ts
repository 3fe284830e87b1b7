import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { COURSE_LESSONS } from '#engine/scenario/course/course';
import { loadCatalogue } from '../scenarios/loadScenario.ts';
import { getRelatedLinkText } from './relatedLinks.ts';

const catalogue = await loadCatalogue((path) => readFile(`public/${path}`, 'utf8'), 'short');
const textOf = (id: string): string =>
  getRelatedLinkText(catalogue.find((entry) => entry.id === id));

test.each([
  ['bugs/most-votes-wins', 'What if the most frequent value won?'],
  ['bugs/multi-stale-promise', 'What if a promise for an older ballot counted?'],
  ['bugs/asks-twice', 'What if we tried “Accepts are sent twice”?'],
  ['mit-kvpaxos/t-k05-hole', 'Lab test: Holes in the log'],
  ['dslabs/d10-message-count', 'Lab test: Message count'],
  ['multi/split-leader', 'Two leaders at once'],
])('the link to %s reads “%s”', (id, text) => expect(textOf(id)).toBe(text));

test('every recap asks about its bugs, and shows no test code', () => {
  for (const id of COURSE_LESSONS.flatMap(({ related }) => related)) {
    expect(/^What if .*\?$/.test(textOf(id)), id).toBe(id.startsWith('bugs/'));
    expect(textOf(id)).not.toMatch(/\b(T-[A-Z]|D)\d/);
  }
});
