/**
 * Moves the focus to an element that is no control, so that a screen reader goes on from there. It
 * is focusable only until it is left, so that clicks on it focus nothing.
 * @param name its accessible name meanwhile, if it has none
 */
export function focusPlace(place: HTMLElement, name?: string): void {
  const attributes = { tabindex: '-1', 'data-arrived': '', ...(name && { 'aria-label': name }) };
  const added = Object.entries(attributes).filter(([key]) => !place.hasAttribute(key));
  for (const [key, value] of added) place.setAttribute(key, value);
  place.focus({ preventScroll: true });
  function restore(): void {
    // The window has lost the focus, and will return it here.
    if (document.activeElement === place) return;
    for (const [key] of added) place.removeAttribute(key);
    place.removeEventListener('blur', restore);
  }
  place.addEventListener('blur', restore);
}
