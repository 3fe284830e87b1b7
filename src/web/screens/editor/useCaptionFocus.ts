import { type RefObject, useEffect, useRef } from 'react';
import { isFocusedByPointer } from '../../design-system/focusTracking.ts';
import { usePageSession } from '../../hooks/useSession.ts';

/**
 * Returns a ref for the editor's caption field. The field gets the focus when the editor opens,
 * after an action, and after a click that moves to another event. Otherwise, what the author types
 * next would trigger keyboard shortcuts.
 */
export function useCaptionFocus(): RefObject<HTMLTextAreaElement | null> {
  const caption = useRef<HTMLTextAreaElement>(null);
  const { store } = usePageSession();
  useEffect(() => {
    // On a touch screen, the keyboard would cover the diagram.
    if (matchMedia('(hover: none)').matches) return;
    let frame = 0;
    let timer: number | undefined;

    function focus(): void {
      const field = caption.current;
      if (!field || field === document.activeElement || store.getState().playing) return;
      if (document.querySelector('dialog[open], [role="menu"]')) return;
      field.focus({ preventScroll: true });
      field.setSelectionRange(field.value.length, field.value.length);
    }

    /**
     * Focuses the caption field after the next frame. The delay is needed because a closing menu or
     * dialog first returns the focus to its own button.
     */
    function focusSoon(): void {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(() => {
        timer = window.setTimeout(focus);
      });
    }

    focus();
    focusSoon();
    const unsubscribe = store.subscribe((now, before) => {
      const focused = document.activeElement;
      const isClicked = focused instanceof HTMLButtonElement && isFocusedByPointer(focused);
      const hasActed = now.undoable > before.undoable || now.scenario !== before.scenario;
      if (hasActed || (isClicked && now.eventIndex !== before.eventIndex)) focusSoon();
    });
    return () => {
      unsubscribe();
      cancelAnimationFrame(frame);
      window.clearTimeout(timer);
    };
  }, [store]);
  return caption;
}
