import { type RefObject, useLayoutEffect, useRef } from 'react';
import { isFocusedByPointer } from '../../ui/focusTracking';

/**
 * When the keyboard-focused message arrives or is dropped, moves focus to the next message or to a
 * server card, so that it does not reset to the top of the page.
 */
export function useMessageFocusRecovery(ids: readonly number[]): RefObject<SVGGElement | null> {
  const group = useRef<SVGGElement>(null);
  const focused = useRef<Element | null>(null);
  useLayoutEffect(() => {
    const element = group.current;
    if (!element) return;
    const onFocusIn = ({ target }: FocusEvent) => {
      focused.current = target instanceof Element ? target.closest('[data-wire]') : null;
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
    const focusedId = Number(focused.current?.getAttribute('data-wire') ?? Number.NaN);
    if (Number.isNaN(focusedId) || ids.includes(focusedId)) return;
    const wasFocusedByPointer = isFocusedByPointer(focused.current);
    focused.current = null;
    if (wasFocusedByPointer) return;
    const active = document.activeElement;
    if (active && active !== document.body) return;
    const next = ids.find((id) => id > focusedId) ?? ids[ids.length - 1];
    const successor = next
      ? group.current?.querySelector<SVGGElement>(`[role="button"][data-wire="${next}"]`)
      : group.current?.closest('.cluster-stage')?.querySelector<HTMLElement>('.card-button');
    successor?.focus();
  });
  return group;
}
