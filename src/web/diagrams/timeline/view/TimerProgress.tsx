import { scaleLinear } from 'd3-scale';
import { type ReactElement, useLayoutEffect, useRef } from 'react';
import type { TimelineMotion } from '../layout/geometry/motion.ts';
import type { ArrowLayout } from '../layout/layout.ts';
import type { TimelineWait } from '../types/marks.ts';
import type { ToPixels } from './LabelText.tsx';

interface TimerProgressProps {
  readonly layout: ArrowLayout;
  readonly motion: TimelineMotion;
  readonly px: ToPixels;
}

/** The inset, in em, that keeps the progress fill inside the rounded ends of a timer's bar. */
const INSET = 0.3;

/** Fills the bars of running timers as the clock advances, so that a run that waits does not seem to hang. */
export function TimerProgress({ layout, motion, px }: TimerProgressProps): ReactElement | null {
  const path = useRef<SVGPathElement>(null);
  const { model, lanes, xOf } = layout;
  const running = model.waits?.filter(({ status }) => status === 'running') ?? [];

  function getFilling({ lane, from, to }: TimelineWait): string {
    const start = Math.max(layout.left, xOf(from.step)) + INSET;
    const end = Math.max(start, xOf(to.step) - INSET);
    const getX = scaleLinear([from.time, to.time], [start, end]).clamp(true);
    return `M${px(start)} ${px(lanes.yOf(lane))}H${px(getX(motion.getTime()))}`;
  }

  useLayoutEffect(() => {
    if (running.length === 0) return undefined;
    const draw = (): void => path.current?.setAttribute('d', running.map(getFilling).join(''));
    draw();
    return motion.subscribe(draw);
  });

  return running.length > 0 ? <path ref={path} className="timeline-timer-progress" /> : null;
}
