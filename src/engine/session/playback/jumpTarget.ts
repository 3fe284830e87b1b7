import { toAsciiDigits } from '#lib/typedNumber';
import { type Micros, msToMicros } from '#simulator/time';
import type { RunGoal } from './runGoal';

/** "318" is an event and "1 240 ms" a time. Returns null for anything else. */
export function parseJumpTarget(
  text: string,
): Extract<RunGoal, { event: number } | { time: Micros }> | null {
  const typed = toAsciiDigits(text)
    .toLowerCase()
    .replaceAll(/[\s\u00a0]/g, '');
  const match = /^(\d+(?:\.\d+)?)(ms)?$/.exec(typed);
  const number = Number(match?.[1]);
  if (!match || number > MAX_NUMBER) return null;
  if (match[2]) return { time: msToMicros(number) };
  return Number.isInteger(number) ? { event: number } : null;
}

const MAX_NUMBER = 1_000_000_000;
