/**
 * Installs a listener that rewrites `event.key` for non-Latin letters to the Latin letter at the
 * same physical key, so that shortcuts work on Russian or Greek keyboards. Text input is not
 * affected.
 */
export function normalizeKeysToLatin(): void {
  const capture = { capture: true };
  window.addEventListener(
    'keydown',
    (event) => {
      const letter = /^Key([A-Z])$/.exec(event.code)?.[1];
      if (!letter || !/^\p{L}$/u.test(event.key) || /\p{Script=Latin}/u.test(event.key)) return;
      Object.defineProperty(event, 'key', {
        value: event.shiftKey ? letter : letter.toLowerCase(),
      });
    },
    capture,
  );
}
