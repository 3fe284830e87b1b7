import { cloneElement, type ReactElement } from 'react';
import { useContextMenu } from '../../ui/useContextMenu';
import { useLazyComponent } from '../../ui/useLazyComponent';
import type { CommandMenuItemsProps } from './ContextMenu';

interface CommandContextMenuProps<T> extends CommandMenuItemsProps<T> {
  /** The menu's heading. */
  readonly title: string;
  /**
   * The trigger: a right click, long press or Shift+F10 on it opens the menu. It must not have its
   * own handlers for these events.
   */
  readonly children: ReactElement;
}

const loadItems = async () => (await import('./ContextMenu')).CommandMenu;

/** A context menu for a list of commands. Its code is loaded on first use. */
export function CommandContextMenu<T>({ children, ...menu }: CommandContextMenuProps<T>) {
  const [Items, load] = useLazyComponent(loadItems);
  const { point, close, listeners } = useContextMenu(() => {
    void load();
    return true;
  });
  return (
    <>
      {cloneElement(children, listeners)}
      {Items && point && <Items {...menu} at={point} onClose={close} />}
    </>
  );
}
