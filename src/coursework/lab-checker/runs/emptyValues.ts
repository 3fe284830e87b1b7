import { isObject } from '#engine/scenario/format/primitiveSchemas';

/** Matches the name of a field or a type, in JSON or in a language's own print format. */
const NAME = /\b\w+"?\s*[:=({[]/g;
const EMPTY_WORD = /\b(0+|null|nil|none|false|Optional\.empty|0001-01-01T00:00:00Z)\b|\bb''/gi;

/** Whether a variable could have this value before it is set: null, "", 0, or a struct of those. */
export function isEmptyValue(text: string): boolean {
  return /^[\s"',.&<>(){}[\]]*$/.test(text.replace(EMPTY_WORD, ' ').replace(NAME, ' '));
}

/**
 * Whether two different JSON values are equal, except that some lowercase fields are empty in one
 * of them. Go's RPC library does not send fields with lowercase names.
 */
export function differInLowercaseFields(a: string, b: string): boolean {
  if (a === b || !/^[[{]/.test(a)) return false;
  try {
    return isSameOrEmpty(JSON.parse(a), JSON.parse(b), false);
  } catch {
    return false;
  }
}

function isSameOrEmpty(a: unknown, b: unknown, isDroppable: boolean): boolean {
  const [textA, textB] = [JSON.stringify(a ?? null), JSON.stringify(b ?? null)];
  if (textA === textB || (isDroppable && (isEmptyValue(textA) || isEmptyValue(textB)))) return true;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, i) => isSameOrEmpty(item, b[i], false));
  if (!isObject(a) || !isObject(b)) return false;
  return Object.keys({ ...a, ...b }).every((key) =>
    isSameOrEmpty(a[key], b[key], key in a && key in b && /^[^A-Z]/.test(key)),
  );
}
