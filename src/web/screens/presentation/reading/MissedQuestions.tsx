import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { isMissed, type QuizAnswers, type QuizQuestion } from '#engine/history/questions';
import type { ActivePlaylist } from '#engine/session/lesson/playlistPlayer';
import { RichText } from '../../../components/RichText.tsx';
import { onPlainClick } from '../../../design-system/onPlainClick.ts';
import { useSessionPart } from '../../../hooks/useSession.ts';
import { createHash } from '../../../services/url/urlOptions.ts';
import { getQuestionsAfterSlide } from '../lecture/slideExtras.ts';

interface MissedQuestion {
  readonly question: QuizQuestion;
  /** The index of the slide that this question follows. */
  readonly at: number;
}

function listMissedQuestions(deck: ActivePlaylist, answers: QuizAnswers): MissedQuestion[] {
  return deck.slides.flatMap((_, at) =>
    getQuestionsAfterSlide(deck, at)
      .filter((question) => isMissed(question, answers))
      .map((question) => ({ question, at })),
  );
}

/**
 * Links to the quiz questions that the reader got wrong or skipped in this visit. They are shown on
 * a lesson's final recap slide.
 */
export function MissedQuestions({ deck }: { readonly deck: ActivePlaylist }): ReactNode {
  const { answers, goToQuestion } = useSessionPart('lessonPlayer');
  const missed = listMissedQuestions(deck, useStore(answers));
  if (missed.length === 0) return null;
  return (
    <nav className="presentation-aside missed-questions" aria-label="Questions you missed">
      <h3>Questions you missed</h3>
      {missed.map(({ question, at }) => (
        <a
          key={`${at} ${question.step}`}
          href={createHash('stage', [`scenario=${deck.lesson}`, `slide=${at + 1}`])}
          onClick={onPlainClick(() => goToQuestion(at, question))}
        >
          <b>Slide {at + 1}:</b>{' '}
          <RichText text={question.question} isAboutRun={false} values={[]} />
        </a>
      ))}
    </nav>
  );
}
