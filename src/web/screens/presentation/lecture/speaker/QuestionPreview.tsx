import { Check } from 'lucide-react';
import type { QuizQuestion } from '#engine/history/questions';
import type { LoadedSlide } from '#engine/session/lesson/playlistSlides';
import { LessonTextScope } from '../../deck/SlideThumbnail.tsx';

interface QuestionPreviewProps {
  readonly question: QuizQuestion;
  readonly of: LoadedSlide;
  /** Whether the presentation is showing this question now. */
  readonly isAsked: boolean;
}

/** A question with its options, and why each is right or wrong. */
export function QuestionPreview({ question: asked, of, isAsked }: QuestionPreviewProps) {
  const { question, options, answer, because, reasons, starred } = asked;
  return (
    <section className="speaker-question" aria-label="Question" data-asked={isAsked}>
      <LessonTextScope of={of}>
        {(prose) => (
          <>
            <h2>{isAsked ? 'Asked now' : starred ? 'Asked next' : 'You could ask'}</h2>
            <p>{prose(question)}</p>
            <ul>
              {options.map((option, i) => (
                <li key={'ABCDEFGHI'[i]} data-right={i === answer}>
                  <b className="speaker-letter">
                    {i === answer ? <Check aria-label="Correct:" /> : 'ABCDEFGHI'[i]}
                  </b>
                  <span>
                    {prose(option)}
                    <small>{prose(i === answer ? because : (reasons?.[i] ?? ''))}</small>
                  </span>
                </li>
              ))}
            </ul>
          </>
        )}
      </LessonTextScope>
    </section>
  );
}
