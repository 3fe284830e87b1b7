/**
 * Selects the buttons on which a double click counts as two clicks. Toggle buttons are excluded,
 * because the second click would only undo the first.
 */
const REPEATABLE = 'button:not([aria-pressed], [aria-expanded], [aria-checked])';

const CONTROL = 'button, [role="grid"]';

/**
 * The last click that was not ignored. `name` is the label of its button, or null if it was not on
 * a repeatable button. `isPreview` means that it only previewed an action.
 */
let last: { readonly name: string | null; readonly isPreview: boolean } | null = null;

function findButtonName(target: EventTarget | null): string | null {
  const button = target instanceof Element ? target.closest(REPEATABLE) : null;
  if (!button) return null;
  const name = (button.getAttribute('aria-label') ?? button.textContent).trim();
  return name === 'Pause' ? 'Play' : name;
}

/**
 * Records that the current click only previewed an action, as a first tap does. The next click then
 * counts, even if the two form a double click.
 */
export function awaitSecondClick(): void {
  last = { name: null, isPreview: true };
}

/**
 * Makes a double click count as one click across the page. The first click may put something else
 * under the pointer, so the second counts only if both were on a button with the same label. *Play*
 * and *Pause* count as the same button.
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
  /**
   * Keeps a double click that begins on a control from selecting text, either in the control or in
   * whatever replaces it after the first click.
   */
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
