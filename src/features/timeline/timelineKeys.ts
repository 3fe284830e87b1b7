import type { KeyboardEvent } from 'react';
import type { TimelineViewport } from './viewport';

const PAN_STEP_PX = 80;
const ZOOM_FACTOR = 1.4;

/** `move` focuses the next or previous message. */
export function createTimelineKeyHandler(
  viewport: TimelineViewport,
  move: (by: 1 | -1) => void,
  onEscape: () => boolean,
) {
  return (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey) return;
    const done = event.key === 'Escape' ? onEscape() : press(event, viewport, move);
    if (!done) return;
    event.preventDefault();
    event.stopPropagation();
  };
}

function press(
  { key, altKey, shiftKey }: KeyboardEvent,
  viewport: TimelineViewport,
  move: (by: 1 | -1) => void,
): boolean {
  const direction = ARROW_DIRECTIONS[key];
  if (direction) {
    const steps = altKey || direction.isVertical;
    if (!steps && !shiftKey) return false;
    if (steps) move(direction.by);
    else viewport.pan(direction.by * PAN_STEP_PX);
    return true;
  }
  if (altKey) return false;
  if (key === '+' || key === '=') viewport.zoom(1 / ZOOM_FACTOR);
  else if (key === '-' || key === '_') viewport.zoom(ZOOM_FACTOR);
  else if (key === '0') viewport.fit();
  else return false;
  return true;
}

const ARROW_DIRECTIONS: Readonly<Record<string, { by: 1 | -1; isVertical: boolean }>> = {
  ArrowRight: { by: 1, isVertical: false },
  ArrowLeft: { by: -1, isVertical: false },
  ArrowDown: { by: 1, isVertical: true },
  ArrowUp: { by: -1, isVertical: true },
};
