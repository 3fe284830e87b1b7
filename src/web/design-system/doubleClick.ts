/** A button that may be pressed twice in a row. One that switches something would only take its first click back. */
const REPEATABLE = 'button:not([aria-pressed], [aria-expanded], [aria-checked])';

const CONTROL = 'button, [role="grid"]';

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
 * @returns a function that removes the listeners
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

  let isOnControl = false;
  /** A double click that begins on a control selects no text, neither there nor in what takes its place. */
  function onMouseDown(event: MouseEvent): void {
    if (event.detail > 1 && isOnControl) event.preventDefault();
    else isOnControl = event.target instanceof Element && event.target.closest(CONTROL) !== null;
  }

  const listeners = new AbortController();
  const options = { capture: true, signal: listeners.signal };
  window.addEventListener('click', onClick, options);
  window.addEventListener('mousedown', onMouseDown, options);
  return () => listeners.abort();
}
