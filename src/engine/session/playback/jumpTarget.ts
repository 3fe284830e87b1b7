import { describeAmbiguity, parseDecimalNumber, parseWholeNumber } from '#lib/typedNumber';
import { type Micros, msToMicros } from '#simulator/time';
import type { RunGoal } from './runGoal.ts';

const MAX_NUMBER = 1_000_000_000;
const UNIT = /ms\s*$/i;

/**
 * Parses where the user wants to jump to: "318" is an event number, and "1 240 ms" is a time.
 * Returns an error message for any other text.
 */
export function parseJumpTarget(
  text: string,
): Extract<RunGoal, { event: number } | { time: Micros }> | string {
  const typed = text.replace(UNIT, '');
  const isTime = typed !== text;
  const number = isTime ? parseDecimalNumber(typed) : parseWholeNumber(typed);
  if (number <= MAX_NUMBER) return isTime ? { time: msToMicros(number) } : { event: number };
  return (
    (isTime ? describeAmbiguity(typed) : null) ??
    'A whole number is an event, like 318; with ms it is a time, like 1 240 ms.'
  );
}
