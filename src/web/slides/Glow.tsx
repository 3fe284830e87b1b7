import { easeQuadIn } from 'd3-ease';
import type { ReactElement } from 'react';
import { getPhaseProgress, type SlideTransition } from '#engine/session/lesson/slideTransition';
import { useTransitionStyle } from '../hooks/useTransition.ts';

function fadeOut(element: HTMLElement, now: SlideTransition | null): void {
  element.style.opacity = now ? (1 - easeQuadIn(getPhaseProgress(now))).toFixed(2) : '';
}

/**
 * A fading highlight on a server or log cell that has just changed. It lasts until the current
 * phase of the slide transition ends.
 */
export function Glow(): ReactElement {
  return <i ref={useTransitionStyle(fadeOut)} className="slide-glow" />;
}
