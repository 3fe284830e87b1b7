import type { ReactNode } from 'react';
import './choiceCard.css';

type ChoiceMark = 'right' | 'wrong' | undefined;

interface ChoiceCardProps {
  /** A letter or a sign. */
  readonly badge: string | undefined;
  readonly isChosen: boolean;
  readonly mark: ChoiceMark;
  readonly isDisabled?: boolean;
  onChoose(): void;
  readonly children: ReactNode;
}

/** One possible answer, in a lesson or in Practice. */
export function ChoiceCard(props: ChoiceCardProps): ReactNode {
  const { badge, isChosen, mark, isDisabled, onChoose, children } = props;
  return (
    <button
      type="button"
      className="question-option"
      aria-pressed={isChosen}
      data-mark={mark}
      disabled={isDisabled}
      onClick={onChoose}
    >
      <b>{badge}</b> {children}
    </button>
  );
}

/** @param right null until the answer is marked */
export function getChoiceMark<Option>(
  option: Option,
  chosen: Option | null,
  right: Option | null,
): ChoiceMark {
  if (option === right) return 'right';
  return right !== null && option === chosen ? 'wrong' : undefined;
}
