import { type CSSProperties, type ReactNode, useLayoutEffect, useRef } from 'react';
import './fittedHeading.css';

const MIN_SCALE = 0.6;
const SCALE_STEP = 0.05;

interface FittedHeadingProps {
  /** In em of the caption's font. */
  readonly height: number;
  readonly children: ReactNode;
}

/** The room above a slide's diagrams. Its text shrinks to fit, so that the diagrams never move. */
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

/** Shrinks the text until it fits, whenever it or its box changes. Returns a function to stop. */
function keepFitted(heading: HTMLElement): () => void {
  const overflows = ({ scrollHeight, clientHeight }: Element) => scrollHeight > clientHeight + 4;
  function shrink(): void {
    for (let scale = 1; scale >= MIN_SCALE; scale -= SCALE_STEP) {
      heading.style.setProperty('--fit', scale.toFixed(2));
      // A note that does not fit is left out instead.
      const texts = heading.querySelectorAll(':scope > :not(.spare-room)');
      if (![heading, ...texts].some(overflows)) return;
    }
  }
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
