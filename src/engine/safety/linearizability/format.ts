import { getAppendResult, type HistoryOperation } from '#protocols/api/callHistory';

/** For example: `C1 get "x" → "1", call 4, return 5`. */
export function formatHistoryOperation(operation: HistoryOperation): string {
  const end = operation.return === null ? 'never returned' : `return ${operation.return}`;
  return `${toSingleLine(operation.client)} ${formatInvocation(operation)}, call ${operation.call}, ${end}`;
}

function formatInvocation(operation: HistoryOperation): string {
  const answer = operation.return === null ? '' : formatResult(operation);
  return `${operation.op} ${quoteValue(operation.key)}${formatArguments(operation)}${answer}`;
}

function formatArguments(operation: HistoryOperation): string {
  if (operation.op === 'get') return '';
  if (operation.op !== 'cas') return ` ${quoteValue(operation.value)}`;
  return ` ${quoteValue(operation.value[0])} to ${quoteValue(operation.value[1])}`;
}

function formatResult(operation: HistoryOperation): string {
  if (operation.op === 'get') return ` → ${quoteValue(operation.result ?? null)}`;
  if (operation.op === 'cas') return ` → ${operation.result ?? false}`;
  const result = operation.op === 'append' ? getAppendResult(operation) : null;
  return result === null ? '' : ` → ${quoteValue(result)}`;
}

const LONGEST = 40;

/** Quotes a value on one line, eliding the middle if it is long. */
export function quoteValue(text: string | null): string {
  return text === null ? 'null' : toSingleLine(JSON.stringify(truncate(text)));
}

function toSingleLine(text: string): string {
  return truncate(text).replace(/[\p{Cc}\u2028\u2029]+/gu, ' ');
}

function truncate(text: string): string {
  if (text.length <= 2 * LONGEST) return text;
  return `${text.slice(0, LONGEST)}…${text.slice(-LONGEST / 2)}`;
}
