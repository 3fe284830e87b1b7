import { type RefObject, useLayoutEffect, useRef } from 'react';
import { isFocusedByPointer } from '../../design-system/focusTracking.ts';

const getMessageId = (element: Element | null): number =>
  Number(element?.closest('[data-label]')?.getAttribute('data-label') ?? Number.NaN);

/**
 * When the keyboard-focused message arrives or is dropped, moves focus to the next message or to a
 * server card, so that it does not reset to the top of the page.
 */
export function useMessageFocusRecovery(ids: readonly number[]): RefObject<HTMLDivElement | null> {
  const container = useRef<HTMLDivElement>(null);
  const focused = useRef<{ readonly element: Element; readonly id: number } | null>(null);
  useLayoutEffect(() => {
    const element = container.current;
    if (!element) return;
    const onFocusIn = ({ target }: FocusEvent) => {
      const id = getMessageId(target as Element);
      focused.current = Number.isNaN(id) ? null : { element: target as Element, id };
    };
    const onFocusOut = ({ relatedTarget }: FocusEvent) => {
      if (relatedTarget) focused.current = null;
    };
    element.addEventListener('focusin', onFocusIn);
    element.addEventListener('focusout', onFocusOut);
    return () => {
      element.removeEventListener('focusin', onFocusIn);
      element.removeEventListener('focusout', onFocusOut);
    };
  }, []);
  useLayoutEffect(() => {
    const gone = focused.current;
    if (!gone || ids.includes(gone.id)) return;
    focused.current = null;
    const active = document.activeElement;
    if (isFocusedByPointer(gone.element) || (active && active !== document.body)) return;
    const next = ids.find((id) => id > gone.id) ?? ids.at(-1);
    const selector = next ? `[data-label="${next}"] > button` : '.cluster-server';
    container.current?.querySelector<HTMLElement>(selector)?.focus();
  });
  return container;
}
