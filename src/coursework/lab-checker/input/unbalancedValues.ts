import { sum } from 'd3-array';
import { isValueField } from '../lines/fieldNames.ts';
import { isWellBracketed } from '../lines/printedStruct.ts';
import { MAX_VALUE_LENGTH, shortenValue } from '../lines/shortenValue.ts';

// A struct prints its strings without quotes, so a value can contain unmatched brackets. The end of
// such a value is found by matching what follows it, the remaining fields of a struct, which random
// text is unlikely to resemble.

const ATOM = String.raw`[^\s,;|=()[\]{}]{0,1000}[)}\]]*`;
const JAVA_FIELD = String.raw`[,;|] ?(?:[\w.$]{1,80}[=({]|[[{]){1,12}${ATOM}`;
const GO_FIELD = String.raw` (?:\w{1,80}:|[[{]){1,12}[^\s:()[\]{}]{0,1000}[)}\]]*`;

/**
 * Creates a pattern that finds where a value ends inside a printed struct. The value ends where the
 * text after it consists only of closing brackets and further fields. That text must reach the end
 * of the line or the next value of a list, or be six fields long.
 */
function createEndPattern(field: string, separator: string, nextValue: string): RegExp {
  const afterBrackets = String.raw`(?<![)}\]])[)}\]]+(?:(?:${field}){0,5}\s*$|(?:${field}){1,5}${nextValue}|(?:${field}){6})`;
  const beforeField = String.raw`(?=${separator})(?:(?:${field}){1,5}(?<=[)}])\s*$|(?:${field}){6})`;
  return new RegExp(`${afterBrackets}|${beforeField}`, 'g');
}

const JAVA_END = createEndPattern(JAVA_FIELD, ', ', ', value=');
const GO_END = createEndPattern(GO_FIELD, ' ', String.raw` V\w*:`);

const FIELD_START = /(?<=[({ ,;|])(\w{1,40})([=:])/g;
const STRUCT_START = /^[\w.$]*[({]\w+[=:]/;
/**
 * How many characters at the start of a field's text are searched for a nested value field, as
 * found in a printed command.
 */
const MAX_WRAPPER_LENGTH = 200;

/**
 * Shortens the long values in a log line that contain unmatched brackets, which would prevent the
 * line from being parsed. The line is returned unchanged if its brackets already match, or if they
 * still do not match afterwards.
 */
export function shortenUnbalancedValues(line: string): string {
  if (line.length <= MAX_VALUE_LENGTH || isWellBracketed(line)) return line;
  const parts = splitAtLongValues(line);
  let surplus = -sum(parts, (part, i) => (i % 2 === 0 ? getDepthChange(part) : 0));
  for (let i = 1; i < parts.length; i += 2) {
    // A value may itself end in closing brackets. All values of a list are nested equally deep.
    const rest = parts[i + 1] as string;
    const wanted = i + 2 === parts.length ? surplus : Math.min(surplus, -getDepthChange(rest));
    const own = Math.max(0, Math.min(wanted, rest.search(/[^)}\]]|$/)));
    const value = parts[i] + rest.slice(0, own);
    parts[i] = isWellBracketed(value) ? value : shortenValue(value);
    parts[i + 1] = rest.slice(own);
    surplus -= own;
  }
  const shortened = parts.join('');
  return isWellBracketed(shortened) ? shortened : line;
}

/**
 * Splits a log line around its long values. The parts at odd indices are the values, and the others
 * are the text between them.
 */
function splitAtLongValues(line: string): string[] {
  const parts: string[] = [];
  let kept = 0;
  for (let field = findValueField(line, 0); field;) {
    const { start, endPattern } = field;
    endPattern.lastIndex = start;
    const end = endPattern.exec(line)?.index;
    if (end === undefined) break;
    if (end - start > MAX_VALUE_LENGTH) {
      parts.push(line.slice(kept, start), line.slice(start, end));
      kept = end;
    }
    field = findValueField(line, end);
  }
  return [...parts, line.slice(kept)];
}

/**
 * Finds the next value field of a printed struct, and returns where its value starts and a pattern
 * for where it ends. A field that holds a command with its own value field is skipped in favour of
 * that inner field.
 */
function findValueField(text: string, from: number): { start: number; endPattern: RegExp } | null {
  const fields = new RegExp(FIELD_START);
  fields.lastIndex = from;
  for (let match = fields.exec(text); match; match = fields.exec(text)) {
    if (!isValueField(match[1] as string)) continue;
    const start = fields.lastIndex;
    const head = text.slice(start, start + MAX_WRAPPER_LENGTH);
    const isWrapper =
      STRUCT_START.test(head) &&
      [...head.matchAll(FIELD_START)].some(([, name = '']) => isValueField(name));
    if (!isWrapper) return { start, endPattern: match[2] === '=' ? JAVA_END : GO_END };
  }
  return null;
}

function getDepthChange(text: string): number {
  return text.split(/[({[]/).length - text.split(/[)}\]]/).length;
}
