import { type RefObject, useLayoutEffect } from 'react';
import { getFrameTransform } from './timeScale';
import { useViewport } from './viewportHooks';

/** Hides labels that the left edge would clip, because a partial ballot would be misleading. */
export function useHideClippedLabels(diagram: RefObject<SVGSVGElement | null>): void {
  const viewport = useViewport();
  useLayoutEffect(() => {
    // Also resets labels of messages that are in flight again. They have no fixed position and are
    // never hidden.
    const found = diagram.current?.querySelectorAll<SVGElement>('[data-left], [data-cut]') ?? [];
    const labels = [...found].map((label) => ({ word: label, left: Number(label.dataset.left) }));
    const hide = () => {
      const { x, k } = getFrameTransform(viewport.frame().scale, viewport.view());
      for (const { word: label, left } of labels)
        label.toggleAttribute('data-cut', left * k + x < 0);
    };
    hide();
    return viewport.onMove(hide);
  });
}
