import type { ReactElement, ReactNode } from 'react';
import type { PageCommandId } from '../../../page/commands/pageCommands';
import { useCommand } from '../../../page/hooks/useCommand';

interface PlaybackButtonProps {
  readonly command: PageCommandId;
  /** A button has an icon, a text or both. Where it has both, a narrow bar leaves one out. */
  readonly icon?: ReactNode;
  readonly text?: string;
  readonly primary?: boolean;
  /** For toggle buttons. */
  readonly pressed?: boolean;
  /** Disables the button, and replaces its tooltip. */
  readonly obstacle?: string | undefined;
}

/** Uses `aria-disabled`, so that the button keeps focus at either end of the run. */
export function PlaybackButton({
  command,
  icon,
  text,
  primary,
  pressed,
  obstacle,
}: PlaybackButtonProps): ReactElement {
  const { label, title, isPossible, perform } = useCommand(command);
  return (
    <button
      type="button"
      className={`button${text ? '' : ' button-plain playback-icon'}${primary ? ' button-primary' : ''}`}
      data-command={command}
      aria-label={label}
      aria-disabled={!isPossible || obstacle !== undefined}
      aria-pressed={pressed}
      title={obstacle ?? title}
      onClick={() => isPossible && perform()}
    >
      {icon}
      {text && <span>{text}</span>}
    </button>
  );
}
