import type { HistoryOperation } from '#protocols/api/callHistory';

/**
 * Formats a call with its result, such as "get x → 1". The key is left out for a history of a
 * single register.
 */
export function formatCall(operation: HistoryOperation): string {
  const { op, key } = operation;
  const text = key === '' ? op : `${op} ${key}`;
  switch (operation.op) {
    case 'put':
      return `${text} = ${operation.value}`;
    case 'cas': {
      const swap = `${text}: ${operation.value[0] ?? 'nothing'} to ${operation.value[1]}`;
      return operation.result === false ? `${swap} → no` : swap;
    }
    case 'append':
      return `${text} += ${operation.value}${operation.result ? ` → ${operation.result}` : ''}`;
    case 'get':
      return operation.return === null ? text : `${text} → ${operation.result || 'nothing'}`;
  }
}

const LONGEST = 40;

/** Quotes a value on one line, eliding the middle if it is long. */
export function quoteValue(text: string | null): string {
  return text === null ? 'null' : toSingleLine(JSON.stringify(truncate(text)));
}

/** Puts a text on one line, eliding the middle if it is long. */
export function toSingleLine(text: string): string {
  return truncate(text).replace(/[\p{Cc}\u2028\u2029]+/gu, ' ');
}

function truncate(text: string): string {
  if (text.length <= 2 * LONGEST) return text;
  return `${text.slice(0, LONGEST)}…${text.slice(-LONGEST / 2)}`;
}
