import { Ellipsis } from 'lucide-react';
import { memo } from 'react';

interface ContextMenuButtonProps {
  /** The name of the server or message that the menu acts on. */
  readonly target: string;
  readonly className?: string;
}

export const ContextMenuButton = memo(function ContextMenuButton({
  target,
  className = 'button button-plain button-icon',
}: ContextMenuButtonProps) {
  return (
    <button
      type="button"
      className={className}
      aria-label={`Actions for ${target}`}
      title="Actions"
      aria-haspopup="menu"
      onClick={openContextMenu}
    >
      <Ellipsis aria-hidden />
    </button>
  );
});

/** Opens the surrounding context menu at the button, for users who do not think of a right click. */
function openContextMenu({ currentTarget }: { currentTarget: HTMLElement }): void {
  const { left: clientX, bottom: clientY } = currentTarget.getBoundingClientRect();
  currentTarget.dispatchEvent(
    new MouseEvent('contextmenu', { bubbles: true, cancelable: true, clientX, clientY }),
  );
}
