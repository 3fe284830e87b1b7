import { expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { getBugLessonId } from '../../scenario/bugLesson.ts';
import { runToVerdict } from '../../scenario/verdict.ts';
import { getFeaturedBugs } from './featuredBugs.ts';
import { createRunWithoutBug } from './withoutBug.ts';

const LESSONS = PROTOCOL_NAMES.flatMap((protocol) =>
  getFeaturedBugs(protocol).map(({ id }) => getBugLessonId(protocol, id)),
);

test.each(LESSONS)('the companion of %s stays safe and keeps its claims', (id) => {
  const companion = createRunWithoutBug(loadBundled(id));
  const violated = new Set();
  const verdict = runToVerdict(companion, ({ violations }) => {
    for (const { property } of violations) violated.add(property);
  });
  expect([...violated]).toEqual([]);
  expect(verdict).toMatchObject({ verdict: 'pass' });
});
