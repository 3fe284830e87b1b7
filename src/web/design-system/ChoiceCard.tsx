import type { ReactNode } from 'react';
import './choiceCard.css';

type ChoiceMark = 'right' | 'wrong' | undefined;

interface ChoiceCardProps {
  /** The letter or symbol shown in front of the answer. */
  readonly badge: string | undefined;
  readonly isChosen: boolean;
  readonly mark: ChoiceMark;
  readonly isDisabled?: boolean;
  onChoose(): void;
  readonly children: ReactNode;
}

/**
 * A button for one possible answer to a multiple-choice question, in a lesson or on the *Practice*
 * screen.
 */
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

/**
 * Returns whether to show an answer option as right, as wrong, or as neither. Only the option that
 * the user chose can be shown as wrong.
 * @param right the correct option, or null until the answer has been graded
 */
export function getChoiceMark<Option>(
  option: Option,
  chosen: Option | null,
  right: Option | null,
): ChoiceMark {
  if (option === right) return 'right';
  return right !== null && option === chosen ? 'wrong' : undefined;
}
