import { isInside } from './useWindowKeys.ts';
/** The CSS selector for an open menu or popover. */
export const POPUP = '[data-radix-popper-content-wrapper]';
const DIAGRAM = '.timeline, .log, .cluster-diagram';

/**
 * Closes the open menu or popover by sending it an Escape key event, because Radix does not expose
 * its state.
 */
export function closePopup(): void {
  const key = new KeyboardEvent('keydown', { key: 'Escape', bubbles: true, cancelable: true });
  document.querySelector(POPUP)?.firstElementChild?.dispatchEvent(key);
}

/**
 * Keeps clicks that only open or close a menu from also acting on a diagram, where nearly every
 * click changes the run. Popups are not modal, so the click that dismisses one would otherwise
 * reach the diagram. So would the Control-click that opens a context menu on a Mac.
 * @returns a function that removes the listeners
 */
export function ignoreMenuClicksOnDiagrams(): () => void {
  let hadPopup = false;

  function onPointerDown(): void {
    hadPopup = document.querySelector(POPUP) !== null;
  }

  function onClick(event: MouseEvent): void {
    const isByPointer = event.detail > 0;
    const isForMenu = isByPointer && (hadPopup || event.ctrlKey);
    if (!isForMenu || !isInside(event.target, DIAGRAM)) return;
    event.stopPropagation();
    // After a touch, Radix closes the popup on this click, which was just stopped. Close it here
    // instead.
    if (!event.ctrlKey) closePopup();
  }

  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  window.addEventListener('pointerdown', onPointerDown, options);
  window.addEventListener('click', onClick, options);
  return () => listening.abort();
}
