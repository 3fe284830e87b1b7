import { ticks } from 'd3';
import type { Micros } from '../../sim/time';
import { microsToMs, msToMicros } from '../../sim/time';

export interface AxisTick {
  readonly at: Micros;
  readonly label: string;
}

/** Ticks at round times, about `gapPx` apart, labelled in milliseconds. */
export function getAxisTicks(from: Micros, to: Micros, perPx: number, gapPx: number): AxisTick[] {
  const count = Math.max(2, (to - from) / perPx / gapPx);
  return ticks(microsToMs(from), microsToMs(to), count)
    .filter((ms) => ms >= 0)
    .map((ms) => ({ at: msToMicros(ms), label: formatFractionalMs(ms) }));
}

/** For example, "1 240" or "0.5", with a thin space between thousands. */
export function formatFractionalMs(ms: number): string {
  const [whole = '', part] = String(Math.round(ms * 100) / 100).split('.');
  const spaced = whole.replace(/\B(?=(\d{3})+$)/g, '\u202f');
  return part ? `${spaced}.${part}` : spaced;
}
