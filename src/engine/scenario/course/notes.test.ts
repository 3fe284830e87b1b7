import { describe, expect, test } from 'vitest';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { COURSE_LESSONS, listTexts } from './course.ts';
import { TOUR_VERSIONS } from './tour.ts';

/** Two lines of the strip below a slide. */
const MAX_LENGTH = 220;
const LECTURER_CUE = /\b(Ask|Cover|Point out|[Ss]tudents?|the class|the board)\b/;
/** Only this lesson is about the CS 505 slides themselves. Elsewhere they are a pointer for the lecturer. */
const LATE_REJECTIONS = 'course/11-short-replies';

const VERSIONS = [...TOUR_VERSIONS, ...COURSE_LESSONS.flatMap(({ versions }) => versions)];

/** An exercise shows no note, so its notes are all for the lecturer. */
function listShownNotes(id: string): string[] {
  const { script, challenge } = getBundledScenarios('.').load(`${id}.json`);
  if (challenge) return [];
  return script.flatMap((step) => (step.verb === 'say' ? (step.arg.notes ?? '') : []));
}

describe.each(VERSIONS)('the notes of $id', { tags: ['slow'] }, (version) => {
  test('begin with a short paragraph for the student', () => {
    const textNotes = listTexts(version).map(({ notes }) => notes);
    for (const notes of [...textNotes, ...version.scenarios.flatMap(listShownNotes)]) {
      const [paragraph] = notes.split('\n\n');
      expect.soft(paragraph, notes).not.toBe('');
      expect.soft(paragraph.length, paragraph).toBeLessThanOrEqual(MAX_LENGTH);
      expect.soft(paragraph).not.toMatch(LECTURER_CUE);
      if (version.id !== LATE_REJECTIONS) expect.soft(paragraph).not.toContain('CS 505');
    }
  });
});
