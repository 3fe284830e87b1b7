import { formatThousands } from '#protocols/shared/ruleText';
import type { Micros } from '#simulator/time';
import { formatMs } from '../../design-system/formatMs.ts';

export const NO_VALUE_PLACEHOLDER = '–';

/**
 * Formats a number with one decimal and a thousands separator, such as "1 012.5". Null becomes a
 * dash.
 */
export function formatOneDecimal(number: number | null): string {
  if (number === null) return NO_VALUE_PLACEHOLDER;
  const [whole, tenths] = number.toFixed(1).split('.');
  return `${formatThousands(Number(whole))}.${tenths}`;
}

export const formatDuration = (time: Micros | null | undefined): string =>
  time === null || time === undefined ? NO_VALUE_PLACEHOLDER : formatMs(time);
