import { formatShortValue } from '../ruleText';
import { decodeOperation } from './operation';

/**
 * Formats a log entry for prose, such as "append(k, x)". No-ops and other values are only
 * shortened.
 */
export function formatOperation(text: string): string {
  const operation = decodeOperation(text);
  if (!operation) return formatShortValue(text);
  const { op, key, value } = operation;
  return op === 'get'
    ? `get(${formatShortValue(key)})`
    : `${op}(${formatShortValue(key)}, ${formatShortValue(value)})`;
}
