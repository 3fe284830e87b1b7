const CONTROLS = /[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu;

/**
 * Makes an argument safe to print: control, line-break and text-direction characters become `\uXXXX`.
 * The same as `src/cli/escapeControls.ts`, which the installed package does not contain.
 * @param {string} text
 */
export function escapeControls(text) {
  return text.replace(CONTROLS, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/**
 * Exits with a one-line message instead of a stack trace, for errors that the user can fix.
 * @param {string} line
 * @param {1 | 2} status 2 for a usage error
 * @returns {never}
 */
export function giveUp(line, status) {
  console.error(line);
  process.exit(status);
}
