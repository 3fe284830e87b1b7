import { formatThousands } from '../paxos/ruleText';
import type { Micros } from '../sim/time';
import { microsToMs } from '../sim/time';

/** Formats microseconds as whole milliseconds, such as "1 240 ms". */
export const formatMs = (time: Micros): string =>
  `${formatThousands(Math.floor(microsToMs(time)))}\u00a0ms`;
