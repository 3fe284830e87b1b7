import { shortenText } from '#lib/shortenText';

const MAX_VALUE_LENGTH = 80;

/** Shortens a value for display and screen readers. A scenario's values may be megabytes long. */
export function truncateLongValue(value: string): string;
export function truncateLongValue(value: string | null): string | null;
export function truncateLongValue(value: string | null): string | null {
  return value === null ? null : shortenText(value, MAX_VALUE_LENGTH);
}
