import type { ReactNode } from 'react';
import './slideWords.css';

interface SlideWordsProps {
  /** False for a text slide, which is the page's main landmark and so may not lie in another. */
  readonly isCaption: boolean;
  readonly children: ReactNode;
}

/** A slide's caption or text, which is announced, and which has the focus when a lesson opens. */
export function SlideWords({ isCaption, children }: SlideWordsProps): ReactNode {
  return (
    <section
      className="slide-words"
      aria-label={isCaption ? 'Caption' : undefined}
      data-announce
      data-screen-start
    >
      {children}
    </section>
  );
}
