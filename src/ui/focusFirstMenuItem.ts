import type { FocusEvent } from 'react';

/**
 * A lazily loaded menu misses the key press that opened it, so it would focus itself instead of its
 * first item.
 */
export function focusFirstMenuItem({ target, currentTarget }: FocusEvent<HTMLElement>): void {
  if (target === currentTarget && target.matches(':focus-visible'))
    currentTarget.querySelector<HTMLElement>('[role^="menuitem"]')?.focus();
}
