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
  onOpen(id: string): void;
  /** Prefix for the ids of the tabs and their panel; see {@link getTabPanelProps}. */
  readonly prefix: string;
}

/** A tab list with a single tab stop. Arrow keys move between tabs and open them. */
export function TabBar({ name, tabs, open, onOpen, prefix }: TabBarProps) {
  function onKeyDown(event: KeyboardEvent<HTMLDivElement>) {
    const at = tabs.findIndex(({ id }) => id === open);
    const next = tabs[getNextTabIndex(event.key, at, tabs.length)];
    if (!next) return;
    event.preventDefault();
    onOpen(next.id);
    document.getElementById(`${prefix}-tab-${next.id}`)?.focus();
  }

  return (
    <div className="tab-bar" role="tablist" aria-label={name} onKeyDown={onKeyDown}>
      {tabs.map(({ id, label }) => (
        <button
          key={id}
          type="button"
          role="tab"
          className="tab-bar-tab"
          id={`${prefix}-tab-${id}`}
          aria-selected={id === open}
          aria-controls={`${prefix}-panel`}
          tabIndex={id === open ? 0 : -1}
          onClick={() => onOpen(id)}
        >
          {label}
        </button>
      ))}
    </div>
  );
}

/** ARIA attributes for the element that shows the open tab's content. */
export function getTabPanelProps(prefix: string, open: string) {
  return {
    role: 'tabpanel',
    id: `${prefix}-panel`,
    'aria-labelledby': `${prefix}-tab-${open}`,
  } as const;
}

function getNextTabIndex(key: string, at: number, count: number): number {
  switch (key) {
    case 'ArrowRight':
      return (at + 1) % count;
    case 'ArrowLeft':
      return (at + count - 1) % count;
    case 'Home':
      return 0;
    case 'End':
      return count - 1;
    default:
      return -1;
  }
}
