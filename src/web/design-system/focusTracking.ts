/**
 * The elements that were focused with a mouse or touch. They show no focus ring, so key presses
 * must not activate them.
 */
const pointerFocused = new WeakSet<Element>();

/** The last focused element outside any dialog or menu. */
let lastPageFocus: HTMLElement | SVGElement | null = null;

const FOCUSABLE = 'button, select, input, textarea, summary, a[href], [tabindex]';
const OVERLAY = 'dialog, [role="dialog"], [role="menu"]';

export const isFocusedByPointer = (element: Element | null): boolean =>
  element !== null && pointerFocused.has(element);

/** The element to which a dialog should return focus. Skips the menu that opened the dialog. */
export const getLastPageFocus = (): HTMLElement | SVGElement | null => lastPageFocus;

/**
 * Focuses `to`, which may be an element that has replaced `from`. If `from` was focused with the
 * mouse, `to` is recorded as focused with the mouse too. Key presses then keep going to the page's
 * shortcuts instead of activating `to`.
 */
export function restoreFocus(
  to: HTMLElement | SVGElement | null,
  from: HTMLElement | SVGElement | null = to,
): void {
  const wasFocusedByPointer = isFocusedByPointer(from);
  to?.focus({ preventScroll: true });
  if (to && wasFocusedByPointer) pointerFocused.add(to);
}

/**
 * Records that an element was focused with a mouse or touch. Also call this for a control that has
 * replaced the one that was pressed.
 */
export function recordPointerPress(pressed: HTMLElement | SVGElement): void {
  pointerFocused.add(pressed);
  if (!pressed.closest(OVERLAY)) lastPageFocus = pressed;
}

/**
 * Starts tracking whether each element was focused by pointer or by keyboard, and which element
 * outside dialogs and menus had the focus last.
 * @returns a function that removes the listeners
 */
export function trackFocusOrigin(): () => void {
  // Recorded on pointerdown, because a menu takes focus before its trigger receives it.
  const onPointerDown = ({ target }: PointerEvent) => {
    if (!(target instanceof Element)) return;
    const pressed = target.closest('label')?.control ?? target.closest<HTMLElement>(FOCUSABLE);
    if (pressed) recordPointerPress(pressed);
  };
  // By mouseup the focus has settled, also after a touch.
  const onMouseUp = () => {
    if (document.activeElement) pointerFocused.add(document.activeElement);
  };
  // `:focus-visible` shows how an element was focused only at this moment. After any key press,
  // browsers show the ring wherever the focus is.
  const onFocusIn = ({ target }: FocusEvent) => {
    if (!(target instanceof HTMLElement || target instanceof SVGElement)) return;
    // Focus that returns from a menu keeps its earlier origin.
    if (target !== lastPageFocus && target.matches(':focus-visible')) pointerFocused.delete(target);
    if (!target.closest(OVERLAY)) lastPageFocus = target;
  };
  const onFocusOut = ({ target, relatedTarget }: FocusEvent) => {
    const isLeft = relatedTarget === null && document.activeElement !== target;
    if (isLeft && target === lastPageFocus) lastPageFocus = null;
  };
  window.addEventListener('pointerdown', onPointerDown, { capture: true });
  window.addEventListener('mouseup', onMouseUp, { capture: true });
  window.addEventListener('focusin', onFocusIn, { capture: true });
  window.addEventListener('focusout', onFocusOut, { capture: true });
  return () => {
    window.removeEventListener('pointerdown', onPointerDown, { capture: true });
    window.removeEventListener('mouseup', onMouseUp, { capture: true });
    window.removeEventListener('focusin', onFocusIn, { capture: true });
    window.removeEventListener('focusout', onFocusOut, { capture: true });
  };
}
