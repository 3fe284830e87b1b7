import { useEffect } from 'react';
import { isFocusedByPointer, trackFocusOrigin } from '../design-system/focusTracking.ts';
import { isInside, useWindowKeys } from '../design-system/useWindowKeys.ts';
import { normalizeKeyPress } from '../services/commands/command.ts';
import { handleClickerKey, handleGlobalKey } from '../services/commands/keyDispatch.ts';
import { getCommandContext } from './useCommand.ts';
import { usePageSession } from './useSession.ts';

/**
 * Selects dialogs and menus. They handle all keys themselves, so the page's shortcuts do not apply
 * in them.
 */
const OVERLAY = 'dialog, [role="menu"]';
const CHOICE_INPUT = 'select, input:is([type="range"], [type="checkbox"], [type="radio"])';
/** Selects text fields, in which key presses are typing rather than shortcuts. */
const TEXT_INPUT = `input:not(${CHOICE_INPUT}), textarea, [contenteditable]`;
const PRESSABLE = 'button, [role="button"], a[href], summary, [role="tab"]';
/** Selects the elements that handle arrow keys and other navigation keys themselves. */
const CONTROL = `${CHOICE_INPUT}, button, summary, .log-grid *`;

const ACTIVATION_KEY = /^(Space|Enter)$/;
/** Keys that act on the focused element instead of navigating. */
const ACTION_KEY = /^(.|Shift\+.|Space|Enter|Delete|Backspace)$/;
const NAVIGATION_KEY = /^(Shift\+)?(Arrow|Page|Home|End)/;

/**
 * Installs the page's keyboard shortcuts. An element focused by keyboard keeps its own keys; after
 * a click, the page's shortcuts take priority.
 */
export function useKeyboardShortcuts(): void {
  const session = usePageSession();
  useEffect(trackFocusOrigin, []);

  const press = (event: KeyboardEvent) => {
    if (event.repeat) session.renderScheduler.markRapidStep();
    if (handleGlobalKey(session, getCommandContext(session), event)) event.preventDefault();
  };

  function onClicker(event: KeyboardEvent): void {
    if (!handleClickerKey(session, getCommandContext(session), event)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  }

  /**
   * Sends keys to the page's shortcuts while the focus is on a clicked control. A click leaves the
   * focus on the control or its replacement, which would otherwise take keys such as Space.
   */
  function onKeyAfterClick(event: KeyboardEvent): void {
    const { activeElement: element } = document;
    if (
      !isFocusedByPointer(element) ||
      isInside(element, `${OVERLAY}, ${TEXT_INPUT}`) ||
      isOpenSelect(element)
    )
      return;
    const key = normalizeKeyPress(event) ?? '';
    const isControl = element?.matches(CONTROL);
    if (!ACTION_KEY.test(key) && !(isControl && NAVIGATION_KEY.test(key))) return;
    // In a list or grid, Enter jumps to the clicked item and changes nothing, so it is let
    // through.
    if (key === 'Enter' && !isInside(element, PRESSABLE)) return;
    event.stopPropagation();
    press(event);
    if (ACTIVATION_KEY.test(key) || element?.matches(CHOICE_INPUT)) event.preventDefault();
    // Some browsers activate the element on keyup.
    if (ACTIVATION_KEY.test(key)) (element as HTMLElement | SVGElement).blur();
  }

  function onKeyDown(event: KeyboardEvent): void {
    const { target } = event;
    if (event.defaultPrevented) return;
    if (isInside(target, CHOICE_INPUT) && !isFocusedByPointer(document.activeElement)) return;
    if (ACTIVATION_KEY.test(normalizeKeyPress(event) ?? '') && isInside(target, PRESSABLE)) return;
    press(event);
  }

  // Presentation clicker keys take priority, except in dialogs, menus and multi-line text.
  useWindowKeys(onClicker, { capture: true, ignoreIn: `${OVERLAY}, textarea, [contenteditable]` });
  useWindowKeys(onKeyAfterClick, { capture: true });
  useWindowKeys(onKeyDown, { ignoreIn: `${OVERLAY}, ${TEXT_INPUT}` });
}

/**
 * Whether the element is a `<select>` with its list open. It then needs the keys for choosing an
 * option.
 */
const isOpenSelect = (element: Element | null): boolean =>
  CSS.supports('selector(:open)') && element?.matches('select:open') === true;
