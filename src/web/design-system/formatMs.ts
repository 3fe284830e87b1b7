import { formatThousands } from '#protocols/shared/ruleText';
import type { Micros } from '#simulator/time';
import { microsToMs } from '#simulator/time';

/** Formats microseconds as whole milliseconds, such as "1 240 ms". */
export const formatMs = (time: Micros): string =>
  `${formatThousands(Math.floor(microsToMs(time)))}\u00a0ms`;
