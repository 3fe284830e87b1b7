import type { Scenario } from '../scenario/format/index.ts';
import type { StepArgs } from '../scenario/format/types.ts';
import { getSlides } from './slides.ts';

/**
 * A multiple-choice question between two slides of a lesson. It comes from an `ask` step of the
 * script.
 */
export type QuizQuestion = StepArgs['ask'] & {
  /** The index of the question's `ask` step in the script. */
  readonly step: number;
};

/**
 * The user's answer to a quiz question. It counts as submitted once the lesson has moved past the
 * question.
 */
export interface QuizAnswer {
  /** The index of the selected option, or null. */
  readonly option: number | null;
  /**
   * The index of the first option that the user selected, or null. This is the answer that counts,
   * because a reader sees at once whether it is right and can then select the other options.
   */
  readonly firstOption: number | null;
  readonly isSubmitted: boolean;
}

export type QuizAnswers = ReadonlyMap<QuizQuestion, QuizAnswer>;

const cache = new WeakMap<Scenario, readonly QuizQuestion[]>();

/**
 * Returns the quiz questions in a scenario's script. The same scenario always gives the same
 * objects, because answers are keyed by them.
 */
export function getQuestions(scenario: Scenario): readonly QuizQuestion[] {
  const found =
    cache.get(scenario) ??
    scenario.script.flatMap((step, index) =>
      step.verb === 'ask' ? [{ step: index, ...step.arg }] : [],
    );
  cache.set(scenario, found);
  return found;
}

export function getQuestionsToAsk(scenario: Scenario, quizMe: boolean): readonly QuizQuestion[] {
  return getQuestions(scenario).filter(({ starred }) => starred || quizMe);
}

/**
 * Returns the explanation to show after a question is answered. If the chosen option is wrong and
 * has its own reason, that reason is returned. Otherwise it is the explanation of the right answer.
 */
export function explainAnswer(
  { answer, because, reasons }: QuizQuestion,
  chosen: number | null,
): string {
  return (chosen !== null && chosen !== answer && reasons?.[chosen]) || because;
}

/** Whether the user's first answer to the question was wrong, or the user skipped the question. */
export function isMissed(question: QuizQuestion, answers: QuizAnswers): boolean {
  const answer = answers.get(question);
  return answer !== undefined && answer.firstOption !== question.answer;
}

/**
 * Returns the questions between the script steps with the indexes `after` and `before`, both
 * exclusive.
 */
export function getQuestionsBetween(
  questions: readonly QuizQuestion[],
  after: number,
  before: number,
): readonly QuizQuestion[] {
  return questions.filter(({ step }) => step > after && step < before);
}

/**
 * Returns the submitted questions between the previous slide and this one. For the last slide, it
 * also includes those that come after it.
 */
export function getAnsweredQuestionsAtSlide(
  scenario: Scenario,
  answers: QuizAnswers,
  slide: number,
): readonly QuizQuestion[] {
  const slides = getSlides(scenario);
  const isLast = slide === slides.length - 1;
  const after = slides[slide - 1]?.step ?? -1;
  const before = isLast ? Number.POSITIVE_INFINITY : (slides[slide]?.step ?? -1);
  return getQuestionsBetween(getQuestions(scenario), after, before).filter(
    (question) => answers.get(question)?.isSubmitted,
  );
}
