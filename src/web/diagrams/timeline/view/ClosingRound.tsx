import { type ReactElement, useLayoutEffect, useRef, useState } from 'react';
import type { ArrowLayout } from '../layout/layout.ts';
import { getArrowLook, getArrowTone } from '../types/marks.ts';
import type { ToPixels } from './LabelText.tsx';
import { getArrowPoints } from './paths.ts';

interface ClosingRoundProps {
  readonly layout: ArrowLayout;
  readonly px: ToPixels;
  /**
   * Whether the run is playing or in an animated transition. It is false for a seek, which shows
   * its destination at once.
   */
  readonly isMoving: boolean;
}

interface Closing {
  /** The last layout in which the finished round was still drawn in full. */
  readonly from: ArrowLayout;
  /**
   * The x position, in em, of the timeline's edge next to the log, towards which the arrows shrink.
   */
  readonly x: number;
}

/**
 * A round must have been on screen for this long, in ms, to get a closing animation. At a high
 * playback speed, rounds disappear without one.
 */
const MIN_OPEN_MS = 600;

/**
 * Animates a finished round as it leaves the timeline. When the next request replaces the round,
 * its arrows shrink towards the log, to show where the value went.
 */
export function ClosingRound({ layout, px, isMoving }: ClosingRoundProps): ReactElement | null {
  const previous = useRef(layout);
  const openedAt = useRef(0);
  const [closing, setClosing] = useState<Closing | null>(null);
  useLayoutEffect(() => {
    const before = previous.current;
    previous.current = layout;
    if (before.model.openSlot === layout.model.openSlot) return;
    const wasSeen = performance.now() - openedAt.current >= MIN_OPEN_MS;
    openedAt.current = performance.now();
    const isNextEvent = layout.model.currentStep === before.model.currentStep + 1;
    const isFollowed = wasSeen && (isMoving || isNextEvent);
    const hasMotion = isFollowed && !matchMedia('(prefers-reduced-motion: reduce)').matches;
    const next = hasMotion ? findClosing(before, layout) : null;
    if (next) setClosing(next);
  }, [layout, isMoving]);
  if (!closing) return null;
  const { from, x } = closing;
  return (
    <g
      key={from.model.currentStep}
      className="timeline-closing"
      style={{ transformOrigin: `${px(x)}px 0` }}
      onAnimationEnd={() => setClosing(null)}
    >
      {from.arrows
        .filter(({ arrow }) => arrow.focus !== 'past')
        .map((placed) => (
          <polyline
            key={placed.arrow.id}
            data-tone={getArrowTone(placed.arrow)}
            data-look={getArrowLook(placed.arrow)}
            points={getArrowPoints(placed, from.lanes, px).line}
          />
        ))}
    </g>
  );
}

/**
 * Returns the closing animation for the round in the layout `from`, or null unless the run has
 * moved on to another round that replaces it.
 */
function findClosing(from: ArrowLayout, to: ArrowLayout): Closing | null {
  const slot = from.model.openSlot ?? null;
  const hasGoneOn = to.model.currentStep > from.model.currentStep;
  if (slot === null || !hasGoneOn) return null;
  // A round that stays in the story narrows into a closed band instead.
  return to.bands.length > 1 ? null : { from, x: to.width };
}
