import type { Field } from './fieldNames.ts';

/**
 * Matches the words with which a reply accepts a request; `NO` matches those that reject. Labs
 * often use one reply type for both, and misreading a rejection would report a false violation.
 */

const YES = /^(true|yes|ack|success|accept(ed)?|promised?|(prepare|accept)?_?ok)$/i;
const NO = /^(false|no|nack|not_?ok|fail(ed|ure)?|denied|err\w*|\w*(reject|refuse)\w*)$/i;

/**
 * Returns true for a word such as "ok", false for one such as "rejected", and null for a word that
 * means neither.
 */
export function parseOkWord(word: string): boolean | null {
  if (NO.test(word)) return false;
  return YES.test(word) ? true : null;
}

/**
 * Combines what several fields say about a reply's outcome. The result is false if any field
 * rejects, otherwise true if any accepts, and otherwise the first outcome that is not null.
 */
function combine<T>(outcomes: readonly (T | boolean | null)[]): T | boolean | null {
  if (outcomes.includes(false)) return false;
  return outcomes.includes(true) || (outcomes.find((it) => it !== null) ?? null);
}

/**
 * Returns whether a reply accepts, judging by fields that are printed without names, such as "false
 * 0 <nil>". Returns null if no field says.
 */
export const findOkInWords = (words: string) => combine<boolean>(words.split(' ').map(parseOkWord));

/**
 * Returns whether a reply accepts, judging by its named fields, or null if no field says. For a
 * status code whose meaning is unknown, it returns the code as a string.
 */
export function findOkInFields(fields: readonly Field[]): boolean | string | null {
  return combine(fields.map(([name, text]) => parseOkField(name, text)));
}

const OK_FIELD = /^(is|prepare|accept)?(ok|success(ful)?|agreed?|granted|ack)$/;
const ERROR_FIELD = /^(is)?(err(or)?|reject(ed)?|refused?|nack|failed|denied)$/;
const STATUS_FIELD = /^(status|state|result|res|reply|response|code)$/;
/** Matches the names of fields that may be a success flag, but may also hold votes or a ballot. */
const AMBIGUOUS_FIELD = /^(is)?(accept(ed)?|promised?|prepared)$/;

export const isStatusField = (name: string): boolean =>
  [OK_FIELD, ERROR_FIELD, STATUS_FIELD].some((names) => names.test(name));

/** Whether a field of this name is a flag in which `true` means no. */
export const isRejectField = (name: string): boolean =>
  ERROR_FIELD.test(name) && !name.includes('err');

function parseOkField(name: string, text: string): boolean | string | null {
  if (OK_FIELD.test(name)) return /^[01]$/.test(text) ? text === '1' : parseOkWord(text);
  if (ERROR_FIELD.test(name))
    return /^(false|0|<nil>|null|none|)$/i.test(text) || (!/^true$/i.test(text) && YES.test(text));
  if (STATUS_FIELD.test(name)) return /^\d+$/.test(text) ? text : parseOkWord(text);
  return AMBIGUOUS_FIELD.test(name) ? parseOkWord(text) : null;
}
