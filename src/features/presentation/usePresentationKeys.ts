import { useEffect, useLayoutEffect } from 'react';
import {
  handlePresentationKey,
  type PresentationContext,
} from '../../page/commands/presentationCommands';
import { usePageSession } from '../../page/hooks/useSession';
import { isFocusedByPointer, trackFocusOrigin } from '../../ui/focusTracking';

/** Dialogs, menus and form fields handle all keys themselves. */
const KEY_HANDLING_ELEMENTS = 'dialog, [role="dialog"], [role="menu"], input, textarea, select';

/** Listens in the capture phase, so that a clicker works wherever the focus is. */
export function usePresentationKeys(presentation: PresentationContext): void {
  const session = usePageSession();
  useEffect(trackFocusOrigin, []);
  // Before the first paint, so that no key is lost once the stage is visible.
  useLayoutEffect(() => {
    /** Space is down and was handled as a presentation key. */
    let handledSpace = false;
    function onKeyDown(event: KeyboardEvent): void {
      handledSpace = false;
      if (isIn(event.target, KEY_HANDLING_ELEMENTS)) return;
      if (event.key === ' ' && isKeyboardFocusedButton(document.activeElement)) return;
      if (!handlePresentationKey(session, presentation, event)) return;
      event.preventDefault();
      event.stopPropagation();
      handledSpace = event.key === ' ';
      // Otherwise browsers would now show a focus ring on the clicked element.
      const { activeElement } = document;
      if (activeElement instanceof HTMLElement && isFocusedByPointer(activeElement))
        activeElement.blur();
    }
    /** Some browsers activate a button on keyup. */
    function onKeyUp(event: KeyboardEvent): void {
      if (handledSpace && event.key === ' ') event.preventDefault();
    }
    window.addEventListener('keydown', onKeyDown, { capture: true });
    window.addEventListener('keyup', onKeyUp, { capture: true });
    return () => {
      window.removeEventListener('keydown', onKeyDown, { capture: true });
      window.removeEventListener('keyup', onKeyUp, { capture: true });
    };
  }, [session, presentation]);
}

const isIn = (target: EventTarget | null, where: string): boolean =>
  target instanceof Element && target.closest(where) !== null;

/** A button reached by keyboard, other than the click actions that change the run. */
const isKeyboardFocusedButton = (element: Element | null): boolean =>
  element?.matches('button:focus-visible:not(.st-offer)') === true && !isFocusedByPointer(element);
