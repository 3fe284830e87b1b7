import { type CSSProperties, type ReactNode, useLayoutEffect, useRef } from 'react';
import './fittedHeading.css';

const MIN_SCALE = 0.6;
const SCALE_STEP = 0.05;

interface FittedHeadingProps {
  /** The heading's height, in em of the caption's font. */
  readonly height: number;
  readonly children: ReactNode;
}

/**
 * The fixed-height area for the text above a slide's diagrams. The text shrinks to fit, so that the
 * diagrams never move.
 */
export function FittedHeading({ height, children }: FittedHeadingProps): ReactNode {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => (ref.current ? keepFitted(ref.current) : undefined), []);
  return (
    <div
      ref={ref}
      className="slide-heading"
      style={{ '--heading-height': height } as CSSProperties}
    >
      {children}
    </div>
  );
}

const overflows = ({ scrollHeight, clientHeight }: Element): boolean =>
  scrollHeight > clientHeight + 4;

/**
 * Lowers the box's `--fit` text scale until its text fits. Returns false if the text does not fit
 * even at the smallest scale.
 */
export function shrinkToFit(box: HTMLElement): boolean {
  for (let scale = 1; scale >= MIN_SCALE; scale -= SCALE_STEP) {
    box.style.setProperty('--fit', scale.toFixed(2));
    // A note that does not fit is left out instead.
    const texts = box.querySelectorAll(':scope > :not(.spare-room)');
    if (![box, ...texts].some(overflows)) return true;
  }
  return false;
}

/**
 * Fits a heading's text to its box now, and again whenever the text or the box changes. Returns a
 * function that stops this.
 */
function keepFitted(heading: HTMLElement): () => void {
  const shrink = (): void => void shrinkToFit(heading);
  const [resizes, mutations] = [new ResizeObserver(shrink), new MutationObserver(shrink)];
  shrink();
  resizes.observe(heading);
  mutations.observe(heading, { childList: true, characterData: true, subtree: true });
  document.fonts?.addEventListener('loadingdone', shrink);
  return () => {
    resizes.disconnect();
    mutations.disconnect();
    document.fonts?.removeEventListener('loadingdone', shrink);
  };
}
