import type { ReactNode } from 'react';
import { RichText } from '../../components/RichText.tsx';
import { ChoiceCard, getChoiceMark } from '../../design-system/ChoiceCard.tsx';
import { useSessionPart } from '../../hooks/useSession.ts';
import { useSlideMode } from './hooks/slideMode.ts';
import type { PosedQuestion } from './hooks/useSlideQuestions.ts';

const LETTERS = 'ABCDEFGHI';

export function QuestionOptions({ question, chosen }: PosedQuestion): ReactNode {
  const { selectAnswer } = useSessionPart('lessonPlayer');
  const isReading = useSlideMode().layout === 'reading';
  const isMarked = isReading && chosen !== null;
  return (
    <section className="presentation-question" aria-label={`Options: ${question.question}`}>
      <h2 className="visually-hidden" data-announce={false}>
        Choices
      </h2>
      <ol className={isReading ? 'question-options choice-cards' : 'question-options'}>
        {question.options.map((option, i) => (
          <li key={LETTERS[i]}>
            <ChoiceCard
              badge={LETTERS[i]}
              isChosen={i === chosen}
              mark={getChoiceMark(i, chosen, isMarked ? question.answer : null)}
              onChoose={() => selectAnswer(i)}
            >
              {/* The verdict takes the words' room. The letters stay, so that the other reasons can be read too. */}
              <span className={isMarked ? 'visually-hidden' : undefined}>
                <RichText text={option} />
              </span>
            </ChoiceCard>
          </li>
        ))}
      </ol>
    </section>
  );
}
