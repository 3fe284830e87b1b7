import { describe, expect, test } from 'vitest';
import { createLessonFixture } from './lessonPlayer.testkit';
import { getAnsweredQuestionsAtSlide } from './questions';

const ask = (question: string, starred = true) => ({
  ask: { question, options: ['yes', 'no'], answer: 1, because: 'It is so.', starred },
});
const start = (peer: string) => ({ start: { peer, seq: 0, value: 'x' } });

const LESSON = [
  { say: 'A' },
  ask('After A?'),
  ask('Only if wanted?', false),
  start('S1'),
  { say: 'B' },
  start('S2'),
  ask('Later than B?'),
  start('S3'),
  { say: 'C' },
];
const MANUAL = { delivery: 'manual' };

/** Presses until nothing changes, and returns the captions shown. */
function heard(told: ReturnType<typeof createLessonFixture>, press: () => void): string {
  const words = [told.said()];
  for (let i = 0; i < 20; i++) {
    press();
    if (told.said() === words.at(-1)) break;
    words.push(told.said());
  }
  return words.join(' ');
}

describe('a question', () => {
  test('comes between two slides, forwards and backwards', () => {
    const told = createLessonFixture(LESSON, MANUAL);
    expect(heard(told, told.telling.next)).toBe('A After A? B Later than B? C');
    expect(heard(told, told.telling.back)).toBe('C Later than B? B After A? A');
  });

  test('without a star is asked only in quiz mode', () => {
    const told = createLessonFixture(LESSON, MANUAL);
    told.session.updatePreferences({ quizMe: true });
    expect(heard(told, told.telling.next)).toBe('A After A? Only if wanted? B Later than B? C');
  });

  test('is asked at its position in the script', () => {
    const { telling, state, said } = createLessonFixture(LESSON, MANUAL);
    for (let i = 0; i < 3; i++) telling.next();
    expect([said(), state().eventIndex]).toEqual(['Later than B?', 2]);
    expect(state().snapshot.world.nodes.length).toBe(3);
  });

  test('is skipped in the sandbox', () => {
    const { session, said } = createLessonFixture(LESSON, MANUAL);
    session.lesson.nextSlide();
    expect(said()).toBe('B');
    session.lesson.previousSlide();
    expect(said()).toBe('A');
  });
});

describe('an answer', () => {
  const given = ({ telling, state }: ReturnType<typeof createLessonFixture>) => {
    const { scenario, lesson } = state();
    const answers = telling.answers.getState();
    return getAnsweredQuestionsAtSlide(scenario, answers, lesson.slide).map((one) => [
      one.question,
      answers.get(one)?.option,
    ]);
  };

  test('can be changed until the lesson continues, and is shown on the next slide', () => {
    const told = createLessonFixture(LESSON, MANUAL);
    told.telling.next();
    told.telling.selectAnswer(1);
    told.telling.selectAnswer(0);
    told.telling.selectAnswer(7);
    expect(given(told)).toEqual([]);
    told.telling.next();
    expect(given(told)).toEqual([['After A?', 0]]);
    told.telling.next();
    told.telling.next();
    expect(given(told)).toEqual([['Later than B?', null]]);
  });

  test('is shown only for questions that were asked', () => {
    const told = createLessonFixture(LESSON, MANUAL);
    told.telling.goToSlide(1);
    expect(given(told)).toEqual([]);
  });

  test('to a final question is shown on the last slide', () => {
    const told = createLessonFixture([{ say: 'A' }, ask('And now?')], MANUAL);
    told.telling.next();
    expect(told.said()).toBe('And now?');
    told.telling.next();
    expect([told.said(), given(told)]).toEqual(['A', [['And now?', null]]]);
    expect(told.telling.isOver()).toBe(true);
    told.telling.next();
    expect(told.said()).toBe('A');
  });
});
