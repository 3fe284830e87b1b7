import type { Micros } from '#simulator/time';
import { formatMs } from '../../../design-system/formatMs';

/** The times at which two branches fork and end. */
export interface ComparisonTimes {
  readonly fork: Micros;
  /** The end of the longer branch. */
  readonly end: Micros;
  readonly ends: readonly Micros[];
}

interface ComparisonTimeSliderProps {
  readonly time: Micros;
  readonly times: ComparisonTimes;
  onChange(time: Micros): void;
}

const STEPS = 500;

/**
 * Selects the virtual time at which the branches are compared, between the fork and the later end.
 */
export function ComparisonTimeSlider({
  time,
  times: { fork, end },
  onChange,
}: ComparisonTimeSliderProps) {
  const span = Math.max(1, end - fork);
  const step = Math.round(((time - fork) / span) * STEPS);
  const label = time === end ? `at their ends, ${formatMs(end)}` : `at t = ${formatMs(time)}`;
  return (
    <div className="branch-comparison-time">
      <span>fork, {formatMs(fork)}</span>
      <input
        type="range"
        data-focus
        aria-label="Time at which the branches are compared"
        aria-valuetext={label}
        min={0}
        max={STEPS}
        value={step}
        onChange={(event) => {
          const next = Number(event.target.value);
          onChange(next === STEPS ? end : fork + Math.round((next / STEPS) * span));
        }}
      />
      <output>{label}</output>
    </div>
  );
}
