import type { ReactNode } from 'react';

interface ExerciseButtonProps {
  /** The accessible name, if the text alone is ambiguous. */
  readonly label?: string;
  readonly isDisabled?: boolean;
  readonly isPrimary?: boolean;
  onClick(): void;
  readonly children: ReactNode;
}

/**
 * A button in the exercise panel. It uses `aria-disabled`, so that it keeps the focus when it
 * becomes disabled.
 */
export function ExerciseButton(props: ExerciseButtonProps) {
  const { label, isDisabled, isPrimary, onClick, children } = props;
  return (
    <button
      type="button"
      className="presentation-button exercise-button"
      aria-label={label}
      aria-disabled={isDisabled}
      data-primary={isPrimary}
      onClick={() => isDisabled || onClick()}
    >
      {children}
    </button>
  );
}
