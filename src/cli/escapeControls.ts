const CONTROLS = /[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu;

/**
 * Makes one line safe for a terminal: control, line-break and text-direction characters become `\uXXXX`.
 * A line of JSON still parses to the same value.
 */
export function escapeControls(line: string): string {
  return line.replace(CONTROLS, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
