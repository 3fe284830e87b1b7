import type { Scenario } from '../scenario/format/index.ts';
import type { StepArgs } from '../scenario/format/types.ts';
import { getSlides } from './slides.ts';

/** One `ask` step of the expanded script, between two slides. */
export type QuizQuestion = StepArgs['ask'] & {
  /** Its index in the script. */
  readonly step: number;
};

/** An answer is submitted once the lesson moves on. */
export interface QuizAnswer {
  /** The index of the selected option, or null. */
  readonly option: number | null;
  /** A reader sees the verdict at once and may then select the other options, so the first one counts. */
  readonly firstOption: number | null;
  readonly isSubmitted: boolean;
}

export type QuizAnswers = ReadonlyMap<QuizQuestion, QuizAnswer>;

const cache = new WeakMap<Scenario, readonly QuizQuestion[]>();

/** Returns the same objects for the same scenario, because answers are keyed by them. */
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

/** The reason for the chosen option if it is wrong and has one, otherwise why the answer is right. */
export function explainAnswer(
  { answer, because, reasons }: QuizQuestion,
  chosen: number | null,
): string {
  return (chosen !== null && chosen !== answer && reasons?.[chosen]) || because;
}

/** Whether the question was answered wrongly at first, or passed without an answer. */
export function isMissed(question: QuizQuestion, answers: QuizAnswers): boolean {
  const answer = answers.get(question);
  return answer !== undefined && answer.firstOption !== question.answer;
}

/** `after` and `before` are exclusive step indexes. */
export function getQuestionsBetween(
  questions: readonly QuizQuestion[],
  after: number,
  before: number,
): readonly QuizQuestion[] {
  return questions.filter(({ step }) => step > after && step < before);
}

/** The questions answered just before a slide and, for the last slide, also those after it. */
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
