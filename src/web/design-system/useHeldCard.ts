import { type RefObject, useEffect, useEffectEvent, useRef, useState } from 'react';
import { clamp, type Point } from '#lib/geometry';
import { type ReasonSubject, reasonSubjects } from './reasonSubjects.ts';

/** A pointer that has not moved for so long has arrived at what it wants. */
const REST_MS = 300;

/** A card as it was when the pointer set out for it. */
interface HeldCard {
  readonly subject: ReasonSubject;
  readonly box: DOMRect;
  /** From the pointer to the card, at that moment. */
  readonly distance: number;
}

const getDistance = ({ x, y }: Point, box: DOMRect): number =>
  Math.hypot(x - clamp(x, box.left, box.right), y - clamp(y, box.top, box.bottom));

/**
 * Keeps a card in place while the mouse moves to it and over it, so that it can be read with a
 * magnifier. The card takes no pointer events, because what lies under it must stay clickable. It
 * gives way once the mouse rests on something there that has an explanation of its own.
 * @param subject what the mouse points at
 * @returns the held card, and a function that lets it go
 */
export function useHeldCard(
  card: RefObject<HTMLElement | null>,
  subject: ReasonSubject | null,
): readonly [HeldCard | null, () => void] {
  const [held, setHeld] = useState<HeldCard | null>(null);
  const lastPoint = useRef<Point>({ x: 0, y: 0 });
  const restTimer = useRef<number>(undefined);

  /** A card that is still fading in belongs to something that the pointer only passes. */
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
