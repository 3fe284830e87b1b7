import { isInside } from './useWindowKeys.ts';
/** An open menu or popover. */
export const POPUP = '[data-radix-popper-content-wrapper]';
const DIAGRAM = '.timeline, .log, .cluster-diagram';

/** Radix keeps the state of a popup to itself, but closes it on Escape. */
export function closePopup(): void {
  const key = new KeyboardEvent('keydown', { key: 'Escape', bubbles: true, cancelable: true });
  document.querySelector(POPUP)?.firstElementChild?.dispatchEvent(key);
}

/**
 * Nearly every click on a diagram changes the run. Popups are not modal, so the click that closes
 * one would do that too, and so would the Control-click that opens a context menu on a Mac.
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
    // After a touch, the popup was waiting for this click.
    if (!event.ctrlKey) closePopup();
  }

  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  window.addEventListener('pointerdown', onPointerDown, options);
  window.addEventListener('click', onClick, options);
  return () => listening.abort();
}
