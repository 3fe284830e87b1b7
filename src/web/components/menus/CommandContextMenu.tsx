import { ContextMenu } from 'radix-ui';
import type { ReactElement, ReactNode } from 'react';
import { toPhrase } from '#protocols/shared/phrase';
import { useShortcutLookup } from '../../hooks/useCommand.ts';
import { usePageSession, useSession } from '../../hooks/useSession.ts';
import { usePhraseFormatter } from '../../hooks/useVocabulary.ts';
import type { Command } from '../../services/commands/command.ts';
import { guardLongPress } from './guardLongPress.ts';
import '../../design-system/menu.css';

interface CommandContextMenuProps<T> extends CommandMenuItemsProps<T> {
  /** The menu's heading. */
  readonly title: string;
  /** The trigger: a right click, long press or Shift+F10 on it opens the menu. */
  readonly children: ReactElement;
}

/**
 * A context menu for a list of commands. It is not modal, because a modal Radix menu injects styles
 * that the Content-Security-Policy forbids.
 */
export function CommandContextMenu<T>({ title, children, ...items }: CommandContextMenuProps<T>) {
  return (
    <ContextMenu.Root modal={false}>
      <ContextMenuTrigger>{children}</ContextMenuTrigger>
      <ContextMenu.Portal>
        <ContextMenuContent title={title}>
          <CommandMenuItems {...items} />
        </ContextMenuContent>
      </ContextMenu.Portal>
    </ContextMenu.Root>
  );
}

/**
 * The trigger to use for every context menu. It keeps the menu open when the user lifts their
 * finger after a long press.
 */
export function ContextMenuTrigger(props: ContextMenu.ContextMenuTriggerProps): ReactElement {
  return <ContextMenu.Trigger asChild onTouchStartCapture={guardLongPress} {...props} />;
}

export function ContextMenuContent({ title, children }: { title: string; children: ReactNode }) {
  return (
    <ContextMenu.Content className="menu context-menu" aria-label={title} collisionPadding={8}>
      <ContextMenu.Label className="menu-title">{title}</ContextMenu.Label>
      {children}
    </ContextMenu.Content>
  );
}

interface CommandMenuItemsProps<T> {
  readonly actions: readonly Command<T>[];
  readonly target: T;
}

/** A menu item for each command that is currently possible. */
export function CommandMenuItems<T>({ actions, target }: CommandMenuItemsProps<T>) {
  const session = usePageSession();
  const snapshot = useSession((state) => state.snapshot);
  const keysOf = useShortcutLookup();
  const text = usePhraseFormatter();
  return actions
    .filter((action) => action.isEnabled(snapshot, target))
    .map((action) => {
      const [key] = keysOf(action);
      return (
        <ContextMenu.Item
          key={action.id}
          className="menu-item"
          title={text(toPhrase(action.hint))}
          onSelect={() => action.perform(session, target)}
        >
          <span>{action.label}</span>
          {key && <kbd>{key}</kbd>}
        </ContextMenu.Item>
      );
    });
}
