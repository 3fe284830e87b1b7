import { useSession, useSessionPart } from '../../../page/hooks/useSession';

/** Virtual seconds per real second. */
const SPEEDS = [0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 20] as const;

const formatSpeed = (speed: number): string =>
  speed < 1 ? `1/${Math.round(1 / speed)}×` : `${speed}×`;

export function SpeedSelect() {
  const { setSpeed } = useSessionPart('playback');
  const speed = useSession((state) => state.speed);
  const speeds = SPEEDS.some((known) => known === speed)
    ? SPEEDS
    : [...SPEEDS, speed].sort((a, b) => a - b);
  return (
    <select
      className="select"
      aria-label="Speed"
      title="Speed: 1/10× shows 100 ms of the cluster's time in a second"
      value={speed}
      onChange={(event) => setSpeed(Number(event.target.value))}
    >
      {speeds.map((value) => (
        <option key={value} value={value}>
          {formatSpeed(value)}
        </option>
      ))}
    </select>
  );
}
