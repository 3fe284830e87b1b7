import { getText, type Label } from '../types/marks.ts';

/**
 * Prefixes a control's accessible name with its visible label, so that voice control can find the
 * control by what it shows. A name that already begins with the label is unchanged, and a leading
 * symbol is omitted.
 */
export function beginWithLabel(name: string, rows: readonly Label[]): string {
  const words = getText(rows).replace(/^[^\p{L}\d]+|[:\s]+$/gu, '');
  return name.toLowerCase().startsWith(words.toLowerCase()) ? name : `${words}: ${name}`;
}
