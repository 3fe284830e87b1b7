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
 * A question below a large slide's caption. A class sees the answer on the next slide, and a reader
 * as soon as they choose.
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
  // The course's reader finds the reason under Why?, which other lessons lack.
  if (judgesChoices)
    return skipped && <SkippedVerdict question={skipped} showsReason={!hasReader} />;
  return passed.map((one) => <Answered key={one.question.step} {...one} />);
}

/** Only the user's answer and the correct one, which leaves room for the explanation. */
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
