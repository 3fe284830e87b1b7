import { expect, test } from 'vitest';
import { COURSE_LESSONS } from '#engine/scenario/course/course';
import { TOUR_VERSIONS } from '#engine/scenario/course/tour';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { createDeck } from './lessonDecks.ts';
import { listSections } from './lessonSections.ts';

test('every version of every deck has an outline in the order of its slides', {
  tags: ['slow'],
}, () => {
  for (const version of [...TOUR_VERSIONS, ...COURSE_LESSONS.flatMap(({ versions }) => versions)]) {
    const deck = createDeck(
      version,
      version.scenarios.map((id) => loadBundled(id)),
    );
    const sections = listSections(deck);
    expect(sections.length, version.id).toBeGreaterThan(3);
    for (const [i, { title, slide }] of sections.entries()) {
      const name = `${version.id}: ${title}`;
      expect(slide, name).toBeGreaterThan(sections[i - 1]?.slide ?? 0);
      if (title.startsWith('Exercise'))
        expect(deck.slides[slide - 1], name).toHaveProperty('scenario.challenge');
    }
  }
});
