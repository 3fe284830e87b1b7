import { BREAKPOINTS } from '../../../design-system/breakpoints';
import { useMediaQuery } from '../../../design-system/useMediaQuery';
import { useSession, useSessionPart } from '../../../hooks/useSession';

/** Virtual seconds per real second. */
const SPEEDS = [0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 20] as const;

/** A narrow dock has no room for the word. */
function formatSpeed(speed: number, isBrief: boolean): string {
  const factor = speed < 1 ? `1/${Math.round(1 / speed)}` : `${speed}×`;
  if (!isBrief) return `${factor} speed`;
  return speed < 1 ? `${factor}×` : factor;
}

export function SpeedSelect() {
  const isNarrow = useMediaQuery(BREAKPOINTS.narrow);
  const { setSpeed } = useSessionPart('playback');
  const speed = useSession((state) => state.speed);
  const speeds = SPEEDS.some((known) => known === speed)
    ? SPEEDS
    : [...SPEEDS, speed].sort((a, b) => a - b);
  return (
    <select
      className="select select-plain"
      aria-label="Speed"
      title="How fast virtual time passes: 1/10 speed shows 100 ms of the cluster's time in a second"
      value={speed}
      onChange={(event) => setSpeed(Number(event.target.value))}
    >
      {speeds.map((value) => (
        <option key={value} value={value}>
          {formatSpeed(value, isNarrow)}
        </option>
      ))}
    </select>
  );
}
