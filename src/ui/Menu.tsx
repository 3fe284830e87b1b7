import { Check } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import type { ReactElement, ReactNode } from 'react';
import './menu.css';

interface MenuProps {
  /** The button that opens the menu. */
  readonly trigger: ReactElement;
  readonly side?: 'top' | 'bottom';
  readonly children: ReactNode;
}

export function Menu({ trigger, side = 'bottom', children }: MenuProps): ReactElement {
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger asChild>{trigger}</DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content
          className="menu"
          side={side}
          align="end"
          sideOffset={4}
          collisionPadding={8}
        >
          {children}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}

export function MenuHeading({ children }: { readonly children: string }): ReactElement {
  return <DropdownMenu.Label className="menu-title">{children}</DropdownMenu.Label>;
}

interface MenuItemProps {
  readonly label: string;
  /** The key that does the same. */
  readonly shortcut?: string | undefined;
  /** Given for an item that switches something on and off. */
  readonly checked?: boolean;
  readonly disabled?: boolean;
  onSelect(event: Event): void;
}

export function MenuItem({ label, shortcut, checked, ...item }: MenuItemProps): ReactElement {
  const content = (
    <>
      <span>{label}</span>
      {checked ? (
        <Check size={16} aria-hidden="true" />
      ) : (
        shortcut && (
          <span aria-hidden="true">
            <kbd>{shortcut}</kbd>
          </span>
        )
      )}
    </>
  );
  return checked === undefined ? (
    <DropdownMenu.Item className="menu-item" {...item}>
      {content}
    </DropdownMenu.Item>
  ) : (
    <DropdownMenu.CheckboxItem className="menu-item" checked={checked} {...item}>
      {content}
    </DropdownMenu.CheckboxItem>
  );
}
