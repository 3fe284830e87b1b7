import { type CSSProperties, type ReactNode, useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { clamp } from '../lib/geometry';
import './clickLabel.css';

/** In px. */
const MIN_FONT_SIZE = 14;
const MARGIN = 8;
/** In em. */
const MAX_WIDTH = 23;
const ROOM_BELOW = 8;

const findExplained = (target: EventTarget | null): Element | null =>
  target instanceof Element ? target.closest('[data-reason]') : null;

/** Below its element, which leaves the place above to a click's label, and within the window. */
function getPosition(element: Element): CSSProperties {
  const { left, right, top, bottom } = element.getBoundingClientRect();
  // On a slide, the card is as legible as the diagram that it explains.
  const fontSize = Math.max(MIN_FONT_SIZE, Number.parseFloat(getComputedStyle(element).fontSize));
  const width = Math.min(MAX_WIDTH * fontSize, innerWidth - 2 * MARGIN);
  const x = clamp((left + right - width) / 2, MARGIN, innerWidth - width - MARGIN);
  const fitsBelow = bottom + ROOM_BELOW * fontSize <= innerHeight;
  const y = fitsBelow ? { top: bottom + MARGIN } : { bottom: innerHeight - top + MARGIN };
  return { left: x, width, fontSize, ...y };
}

/** Shows the `data-reason` of whatever the mouse points at, the keyboard has reached or a finger has tapped. */
export function ReasonCard(): ReactNode {
  const [element, setElement] = useState<Element | null>(null);

  useEffect(() => {
    const listening = new AbortController();
    const options = { signal: listening.signal, capture: true, passive: true };
    const hide = (): void => setElement(null);
    function onPointerMove({ target, pointerType, buttons }: PointerEvent): void {
      if (pointerType !== 'touch') setElement(buttons === 0 ? findExplained(target) : null);
    }
    function onPointerUp({ target, pointerType }: PointerEvent): void {
      if (pointerType === 'touch') setElement(findExplained(target));
    }
    function onFocus({ target }: FocusEvent): void {
      if ((target as Element).matches(':focus-visible')) setElement(findExplained(target));
    }
    document.addEventListener('pointermove', onPointerMove, options);
    document.addEventListener('pointerup', onPointerUp, options);
    // This waits for the diagrams, which may find a reason only when they get the focus.
    document.addEventListener('focusin', onFocus, { ...options, capture: false });
    for (const type of ['pointerdown', 'keydown', 'wheel', 'pointercancel'])
      document.addEventListener(type, hide, options);
    return () => listening.abort();
  }, []);

  // The run may change the element beneath a resting pointer, and the card must not outlast what it says.
  useEffect(() => {
    if (!element) return;
    const reason = element.getAttribute('data-reason');
    const observer = new MutationObserver(() => {
      const isCurrent = element.isConnected && element.getAttribute('data-reason') === reason;
      if (!isCurrent) setElement(null);
    });
    observer.observe(document.body, {
      subtree: true,
      childList: true,
      attributeFilter: ['data-reason'],
    });
    return () => observer.disconnect();
  }, [element]);

  if (!element) return null;
  return createPortal(
    <div className="reason-anchor" style={getPosition(element)} aria-hidden="true">
      <p className="reason-card">{element.getAttribute('data-reason')}</p>
    </div>,
    element.closest('dialog') ?? document.body,
  );
}
