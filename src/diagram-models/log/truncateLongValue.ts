const MAX_VALUE_LENGTH = 80;

/** Shortens a value for display and screen readers. A scenario's values may be megabytes long. */
export function truncateLongValue(value: string): string;
export function truncateLongValue(value: string | null): string | null;
export function truncateLongValue(value: string | null): string | null {
  return value !== null && value.length > MAX_VALUE_LENGTH
    ? `${value.slice(0, MAX_VALUE_LENGTH)}…`
    : value;
}
