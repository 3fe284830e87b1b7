import { type RefObject, useEffect, useEffectEvent, useRef, useState } from 'react';
import { clamp, type Point } from '#lib/geometry';
import { type ReasonSubject, reasonSubjects } from './reasonSubjects.ts';

/** How long the pointer must stay still before we assume that it has reached its target. */
const REST_MS = 300;

/** A tooltip that is kept open, as it was when the pointer started to move towards it. */
interface HeldCard {
  readonly subject: ReasonSubject;
  readonly box: DOMRect;
  /**
   * The distance from the pointer to the tooltip when the pointer started to move towards it, in
   * px.
   */
  readonly distance: number;
}

const getDistance = ({ x, y }: Point, box: DOMRect): number =>
  Math.hypot(x - clamp(x, box.left, box.right), y - clamp(y, box.top, box.bottom));

/**
 * Keeps a tooltip open and in place while the mouse moves towards it and over it, so that it can be
 * read with a screen magnifier. The tooltip ignores pointer events, because the elements under it
 * must stay clickable. If the mouse stops over one of those elements that has its own explanation,
 * the tooltip is no longer kept open.
 * @param subject the hovered element and its explanation
 * @returns the tooltip that is being kept open, if any, and a function that releases it
 */
export function useHeldCard(
  card: RefObject<HTMLElement | null>,
  subject: ReasonSubject | null,
): readonly [HeldCard | null, () => void] {
  const [held, setHeld] = useState<HeldCard | null>(null);
  const lastPoint = useRef<Point>({ x: 0, y: 0 });
  const restTimer = useRef<number>(undefined);

  /**
   * Returns the tooltip that is fully shown, if any. One that is still fading in is ignored,
   * because the pointer is only passing over its element.
   */
  function findShownCard(): HeldCard | null {
    const element = card.current;
    if (!subject || !element || element.getAnimations().length > 0) return null;
    const box = element.getBoundingClientRect();
    return { subject, box, distance: getDistance(lastPoint.current, box) };
  }

  const onPointerMove = useEffectEvent(({ x, y, pointerType, buttons }: PointerEvent) => {
    const shown = pointerType === 'mouse' && buttons === 0 ? (held ?? findShownCard()) : null;
    lastPoint.current = { x, y };
    clearTimeout(restTimer.current);
    const distance = shown ? getDistance({ x, y }, shown.box) : Infinity;
    const isOnCard = distance === 0;
    const isHeld = shown !== null && (isOnCard || distance < shown.distance);
    setHeld(isHeld ? shown : null);
    if (!isHeld) return;
    restTimer.current = window.setTimeout(() => {
      const { pointed, aimed } = reasonSubjects.getState();
      if (!isOnCard || pointed || aimed) setHeld(null);
    }, REST_MS);
  });

  useEffect(() => {
    const listening = new AbortController();
    const options = { signal: listening.signal, capture: true, passive: true };
    window.addEventListener('pointermove', (event) => onPointerMove(event), options);
    for (const type of ['pointerdown', 'wheel', 'scroll'])
      window.addEventListener(type, () => setHeld(null), options);
    document.documentElement.addEventListener('pointerleave', () => setHeld(null), {
      signal: listening.signal,
    });
    return () => {
      listening.abort();
      clearTimeout(restTimer.current);
    };
  }, []);

  return [held, () => setHeld(null)];
}
