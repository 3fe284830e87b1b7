import { useEffect, useRef } from 'react';
import {
  handlePresentationKey,
  type PresentationContext,
} from '../../page/commands/presentationCommands';
import { usePageSession } from '../../page/hooks/useSession';
import { isFocusedByPointer, trackFocusOrigin } from '../../ui/focusTracking';
import { isInside, useWindowKeys } from '../../ui/useWindowKeys';

/** Dialogs, menus and form fields handle all keys themselves. */
const KEY_HANDLING_ELEMENTS = 'dialog, [role="dialog"], [role="menu"], input, textarea, select';

/** Listens in the capture phase, so that a clicker works wherever the focus is. */
export function usePresentationKeys(presentation: PresentationContext): void {
  const session = usePageSession();
  useEffect(trackFocusOrigin, []);
  /** Space is down and was handled as a presentation key. */
  const handledSpace = useRef(false);

  function onKeyDown(event: KeyboardEvent): void {
    handledSpace.current = false;
    const isClicker =
      /^Page(Up|Down)$/.test(event.key) && isInside(event.target, '.presentation-controls');
    if (isInside(event.target, KEY_HANDLING_ELEMENTS) && !isClicker) return;
    if (event.key === ' ' && isKeyboardFocusedButton(document.activeElement)) return;
    if (/^Arrow(Up|Down)$/.test(event.key) && isKeyboardFocusedArrow(document.activeElement))
      return;
    if (!handlePresentationKey(session, presentation, event)) return;
    event.preventDefault();
    event.stopPropagation();
    handledSpace.current = event.key === ' ';
    // Otherwise browsers would now show a focus ring on the clicked element.
    const { activeElement } = document;
    if (activeElement instanceof HTMLElement && isFocusedByPointer(activeElement))
      activeElement.blur();
  }

  /** Some browsers activate a button on keyup. */
  function onKeyUp(event: KeyboardEvent): void {
    if (handledSpace.current && event.key === ' ') event.preventDefault();
  }

  useWindowKeys(onKeyDown, { capture: true });
  useWindowKeys(onKeyUp, { type: 'keyup', capture: true });
}

/** The timeline moves between its arrows, or along a lane, with the up and down keys. */
const isKeyboardFocusedArrow = (element: Element | null): boolean =>
  element?.matches(':is([data-arrow], [data-lane] *):focus-visible') === true &&
  !isFocusedByPointer(element);

/** A button reached by keyboard, other than the click actions that change the run. */
const isKeyboardFocusedButton = (element: Element | null): boolean =>
  element?.matches('button:focus-visible:not(.click-action)') === true &&
  !isFocusedByPointer(element);
