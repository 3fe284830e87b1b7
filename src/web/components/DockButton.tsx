import type { ComponentProps, ReactElement } from 'react';

interface DockButtonProps extends Omit<ComponentProps<'button'>, 'onClick' | 'className'> {
  /** Whether to style this as the primary (black) button. Each screen has only one. */
  readonly isPrimary?: boolean;
  readonly shape: 'words' | 'icon' | 'round';
  readonly isDisabled?: boolean;
  onPress(): void;
}

const SHAPE_CLASSES = { words: '', icon: 'button-icon', round: 'button-round' };

/**
 * A button in the playback bar. It uses `aria-disabled` instead of `disabled`, so that it keeps the
 * keyboard focus when playback reaches either end of the run.
 */
export function DockButton({
  isPrimary = false,
  shape,
  isDisabled = false,
  onPress,
  ...button
}: DockButtonProps): ReactElement {
  const quietClass = shape === 'round' ? '' : 'button-plain';
  return (
    <button
      type="button"
      className={`button dock-button ${SHAPE_CLASSES[shape]} ${isPrimary ? 'button-primary' : quietClass}`}
      data-shape={shape}
      aria-disabled={isDisabled}
      onClick={() => isDisabled || onPress()}
      {...button}
    />
  );
}
