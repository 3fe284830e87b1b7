import { Check, Square, SquareCheck } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { type FocusEvent, type ReactElement, type ReactNode, useEffect, useRef } from 'react';
import { recordPointerPress } from './focusTracking.ts';
import './menu.css';

export type MenuOpener = 'pointer' | 'keyboard';

interface MenuProps {
  /** The button that opens the menu. */
  readonly trigger: ReactElement;
  readonly side?: 'top' | 'bottom';
  /**
   * How the user opened the menu before its code had been downloaded. If this is set, the menu
   * starts open.
   */
  readonly openedBy?: MenuOpener;
  readonly children: ReactNode;
}

export function Menu({ trigger, side = 'bottom', openedBy, children }: MenuProps): ReactElement {
  const hasMissedKey = useRef(openedBy === 'keyboard');
  const triggerRef = useRef<HTMLButtonElement>(null);
  // Record the press. Otherwise the trigger would keep the focus and capture keys, as if the
  // keyboard had opened the menu.
  useEffect(() => {
    if (openedBy === 'pointer' && triggerRef.current) recordPointerPress(triggerRef.current);
  }, [openedBy]);

  /**
   * Focuses the first item of a menu that was opened by keyboard before its code had loaded. Radix
   * does this itself only for a key press that it has seen.
   */
  function focusFirstItem({ currentTarget }: FocusEvent<HTMLElement>): void {
    if (!hasMissedKey.current) return;
    hasMissedKey.current = false;
    currentTarget.querySelector<HTMLElement>('[role^="menuitem"]')?.focus();
  }

  return (
    <DropdownMenu.Root modal={false} defaultOpen={openedBy !== undefined}>
      <DropdownMenu.Trigger ref={triggerRef} asChild>
        {trigger}
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content
          className="menu"
          side={side}
          align="end"
          sideOffset={4}
          collisionPadding={8}
          onFocus={focusFirstItem}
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

interface MenuGroupProps {
  readonly title: string;
  readonly children: ReactNode;
}

export function MenuGroup({ title, children }: MenuGroupProps): ReactElement {
  return (
    <DropdownMenu.Group className="menu-group" aria-label={title}>
      <MenuHeading>{title}</MenuHeading>
      {children}
    </DropdownMenu.Group>
  );
}

interface MenuRadioGroupProps<Value extends string> {
  readonly title: string;
  readonly options: readonly { readonly value: Value; readonly label: string }[];
  readonly value: Value;
  onChange(value: Value): void;
}

/**
 * A group of menu items for a setting that has one of several values. Choosing the current value
 * does not call `onChange`.
 */
export function MenuRadioGroup<Value extends string>(
  props: MenuRadioGroupProps<Value>,
): ReactElement {
  const { title, options, value, onChange } = props;
  return (
    <DropdownMenu.RadioGroup className="menu-group" aria-label={title} value={value}>
      <MenuHeading>{title}</MenuHeading>
      {options.map((option) => (
        <DropdownMenu.RadioItem
          key={option.value}
          className="menu-item"
          value={option.value}
          onSelect={() => option.value !== value && onChange(option.value)}
        >
          <span>{option.label}</span>
          <DropdownMenu.ItemIndicator asChild>
            <Check size={16} aria-hidden="true" />
          </DropdownMenu.ItemIndicator>
        </DropdownMenu.RadioItem>
      ))}
    </DropdownMenu.RadioGroup>
  );
}

interface MenuItemProps {
  readonly label: string;
  /** The keyboard shortcut to show beside the item. */
  readonly shortcut?: string | undefined;
  /** An icon to show after the label. Its meaning belongs in `aria-description`. */
  readonly icon?: ReactNode;
  readonly 'aria-description'?: string | undefined;
  /** Whether the item is checked. Passing either value makes the item a checkbox. */
  readonly checked?: boolean;
  readonly disabled?: boolean;
  onSelect(event: Event): void;
}

export function MenuItem({ label, shortcut, icon, checked, ...item }: MenuItemProps): ReactElement {
  const content = (
    <>
      <span>{label}</span>
      {icon}
      {checked ? (
        <SquareCheck size={16} aria-hidden="true" />
      ) : checked === false ? (
        <Square className="menu-unchecked" size={16} aria-hidden="true" />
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
