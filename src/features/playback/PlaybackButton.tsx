import type { ReactNode } from 'react';
import type { PageCommandId } from '../../page/commands/pageCommands';
import { useCommand } from '../../page/hooks/useCommand';

interface PlaybackButtonProps {
  readonly command: PageCommandId;
  readonly icon: ReactNode;
  readonly primary?: boolean;
  /** For toggle buttons. */
  readonly pressed?: boolean;
}

/** Uses `aria-disabled`, so that the button keeps focus at either end of the run. */
export function PlaybackButton({ command, icon, primary, pressed }: PlaybackButtonProps) {
  const { label, title, isPossible, perform } = useCommand(command);
  return (
    <button
      type="button"
      className={`button playback-tool${primary ? ' button-primary' : ''}`}
      aria-label={label}
      aria-disabled={!isPossible}
      aria-pressed={pressed}
      title={title}
      onClick={() => isPossible && perform()}
    >
      {icon}
    </button>
  );
}
