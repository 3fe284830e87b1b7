import { Check, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { explainAnswer } from '#engine/history/questions';
import { RichText } from '../../components/RichText.tsx';
import { useSlideMode } from './hooks/slideMode.ts';
import { type PosedQuestion, useSlideQuestions } from './hooks/useSlideQuestions.ts';
import { QuestionOptions } from './QuestionOptions.tsx';
import { ChoiceVerdict, SkippedVerdict } from './reading/Verdicts.tsx';
import './presentationQuestion.css';

/**
 * The quiz question below the caption, in the large-slide layout. A lecture audience sees the
 * answer on the next slide. Someone studying alone sees it as soon as they choose.
 */
export function PresentationQuestion(): ReactNode {
  const { open, passed, skipped } = useSlideQuestions();
  const { hasReader, judgesChoices } = useSlideMode();
  if (open) {
    const { question, chosen } = open;
    if (judgesChoices && chosen !== null)
      return <ChoiceVerdict key={chosen} question={question} chosen={chosen} />;
    return <QuestionOptions key={question.step} {...open} />;
  }
  // In the course, the *Why?* button shows the explanation. Other lessons have no such button, so
  // show it here.
  if (judgesChoices)
    return skipped && <SkippedVerdict question={skipped} showsReason={!hasReader} />;
  return passed.map((one) => <Answered key={one.question.step} {...one} />);
}

/**
 * Shows a question after it has been answered. It lists only the correct option and the user's
 * choice, to leave space for the explanation.
 */
function Answered({ question, chosen }: PosedQuestion): ReactNode {
  const { options, answer: correct, because } = question;
  const explanation = explainAnswer(question, chosen);
  const wrong = chosen === null || chosen === correct ? [] : [chosen];
  const isAboutMistake = explanation !== because;
  // The explanation starts below the option that it is about.
  const shown = isAboutMistake ? [...wrong, correct] : [correct, ...wrong];
  return (
    <section className="presentation-question" aria-label="Answer">
      {chosen !== null && (
        <p className="visually-hidden">Your answer is {chosen === correct ? 'right' : 'wrong'}.</p>
      )}
      <ol className="question-options">
        {shown.map((i) => (
          <li key={i}>
            <div className="question-option" data-is={i === correct ? 'right' : 'wrong'}>
              <b>{i === correct ? <Check aria-label="Right:" /> : <X aria-label="Wrong:" />}</b>
              <span>
                <RichText text={options[i] as string} />
                {i === chosen && <small> (your answer)</small>}
              </span>
            </div>
          </li>
        ))}
      </ol>
      <p className="question-explanation">
        {isAboutMistake && (
          <b>
            <X aria-hidden="true" /> Why not:{' '}
          </b>
        )}
        <RichText text={explanation} />
      </p>
    </section>
  );
}
