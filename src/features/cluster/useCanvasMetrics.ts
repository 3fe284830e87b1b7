import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { Size } from '../../lib/geometry';

export interface CanvasMetrics {
  readonly canvas: Size;
  /** The theme's text scale. */
  readonly scale: number;
}

/** The ruler's width at text scale 1. */
const RULER_WIDTH_PX = 100;

/**
 * Tracks the canvas size and text scale. Attach `ruler` to an element with class "ruler" inside the
 * canvas.
 */
export function useCanvasMetrics(): {
  readonly canvas: RefObject<HTMLDivElement | null>;
  readonly ruler: RefObject<HTMLSpanElement | null>;
  readonly metrics: CanvasMetrics | null;
} {
  const stage = useRef<HTMLDivElement>(null);
  const ruler = useRef<HTMLSpanElement>(null);
  const [measured, setMeasured] = useState<CanvasMetrics | null>(null);
  useLayoutEffect(() => {
    const [box, rule] = [stage.current, ruler.current];
    if (!box || !rule) return;
    const measure = () => {
      const { clientWidth: width, clientHeight: height } = box;
      if (width > 0 && height > 0)
        setMeasured({ canvas: { width, height }, scale: rule.offsetWidth / RULER_WIDTH_PX });
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(box);
    observer.observe(rule);
    return () => observer.disconnect();
  }, []);
  return { canvas: stage, ruler, metrics: measured };
}
