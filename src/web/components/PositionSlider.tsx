import { type CSSProperties, type PointerEvent, useRef, useState } from 'react';
import { getMainViolationPerStep } from '#engine/safety/mainViolation';
import { getForecast } from '#engine/session/views/forecast';
import { clamp } from '#lib/geometry';
import { useSession, useSessionPart } from '../hooks/useSession.ts';
import { useBranchViolations } from '../hooks/useViolations.ts';
import { RunMap } from './RunMap.tsx';
import './positionSlider.css';

/** The width of the slider's thumb, in px. It must match positionSlider.css. */
const THUMB_WIDTH = 16;

/**
 * Returns the index of the event at which the playing run will become idle. The timeline simulates
 * ahead of playback, and this returns 0 unless that simulation has reached the idle point.
 */
function useForecastEnd(): number {
  const records = useSessionPart('record');
  return useSession(({ player, keepsSending, trace, eventIndex, snapshot }) => {
    const willRest = player === 'autoplaying' && !keepsSending;
    if (!willRest) return 0;
    return (
      getForecast(records, { trace, eventIndex, snapshot, records }, 'ifKnown')?.eventIndex ?? 0
    );
  });
}

/**
 * The slider that moves through the run, one event per step. Its track is labelled with the run's
 * requests and faults, and has markers for safety violations and for the point where the current
 * branch forked.
 */
export function PositionSlider() {
  const { seek } = useSessionPart('playback');
  const { markDragStep } = useSessionPart('renderScheduler');
  const eventIndex = useSession((state) => state.eventIndex);
  const length = useSession((state) => state.length);
  const headline = useSession((state) => state.narration?.headline ?? 'the beginning');
  const violations = useBranchViolations();
  const fork = useSession(({ branches }) => {
    const current = branches.find(({ isCurrent }) => isCurrent);
    return current && current.parent !== null ? current.forkEventIndex : null;
  });
  const max = Math.max(1, length, useForecastEnd());
  const slider = useRef<HTMLInputElement>(null);
  /** The thumb's position during a drag. It follows the pointer at once, even if rendering lags. */
  const [dragValue, setDragValue] = useState(eventIndex);
  const isDragging = slider.current?.matches(':active') === true;
  const value = isDragging ? dragValue : eventIndex;
  const [pointed, setPointed] = useState<number | null>(null);
  function point({ currentTarget, clientX }: PointerEvent): void {
    const { left, width } = currentTarget.getBoundingClientRect();
    const share = (clientX - left - THUMB_WIDTH / 2) / (width - THUMB_WIDTH);
    setPointed(Math.round(max * clamp(share, 0, 1)));
  }
  return (
    <span
      className="playback-track"
      onPointerLeave={() => setPointed(null)}
      style={{ '--progress': value / max } as CSSProperties}
    >
      <input
        ref={slider}
        type="range"
        className="playback-position"
        aria-label="Position"
        aria-valuetext={`Event ${eventIndex} of ${length}: ${headline}`}
        min={0}
        max={max}
        step={1}
        value={value}
        onPointerMove={point}
        onPointerDown={() => setDragValue(eventIndex)}
        onChange={({ target }) => {
          const wanted = Number(target.value);
          setDragValue(wanted);
          // More seeks follow during a drag, so they are rendered at most once per frame.
          if (target.matches(':active')) markDragStep();
          seek(wanted);
        }}
      />
      {violations.length > 0 && (
        // Hidden from screen readers, because the Safety panel links to the same events.
        <svg className="playback-violations" aria-hidden="true" preserveAspectRatio="none">
          {/* Outcomes come last, so that a broken rule nearby does not cover them. */}
          {(['rule', 'outcome'] as const).flatMap((kind) =>
            getMainViolationPerStep(violations)
              .filter((one) => one.kind === kind)
              .map(({ step }) => (
                <rect key={step} data-kind={kind} x={`${(100 * step) / max}%`} y={0} />
              )),
          )}
        </svg>
      )}
      {fork !== null && (
        // The Branches button says the same to screen readers.
        <svg className="playback-fork" aria-hidden="true">
          <svg x={`${(100 * fork) / max}%`} aria-hidden="true">
            <path d="M0 14C0 20 4 23 14 23" />
          </svg>
        </svg>
      )}
      <RunMap length={max} current={value} pointed={pointed} onPoint={setPointed} />
    </span>
  );
}
