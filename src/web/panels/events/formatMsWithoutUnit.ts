import { formatThousands } from '#protocols/shared/ruleText';
import type { Micros } from '#simulator/time';
import { microsToMs } from '#simulator/time';

/**
 * Formats a time as whole milliseconds without a unit, such as "1 240". Use it in a column whose
 * header gives the unit.
 */
export const formatMsWithoutUnit = (time: Micros): string =>
  formatThousands(Math.floor(microsToMs(time)));
