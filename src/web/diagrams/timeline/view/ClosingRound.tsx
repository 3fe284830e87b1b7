import { type ReactElement, useLayoutEffect, useRef, useState } from 'react';
import type { TimelineLayout } from '../layout/layout.ts';
import { getArrowLook, getArrowTone } from '../types/marks.ts';
import type { ToPixels } from './LabelText.tsx';
import { getArrowPoints } from './paths.ts';

interface ClosingRoundProps {
  readonly layout: TimelineLayout;
  readonly px: ToPixels;
  /** The run is playing or in a transition. A seek does neither, and shows its destination at once. */
  readonly isMoving: boolean;
}

interface Closing {
  /** The last picture in which the round was open. */
  readonly from: TimelineLayout;
  /** The edge next to the log, in em. */
  readonly x: number;
}

/** A round that was gone sooner, as at a high speed, closes without motion. */
const MIN_OPEN_MS = 600;

/** When a new story begins, the arrows of the last round shrink towards the log, to show where they went. */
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

/** Null unless the run has gone on to another round. */
function findClosing(from: TimelineLayout, to: TimelineLayout): Closing | null {
  const slot = from.model.openSlot ?? null;
  const hasGoneOn = to.model.currentStep > from.model.currentStep;
  if (slot === null || !hasGoneOn || to.model.hasOnlyColumns) return null;
  // A round that stays in the story narrows into a closed band instead.
  return to.bands.length > 1 ? null : { from, x: to.width };
}
