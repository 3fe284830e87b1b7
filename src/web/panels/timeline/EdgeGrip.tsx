import { type KeyboardEvent, type PointerEvent, type ReactElement, useRef } from 'react';
import { DRAGGED_SHARES } from '#engine/session/state/edgeChoices';
import { clamp } from '#lib/geometry';
import './edgeGrip.css';

const KEY_STEP = 0.04;

interface EdgeGripProps {
  /** The log's current width, as a fraction of the width of the timeline and log together. */
  readonly share: number;
  /** The id of the log's element. */
  readonly logId: string;
  /**
   * Called with the log's new fraction of the width, or with null to reset it to the run's default.
   */
  onChange(share: number | null): void;
}

/**
 * The draggable divider between the timeline and the log. It must be a child of the element that
 * contains both.
 */
export function EdgeGrip({ share, logId, onChange }: EdgeGripProps): ReactElement {
  const { least, most } = DRAGGED_SHARES;
  const grab = useRef({ x: 0, share });
  const moveTo = (wanted: number): void => onChange(clamp(wanted, least, most));

  function onPointerDown(event: PointerEvent<HTMLElement>): void {
    if (event.button !== 0) return;
    grab.current = { x: event.clientX, share };
    event.currentTarget.setPointerCapture(event.pointerId);
    event.currentTarget.blur();
  }

  function onPointerMove({ currentTarget, pointerId, clientX }: PointerEvent<HTMLElement>): void {
    const picture = currentTarget.parentElement?.getBoundingClientRect();
    if (!picture || !currentTarget.hasPointerCapture(pointerId)) return;
    moveTo(grab.current.share + (grab.current.x - clientX) / picture.width);
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    if (event.key === 'ArrowLeft') moveTo(share + KEY_STEP);
    else if (event.key === 'ArrowRight') moveTo(share - KEY_STEP);
    else if (event.key === 'Home') moveTo(least);
    else if (event.key === 'End') moveTo(most);
    else if (event.key === 'Enter') onChange(null);
    else return;
    event.preventDefault();
  }

  return (
    // biome-ignore lint/a11y/useSemanticElements: an hr cannot be operated
    <div
      className="edge-grip"
      role="separator"
      tabIndex={0}
      aria-label="Log width"
      aria-controls={logId}
      aria-orientation="vertical"
      aria-valuemin={toPercent(least)}
      aria-valuemax={toPercent(most)}
      aria-valuenow={toPercent(share)}
      title="Drag to change the log’s width. A double click resets it."
      style={{ right: `${100 * share}%` }}
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
      // If a drag left the focus here, the arrow keys would no longer step through the run.
      onMouseDown={(event) => event.preventDefault()}
      onDoubleClick={() => onChange(null)}
      onKeyDown={onKeyDown}
    />
  );
}

const toPercent = (share: number): number => Math.round(100 * share);
