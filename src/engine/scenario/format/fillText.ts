import { MAX_SCRIPT_STEPS } from './limits.ts';

/**
 * Returns the filler text that the value `{"fill": length}` expands to at the given step of a
 * script.
 */
export function createFillText(length: number, step: number): string {
  return `fill ${step} `.slice(0, length).padEnd(length, 'x');
}

/**
 * Returns the length and step from which `createFillText` produced this text. Returns null for any
 * other text, and for filler text so short that the `{"fill": …}` form would save no space.
 */
export function parseFillText(
  text: string,
): { readonly fill: number; readonly step: number } | null {
  if (text.length < MIN_FILL_LENGTH) return null;
  const step = Number(/^fill (\d{1,6}) x/.exec(text)?.[1] ?? Number.NaN);
  return step <= MAX_SCRIPT_STEPS && text === createFillText(text.length, step)
    ? { fill: text.length, step }
    : null;
}

const MIN_FILL_LENGTH = 40;
