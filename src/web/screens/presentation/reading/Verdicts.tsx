import type { ReactNode } from 'react';
import { explainAnswer, type QuizQuestion } from '#engine/history/questions';
import { RichText } from '../../../components/RichText.tsx';
import { VerdictBox } from '../../../design-system/VerdictBox.tsx';

interface ChoiceVerdictProps {
  readonly question: QuizQuestion;
  readonly chosen: number;
}

/**
 * Shows whether the reader's answer to a quiz question is right, and why. Each explanation is
 * placed after the option that it is about.
 */
export function ChoiceVerdict({ question, chosen }: ChoiceVerdictProps): ReactNode {
  const isRight = chosen === question.answer;
  const reason = explainAnswer(question, chosen);
  const isAboutWrongChoice = reason !== question.because;
  return (
    <section className="presentation-question" aria-label="Answer">
      <VerdictBox kind={isRight ? 'right' : 'wrong'}>
        <p>
          <b>{isRight ? 'Right.' : 'Not quite.'}</b> You chose “
          <RichText text={question.options[chosen] as string} />
          ”.{' '}
          {isAboutWrongChoice && (
            <span className="wrong-choice-reason">
              <RichText text={reason} />{' '}
            </span>
          )}
          {!isRight && <RightAnswer question={question} />}
        </p>
        {!isAboutWrongChoice && (
          <p>
            <RichText text={reason} />
          </p>
        )}
      </VerdictBox>
    </section>
  );
}

interface SkippedVerdictProps {
  readonly question: QuizQuestion;
  readonly showsReason: boolean;
}

/**
 * Shows the answer to a quiz question that the reader skipped. It repeats the question, because the
 * caption has already moved on to the next slide.
 */
export function SkippedVerdict({ question, showsReason }: SkippedVerdictProps): ReactNode {
  return (
    <section className="presentation-question" aria-label="Answer">
      <VerdictBox kind="shown">
        <p>
          <span className="repeated-question">
            <RichText text={question.question} />
          </span>{' '}
          <RightAnswer question={question} />
        </p>
        {showsReason && (
          <p>
            <RichText text={question.because} />
          </p>
        )}
      </VerdictBox>
    </section>
  );
}

function RightAnswer({
  question: { options, answer },
}: {
  readonly question: QuizQuestion;
}): ReactNode {
  // "Answer: No: their ballots differ" is hard to read, so an option's own reason goes in brackets.
  const text = (options[answer] as string).replace(/: (.*)/, ' ($1)');
  return (
    <b className="right-answer">
      Answer: <RichText text={text} />.
    </b>
  );
}
