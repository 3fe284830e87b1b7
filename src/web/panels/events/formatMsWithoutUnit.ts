import { formatThousands } from '#protocols/shared/ruleText';
import type { Micros } from '#simulator/time';
import { microsToMs } from '#simulator/time';

/** For example, "1 240", for a column whose header gives the unit. */
export const formatMsWithoutUnit = (time: Micros): string =>
  formatThousands(Math.floor(microsToMs(time)));
