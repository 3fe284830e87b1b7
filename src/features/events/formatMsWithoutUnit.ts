import { formatThousands, microsToMs } from '../../session/selectors/viewHelpers';
import type { Micros } from '../../sim/time';

/** For example, "1 240", for a column whose header gives the unit. */
export const formatMsWithoutUnit = (time: Micros): string =>
  formatThousands(Math.floor(microsToMs(time)));
