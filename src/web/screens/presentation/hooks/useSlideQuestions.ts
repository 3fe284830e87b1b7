import { useStore } from 'zustand';
import { getAnsweredQuestionsAtSlide, type QuizQuestion } from '#engine/history/questions';
import { useDeckSlide } from '../../../hooks/useDeckSlide.ts';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';

export interface PosedQuestion {
  readonly question: QuizQuestion;
  /** The index of the chosen option. */
  readonly chosen: number | null;
}

interface SlideQuestions {
  /** The question that is being asked. */
  readonly open: PosedQuestion | null;
  /**
   * The questions that came just before the current slide, and that the user has moved past with
   * *Next*.
   */
  readonly passed: readonly PosedQuestion[];
  /** The last question in `passed`, if the user moved past it without answering. */
  readonly skipped: QuizQuestion | null;
}

const NONE: SlideQuestions = { open: null, passed: [], skipped: null };

export function useSlideQuestions(): SlideQuestions {
  const answers = useStore(useSessionPart('lessonPlayer').answers);
  const scenario = useSession((state) => state.scenario);
  const { question, slide, isAtSlideStart, leftAtSlide } = useSession((state) => state.lesson);
  const { textSlide, isPending } = useDeckSlide();
  const withChoice = (one: QuizQuestion): PosedQuestion => ({
    question: one,
    chosen: answers.get(one)?.option ?? null,
  });
  if (textSlide || isPending || leftAtSlide !== null) return NONE;
  if (question) return { ...NONE, open: withChoice(question) };
  if (!isAtSlideStart) return NONE;
  const passed = getAnsweredQuestionsAtSlide(scenario, answers, slide).map(withChoice);
  const last = passed.at(-1);
  return { open: null, passed, skipped: last?.chosen === null ? last.question : null };
}
