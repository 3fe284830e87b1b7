import type { ComponentProps, ReactElement } from 'react';

interface DockButtonProps extends Omit<ComponentProps<'button'>, 'onClick' | 'className'> {
  /** The screen's one black button. */
  readonly isPrimary?: boolean;
  readonly shape: 'words' | 'icon' | 'round';
  readonly isDisabled?: boolean;
  onPress(): void;
}

const SHAPE_CLASSES = { words: '', icon: 'button-icon', round: 'button-round' };

/** Uses `aria-disabled`, so that the button keeps the focus at either end of the run. */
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
