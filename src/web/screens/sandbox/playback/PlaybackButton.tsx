import type { ReactElement, ReactNode } from 'react';
import { DockButton } from '../../../components/DockButton.tsx';
import { useCommand } from '../../../hooks/useCommand.ts';
import type { PageCommandId } from '../../../services/commands/pageCommands.ts';

interface PlaybackButtonProps {
  readonly command: PageCommandId;
  readonly shape?: 'words' | 'icon' | 'round';
  readonly isPrimary?: boolean;
  /** Whether a toggle button is on. Omit it for an ordinary button. */
  readonly isPressed?: boolean;
  /**
   * The reason why the command will have no effect now. If it is given, the button looks disabled
   * and shows this text as its tooltip.
   */
  readonly obstacle?: string | undefined;
  readonly children: ReactNode;
}

/** A button in the playback bar that runs one of the page's commands. */
export function PlaybackButton({
  command,
  shape = 'icon',
  isPrimary = false,
  isPressed,
  obstacle,
  children,
}: PlaybackButtonProps): ReactElement {
  const { label, title, isPossible, perform } = useCommand(command);
  return (
    <DockButton
      shape={shape}
      isPrimary={isPrimary}
      data-command={command}
      aria-label={label}
      aria-disabled={!isPossible || obstacle !== undefined}
      aria-pressed={isPressed}
      title={obstacle ?? title}
      onPress={() => isPossible && perform()}
    >
      {children}
    </DockButton>
  );
}
