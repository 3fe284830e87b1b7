import { Check, X } from 'lucide-react';
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { RichText } from '../../page/components/RichText';
import { useSession, useSessionPart } from '../../page/hooks/useSession';
import {
  explainAnswer,
  getAnsweredQuestionsAtSlide,
  type QuizAnswer,
  type QuizQuestion,
} from '../../run/history/questions';
import './presentationQuestion.css';

/**
 * The options of the current question and, on the next slide, the user's answer, the correct one
 * and the explanation.
 */
export function PresentationQuestion() {
  const { answers } = useSessionPart('lessonPlayer');
  const given = useStore(answers);
  const scenario = useSession((state) => state.scenario);
  const { question, slide, isAtSlideStart, leftAtSlide } = useSession((state) => state.lesson);
  const answered = useMemo(
    () => (isAtSlideStart ? getAnsweredQuestionsAtSlide(scenario, given, slide) : []),
    [scenario, given, slide, isAtSlideStart],
  );
  if (leftAtSlide !== null) return null;
  if (question)
    return (
      <Options
        key={question.step}
        question={question}
        chosen={given.get(question)?.option ?? null}
      />
    );
  return answered.map((one) => (
    <Answered key={one.step} question={one} answer={given.get(one) as QuizAnswer} />
  ));
}

const letterOf = (option: number) => 'ABCDEFGHI'[option];

function Options({
  question: { question, options },
  chosen,
}: {
  readonly question: QuizQuestion;
  readonly chosen: number | null;
}) {
  const { selectAnswer } = useSessionPart('lessonPlayer');
  return (
    <section className="presentation-question" aria-label={`Options: ${question}`}>
      <ol className="question-options">
        {options.map((option, i) => (
          <li key={letterOf(i)}>
            <button
              type="button"
              className="question-option"
              aria-pressed={i === chosen}
              onClick={() => selectAnswer(i)}
            >
              <b>{letterOf(i)}</b>
              <span>
                <RichText text={option} />
              </span>
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}

/** Only the user's answer and the correct one, which leaves room for the explanation. */
function Answered({
  question,
  answer: { option: chosen },
}: {
  readonly question: QuizQuestion;
  readonly answer: QuizAnswer;
}) {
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
