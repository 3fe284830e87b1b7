import type { ReactNode } from 'react';
import { useCommand } from '../../hooks/useCommand.ts';
import type { PageCommandId } from '../../services/commands/pageCommands.ts';

interface CommandButtonProps {
  readonly command: PageCommandId;
  readonly className?: string;
  /** The button's content: an icon, plus a text label if there is space for one. */
  readonly children: ReactNode;
}

/** A button for a page command. Its tooltip shows the keyboard shortcut. */
export function CommandButton({ command, className = '', children }: CommandButtonProps) {
  const { label, title, isPossible, perform } = useCommand(command);
  return (
    <button
      type="button"
      className={`button ${className}`}
      aria-label={label}
      disabled={!isPossible}
      title={title}
      onClick={perform}
    >
      {children}
    </button>
  );
}
