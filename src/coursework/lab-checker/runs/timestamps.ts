import { memoize } from '#lib/memoize';
import type { Micros } from '#simulator/time';

const MICROS = { ns: 0.001, us: 1, ms: 1_000, s: 1_000_000 } as const;
export type TimeUnit = keyof typeof MICROS;

export function isTimeUnit(given: unknown): given is TimeUnit {
  return typeof given === 'string' && Object.hasOwn(MICROS, given);
}

/** Matches a time with an optional date, as loggers write it. */
const STAMP =
  /(?:(\d{4}[-/]\d\d[-/]\d\d)[T ]+)?(\d\d):(\d\d):(\d\d)(?:[.,](\d{1,9}))?(Z|[+-]\d\d:?\d\d)?/;

/**
 * Parses a logged timestamp, or returns null if there is none. A number is returned unchanged, in
 * its unknown unit. A date or time becomes milliseconds since 1970 or since midnight.
 */
export function parseTimestamp(given: unknown): number | null {
  if (typeof given === 'number') return Number.isFinite(given) && given >= 0 ? given : null;
  if (typeof given !== 'string' || given === '') return null;
  if (/^\d+(\.\d+)?$/.test(given)) return Number(given);
  const found = STAMP.exec(given);
  if (!found) return null;
  const [, date, hours, minutes, seconds, fraction] = found;
  const days = date ? parseDate(date) : 0;
  const clock = (Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds);
  return days + clock * 1_000 + (fraction ? Number(`0.${fraction}`) * 1_000 : 0);
}

const parseDate = memoize((date) => {
  const [year = 0, month = 0, day] = date.split(/\D/).map(Number);
  return Date.UTC(year, month - 1, day);
}, 10);

/**
 * Guesses the unit of a Unix timestamp from its magnitude. Smaller numbers are taken as
 * milliseconds of some other clock.
 */
export function guessTimeUnit(first: number): TimeUnit {
  if (first >= 1e17) return 'ns';
  if (first >= 1e14) return 'us';
  return first >= 1e9 && first < 1e10 ? 's' : 'ms';
}

export function toMicros(time: number, unit: TimeUnit): Micros {
  return time * MICROS[unit];
}
