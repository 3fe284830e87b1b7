/** A button that may be pressed twice in a row. One that switches something would only take its first click back. */
const REPEATABLE = 'button:not([aria-pressed], [aria-expanded], [aria-checked])';

/** The click that counted last: the name of its button, or null if it was on anything else. */
let last: { readonly name: string | null; readonly isPreview: boolean } | null = null;

function findButtonName(target: EventTarget | null): string | null {
  const button = target instanceof Element ? target.closest(REPEATABLE) : null;
  if (!button) return null;
  const name = (button.getAttribute('aria-label') ?? button.textContent).trim();
  return name === 'Pause' ? 'Play' : name;
}

/** Says that the current click has only shown what a second one will do, as a first tap does. */
export function awaitSecondClick(): void {
  last = { name: null, isPreview: true };
}

/**
 * Makes a double click one move. Its first click may put something else under the pointer, so the
 * second counts only on a button of the same name. *Play* and *Pause* are one button.
 * @returns a function that removes the listener
 */
export function ignoreSecondClicks(): () => void {
  function onClick(event: MouseEvent): void {
    const name = findButtonName(event.target);
    const isRepeat = event.detail > 1;
    const counts = !isRepeat || last?.isPreview || (name !== null && name === last?.name);
    if (counts) {
      last = { name, isPreview: false };
      return;
    }
    event.preventDefault();
    event.stopImmediatePropagation();
  }

  window.addEventListener('click', onClick, { capture: true });
  return () => window.removeEventListener('click', onClick, { capture: true });
}
