/**
 * Moves the focus to a non-interactive element, so that a screen reader continues from there. The
 * element is focusable only until it loses the focus, so that later clicks do not focus it.
 * @param name a temporary accessible name, used if the element has no `aria-label`
 */
export function focusPlace(place: HTMLElement, name?: string): void {
  const attributes = { tabindex: '-1', 'data-arrived': '', ...(name && { 'aria-label': name }) };
  const added = Object.entries(attributes).filter(([key]) => !place.hasAttribute(key));
  for (const [key, value] of added) place.setAttribute(key, value);
  place.focus({ preventScroll: true });
  function restore(): void {
    // Only the window lost the focus, and the browser will return it to this element.
    if (document.activeElement === place) return;
    for (const [key] of added) place.removeAttribute(key);
    place.removeEventListener('blur', restore);
  }
  place.addEventListener('blur', restore);
}
