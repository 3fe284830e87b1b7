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
 * Ends the command with a line instead of a stack of calls: what is wrong is a person's to mend.
 * @param {string} line
 * @param {1 | 2} status 2 says that the command was not understood
 * @returns {never}
 */
export function giveUp(line, status) {
  console.error(line);
  process.exit(status);
}
