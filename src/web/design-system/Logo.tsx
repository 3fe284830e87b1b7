import type { ReactElement } from 'react';

/** The app's logo, which shows a majority: two highlighted servers out of three. */
export function Logo(): ReactElement {
  return (
    <svg className="app-logo" viewBox="0 0 28 26" aria-hidden="true">
      <path d="M14 5 5 21h18" fill="none" stroke="var(--control-border)" strokeWidth="1.5" />
      <circle
        cx="5"
        cy="21"
        r="3.5"
        fill="var(--surface)"
        stroke="var(--ink-3)"
        strokeWidth="1.5"
      />
      <path d="M14 5l9 16" stroke="var(--value-0-fill)" strokeWidth="2.5" />
      <circle cx="14" cy="5" r="4.3" fill="var(--value-0-fill)" />
      <circle cx="23" cy="21" r="4.3" fill="var(--value-0-fill)" />
    </svg>
  );
}
