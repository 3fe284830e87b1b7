import { type ReactNode, useCallback, useLayoutEffect, useRef } from 'react';
import { getFrameTransform } from './timeScale';
import { useRenderFrame, useViewport } from './viewportHooks';

/** Transforms content from the rendered frame's scale to the current view, without re-rendering. */
export function PanZoomGroup({ children }: { children: ReactNode }) {
  const viewport = useViewport();
  const frame = useRenderFrame();
  const group = useRef<SVGGElement>(null);
  const applyTransform = useCallback(() => {
    const { x, k } = getFrameTransform(viewport.frame().scale, viewport.view());
    const element = group.current;
    if (!element) return;
    element.setAttribute(
      'transform',
      k === 1 ? `translate(${x})` : `translate(${x}) scale(${k} 1)`,
    );
    // While scaled, icons are counter-scaled and text is hidden.
    element.classList.toggle('tl-stretched', k !== 1);
    if (k !== 1) element.style.setProperty('--tl-squeeze', String(1 / k));
  }, [viewport]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new frame must be positioned before it is painted
  useLayoutEffect(applyTransform, [frame, applyTransform]);
  useLayoutEffect(() => viewport.onMove(applyTransform), [viewport, applyTransform]);
  return <g ref={group}>{children}</g>;
}
