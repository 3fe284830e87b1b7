import { describe, expect, test } from 'vitest';
import {
  LESSON_IDS,
  LIBRARY_LESSON_IDS,
  loadBundled,
} from '#testing/engine/scenario/catalogue.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { getSlides } from '../../history/slides.ts';
import { FORMER_TOUR } from '../../scenario/course/tour.ts';
import type { ScriptHighlightTarget } from '../../scenario/format/index.ts';
import { runToVerdict } from '../../scenario/verdict.ts';
import { resolveSlideHighlight } from '../facts/focus/slideHighlight.ts';

/** The length that fits in two lines that are readable from the back row. */
const MAX_CHARACTERS = 130;

test('the sweeps have lessons of the course and of each protocol in the library', () => {
  const protocols = new Set(LIBRARY_LESSON_IDS.map((id) => loadBundled(id).cluster.protocol));
  expect(protocols).toEqual(new Set(['basic', 'multi', 'pmmc']));
  expect(LESSON_IDS).toContain('course/06-holes');
});

test('a library lesson keeps its diagrams from slide to slide, except for the lease lesson', () => {
  const changing = LIBRARY_LESSON_IDS.filter(
    (id) => new Set(getSlides(loadBundled(id)).map(({ show }) => String(show))).size > 1,
  );
  expect(changing.filter((id) => id !== 'pmmc/lease')).toEqual([]);
});

describe.each([...LESSON_IDS, ...FORMER_TOUR.scenarios])('%s', (id) => {
  const scenario = loadBundled(id);
  const slides = scenario.script.flatMap((step) => (step.verb === 'say' ? [step.arg] : []));

  test('each slide has a short caption, and one or two diagrams', () => {
    for (const { text, show } of slides) {
      expect.soft(text.replaceAll(/[*`]/g, '').length, text).toBeLessThanOrEqual(MAX_CHARACTERS);
      expect(show?.length, text).toBeOneOf([1, 2]);
    }
  });

  test('each slide has a claim that holds', () => {
    expect(slides.filter(({ expect: claim }) => !claim)).toEqual([]);
    expect(runToVerdict(scenario)).toMatchObject({ verdict: 'pass' });
  });

  test('each slide points at something, and the servers and messages exist', () => {
    const { session } = createTestSession(scenario);
    for (const [i, { text, point = [] }] of slides.entries()) {
      session.lesson.goToSlide(i);
      const { snapshot, trace, lesson } = session.store.getState();
      function isMissing(target: ScriptHighlightTarget): boolean {
        const { servers, messages } = resolveSlideHighlight(snapshot, [target], trace.messages);
        return !('chosen' in target) && servers.size + messages.size === 0;
      }
      expect(lesson.slide).toBe(i);
      expect(point, text).not.toEqual([]);
      expect(point.filter(isMissing), text).toEqual([]);
    }
  });
});
