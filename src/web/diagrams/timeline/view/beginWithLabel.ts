import { getText, type Label } from '../types/marks.ts';

/**
 * Puts a control's whole visible label before its name, so that speech control finds the control by
 * what it shows. A name that already begins with the label stays, and a leading symbol is left out.
 */
export function beginWithLabel(name: string, rows: readonly Label[]): string {
  const words = getText(rows).replace(/^[^\p{L}\d]+|[:\s]+$/gu, '');
  return name.toLowerCase().startsWith(words.toLowerCase()) ? name : `${words}: ${name}`;
}
