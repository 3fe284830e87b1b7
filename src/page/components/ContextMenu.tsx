import { Menu } from 'radix-ui/internal';
import { type ReactNode, useMemo, useRef } from 'react';
import { toPhrase } from '../../paxos/phrase';
import type { MenuPosition } from '../../ui/useContextMenu';
import type { Command } from '../commands/command';
import { useCommandKeys } from '../hooks/useCommand';
import { usePageSession, useSession } from '../hooks/useSession';
import { usePhraseFormatter } from '../hooks/useVocabulary';
import '../../ui/menu.css';

export interface ContextMenuProps {
  /** The menu's heading. */
  readonly title: string;
  readonly at: MenuPosition;
  onClose(): void;
}

/**
 * An open context menu. It is not modal, because a modal Radix menu injects styles that the
 * Content-Security-Policy forbids.
 */
export function ContextMenu({
  title,
  at,
  onClose,
  children,
}: ContextMenuProps & { children: ReactNode }) {
  const anchor = useMemo(
    () => ({ current: { getBoundingClientRect: () => DOMRect.fromRect(at) } }),
    [at],
  );
  // If the user closed the menu by clicking elsewhere, leave the focus there.
  const closedFromOutside = useRef(false);
  return (
    <Menu.Root open modal={false} onOpenChange={onClose}>
      <Menu.Anchor virtualRef={anchor} />
      <Menu.Portal>
        <Menu.Content
          className="menu"
          aria-label={title}
          side="right"
          sideOffset={2}
          align="start"
          collisionPadding={8}
          onInteractOutside={() => {
            closedFromOutside.current = true;
          }}
          onCloseAutoFocus={(event) => {
            if (closedFromOutside.current) event.preventDefault();
          }}
        >
          <Menu.Label className="menu-title">{title}</Menu.Label>
          {children}
        </Menu.Content>
      </Menu.Portal>
    </Menu.Root>
  );
}

export interface CommandMenuItemsProps<T> {
  readonly actions: readonly Command<T>[];
  readonly target: T;
}

/** A menu item for each command that is currently possible. */
export function CommandMenuItems<T>({ actions, target }: CommandMenuItemsProps<T>) {
  const session = usePageSession();
  const snapshot = useSession((state) => state.snapshot);
  const keysOf = useCommandKeys();
  const text = usePhraseFormatter();
  return actions
    .filter((action) => action.isEnabled(snapshot, target))
    .map((action) => {
      const [key] = keysOf(action);
      return (
        <Menu.Item
          key={action.id}
          className="menu-item"
          title={text(toPhrase(action.hint))}
          onSelect={() => action.perform(session, target)}
        >
          <span>{action.label}</span>
          {key && <kbd>{key}</kbd>}
        </Menu.Item>
      );
    });
}

export function CommandMenu<T>({
  actions,
  target,
  ...menu
}: ContextMenuProps & CommandMenuItemsProps<T>) {
  return (
    <ContextMenu {...menu}>
      <CommandMenuItems actions={actions} target={target} />
    </ContextMenu>
  );
}
