import type { Field } from './fieldNames.ts';

/**
 * Detects whether a reply accepts or rejects. Labs often use one reply type for both, and
 * misreading a rejection would report a false violation.
 */

const YES = /^(true|yes|ack|success|accept(ed)?|promised?|(prepare|accept)?_?ok)$/i;
const NO = /^(false|no|nack|not_?ok|fail(ed|ure)?|denied|err\w*|\w*(reject|refuse)\w*)$/i;

/** Returns null for a word that means neither yes nor no. */
export function parseOkWord(word: string): boolean | null {
  if (NO.test(word)) return false;
  return YES.test(word) ? true : null;
}

/** Any rejection wins. */
function combine<T>(outcomes: readonly (T | boolean | null)[]): T | boolean | null {
  if (outcomes.includes(false)) return false;
  return outcomes.includes(true) || (outcomes.find((it) => it !== null) ?? null);
}

/** For fields printed without names: "false 0 <nil>". */
export const findOkInWords = (words: string) => combine<boolean>(words.split(' ').map(parseOkWord));

/** Returns a string for a status code whose meaning is unknown. */
export function findOkInFields(fields: readonly Field[]): boolean | string | null {
  return combine(fields.map(([name, text]) => parseOkField(name, text)));
}

const OK_FIELD = /^(is|prepare|accept)?(ok|success(ful)?|agreed?|granted|ack)$/;
const ERROR_FIELD = /^(is)?(err(or)?|reject(ed)?|refused?|nack|failed|denied)$/;
const STATUS_FIELD = /^(status|state|result|res|reply|response|code)$/;
/** Fields with these names may hold votes or a ballot instead of a flag. */
const AMBIGUOUS_FIELD = /^(is)?(accept(ed)?|promised?|prepared)$/;

export const isStatusField = (name: string): boolean =>
  [OK_FIELD, ERROR_FIELD, STATUS_FIELD].some((names) => names.test(name));

function parseOkField(name: string, text: string): boolean | string | null {
  if (OK_FIELD.test(name)) return /^[01]$/.test(text) ? text === '1' : parseOkWord(text);
  if (ERROR_FIELD.test(name))
    return /^(false|0|<nil>|null|none|)$/i.test(text) || (!/^true$/i.test(text) && YES.test(text));
  if (STATUS_FIELD.test(name)) return /^\d+$/.test(text) ? text : parseOkWord(text);
  return AMBIGUOUS_FIELD.test(name) ? parseOkWord(text) : null;
}
