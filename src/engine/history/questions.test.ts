import { describe, expect, test } from 'vitest';
import { createLessonFixture } from '#testing/engine/session/lessonPlayer.testkit';
import { explainAnswer, getAnsweredQuestionsAtSlide } from './questions.ts';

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
function collectTexts(fixture: ReturnType<typeof createLessonFixture>, press: () => void): string {
  const texts = [fixture.said()];
  for (let i = 0; i < 20; i++) {
    press();
    if (fixture.said() === texts.at(-1)) break;
    texts.push(fixture.said());
  }
  return texts.join(' ');
}

describe('a question', () => {
  test('comes between two slides, forwards and backwards', () => {
    const fixture = createLessonFixture(LESSON, MANUAL);
    expect(collectTexts(fixture, fixture.telling.next)).toBe('A After A? B Later than B? C');
    expect(collectTexts(fixture, fixture.telling.back)).toBe('C Later than B? B After A? A');
  });

  test('without a star is asked only in quiz mode', () => {
    const fixture = createLessonFixture(LESSON, MANUAL);
    fixture.session.updatePreferences({ quizMe: true });
    expect(collectTexts(fixture, fixture.telling.next)).toBe(
      'A After A? Only if wanted? B Later than B? C',
    );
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
    const fixture = createLessonFixture(LESSON, MANUAL);
    fixture.telling.next();
    fixture.telling.selectAnswer(1);
    fixture.telling.selectAnswer(0);
    fixture.telling.selectAnswer(7);
    expect(given(fixture)).toEqual([]);
    fixture.telling.next();
    expect(given(fixture)).toEqual([['After A?', 0]]);
    fixture.telling.next();
    fixture.telling.next();
    expect(given(fixture)).toEqual([['Later than B?', null]]);
  });

  test('is shown only for questions that were asked', () => {
    const fixture = createLessonFixture(LESSON, MANUAL);
    fixture.telling.goToSlide(1);
    expect(given(fixture)).toEqual([]);
  });

  test('to a final question is shown on the last slide', () => {
    const fixture = createLessonFixture([{ say: 'A' }, ask('And now?')], MANUAL);
    fixture.telling.next();
    expect(fixture.said()).toBe('And now?');
    fixture.telling.next();
    expect([fixture.said(), given(fixture)]).toEqual(['A', [['And now?', null]]]);
    expect(fixture.telling.isOver()).toBe(true);
    fixture.telling.next();
    expect(fixture.said()).toBe('A');
  });
});

test('a wrong option is explained by its own reason, if it has one', () => {
  const question = {
    step: 0,
    question: 'Q',
    options: ['a', 'b', 'c'],
    answer: 0,
    because: 'So.',
    reasons: ['Unused.', 'Not b.', ''],
  };
  expect([null, 0, 1, 2].map((chosen) => explainAnswer(question, chosen))).toEqual([
    'So.',
    'So.',
    'Not b.',
    'So.',
  ]);
});
