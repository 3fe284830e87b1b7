import { MAX_SCRIPT_STEPS } from './limits.ts';

/** The filler text that {"fill": length} stands for at this step of a script. */
export function createFillText(length: number, step: number): string {
  return `fill ${step} `.slice(0, length).padEnd(length, 'x');
}

/**
 * Returns null for any other text, and for fills so short that writing them literally is no longer.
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
