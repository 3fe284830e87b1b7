import { sort } from 'd3-array';
import { easeCubicInOut } from 'd3-ease';
import { scaleLinear } from 'd3-scale';
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { TimelineLayout } from './layout';
import type { TimelineModel } from './model';

const SLIDE_MS = 400;

interface Slide {
  readonly plan: TimelineModel | undefined;
  readonly from: TimelineLayout | null;
  readonly progress: number;
}

/** When the model gets another plan, what is already drawn slides to its new place. */
export function useSlidingLayout(
  layout: TimelineLayout,
  plan: TimelineModel | undefined,
): TimelineLayout {
  const shown = useRef(layout);
  const [slide, setSlide] = useState<Slide>({ plan, from: null, progress: 1 });
  if (slide.plan !== plan) {
    const slides = plan !== undefined && !matchMedia('(prefers-reduced-motion: reduce)').matches;
    setSlide({ plan, from: slides ? shown.current : null, progress: 0 });
  }
  const { from, progress } = slide;
  useEffect(() => {
    if (!from) return;
    let start: number | undefined;
    let frame = requestAnimationFrame(function advance(now) {
      start ??= now;
      const share = (now - start) / SLIDE_MS;
      setSlide((old) => ({ ...old, from: share < 1 ? from : null, progress: share }));
      if (share < 1) frame = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(frame);
  }, [from]);
  const result = from ? blendLayouts(from, layout, easeCubicInOut(progress)) : layout;
  useLayoutEffect(() => {
    shown.current = result;
  });
  return result;
}

/** The arrows that both layouts have tell how far each part of the picture moves. */
export function blendLayouts(
  from: TimelineLayout,
  to: TimelineLayout,
  progress: number,
): TimelineLayout {
  const shifts = new Map<number, number>();
  for (const { arrow, x1, x2 } of to.arrows) {
    const old = from.arrows.find((one) => one.arrow.id === arrow.id);
    if (old) shifts.set(x1, old.x1 - x1).set(x2, old.x2 - x2);
  }
  if (shifts.size < 2) return to;
  const xs = sort(shifts.keys());
  const getShift = scaleLinear(
    xs,
    xs.map((x) => shifts.get(x) ?? 0),
  ).clamp(true);
  const move = (x: number): number => x + (1 - progress) * getShift(x);
  return {
    ...to,
    xOf: (step) => move(to.xOf(step)),
    arrows: to.arrows.map((placed) => ({ ...placed, x1: move(placed.x1), x2: move(placed.x2) })),
    labels: to.labels.map((label) => {
      const { x, width } = label.box;
      // A wide label that starts where a narrow event was would cover its lane's name.
      const left = Math.max(Math.min(0, x), move(x + width / 2) - width / 2);
      return { ...label, box: { ...label.box, x: left } };
    }),
  };
}
