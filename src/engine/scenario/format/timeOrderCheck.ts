import { microsToMs, msToMicros } from '#simulator/time';
import { ParseError } from './parseError.ts';
import type { Step } from './types.ts';

/**
 * Returns a function to call with each step of a script in order. It throws if a step's `at` would
 * make time run backwards, as far as that is known without running the script.
 */
export function createTimeOrderCheck(): (step: Step, pointer: string) => void {
  let earliest = 0;
  return (step, pointer) => {
    if (step.at !== undefined) {
      if (msToMicros(step.at) < earliest) {
        throw new ParseError(
          `${pointer}/at`,
          `time would run backwards: it is at least ${microsToMs(earliest)} ms here, found ${step.at}`,
        );
      }
      earliest = msToMicros(step.at);
    }
    if (step.verb === 'run' && 'ms' in step.arg) earliest += msToMicros(step.arg.ms);
  };
}
