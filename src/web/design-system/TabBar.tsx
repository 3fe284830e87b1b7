import { Tabs } from 'radix-ui';
import type { KeyboardEvent, ReactNode } from 'react';
import './tabBar.css';

export interface Tab {
  readonly id: string;
  readonly label: ReactNode;
}

interface TabBarProps {
  /** Accessible name of the tab list. */
  readonly name: string;
  readonly tabs: readonly Tab[];
  readonly open: string;
  readonly isVertical?: boolean;
  onOpen(id: string): void;
  /** Prefix for the ids of the tabs and their panel; see {@link getTabPanelProps}. */
  readonly prefix: string;
}

/**
 * A tab list. Its panel is linked by id instead of `Tabs.Content`, because a panel header can hold
 * two tab lists, and nested Radix roots would capture each other's tabs.
 */
export function TabBar({ name, tabs, open, isVertical = false, onOpen, prefix }: TabBarProps) {
  return (
    <Tabs.Root
      asChild
      value={open}
      orientation={isVertical ? 'vertical' : 'horizontal'}
      onValueChange={onOpen}
    >
      <Tabs.List className="tab-bar" aria-label={name}>
        {tabs.map(({ id, label }) => (
          <Tabs.Trigger
            key={id}
            value={id}
            className="tab-bar-tab"
            id={`${prefix}-tab-${id}`}
            aria-controls={`${prefix}-panel`}
            // Radix reports only tab changes, but `onOpen` must also run for a click on the open tab.
            onClick={() => onOpen(id)}
            onKeyDown={isVertical ? moveSideways : undefined}
          >
            {label}
          </Tabs.Trigger>
        ))}
      </Tabs.List>
    </Tabs.Root>
  );
}

/**
 * Lets the left and right arrow keys move between the tabs of a vertical tab list. The same tabs
 * may be laid out as a row at another window size.
 */
function moveSideways({ key, currentTarget }: KeyboardEvent<HTMLElement>): void {
  const offset = { ArrowLeft: -1, ArrowRight: 1 }[key];
  const tabs = [
    ...(currentTarget.parentElement?.querySelectorAll<HTMLElement>('[role="tab"]') ?? []),
  ];
  if (offset) tabs.at((tabs.indexOf(currentTarget) + offset) % tabs.length)?.focus();
}

/** ARIA attributes for the element that shows the open tab's content. */
export function getTabPanelProps(prefix: string, open: string) {
  return {
    role: 'tabpanel',
    id: `${prefix}-panel`,
    'aria-labelledby': `${prefix}-tab-${open}`,
  } as const;
}
