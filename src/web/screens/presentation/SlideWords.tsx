import { type ReactNode, useEffect, useRef } from 'react';
import { useCaptionAsAnswer } from '../../hooks/useCaptionAsAnswer.ts';
import { useDeckSlide } from '../../hooks/useDeckSlide.ts';
import { usePageScrolls } from '../../hooks/usePageScrolls.ts';
import { useSession } from '../../hooks/useSession.ts';
import './slideWords.css';

interface SlideWordsProps {
  /**
   * Whether the content is a caption, which is then exposed as a labelled region. It is false for a
   * text slide, because that is the page's `<main>` landmark and must not be nested in another.
   */
  readonly isCaption: boolean;
  readonly children: ReactNode;
}

/**
 * Wraps a slide's caption or text. The content is announced to screen readers, and gets the focus
 * when a lesson opens.
 */
export function SlideWords({ isCaption, children }: SlideWordsProps): ReactNode {
  const words = useRef<HTMLElement>(null);
  useCaptionAsAnswer(words);
  const pageScrolls = usePageScrolls();
  const { textSlide } = useDeckSlide();
  const caption = useSession(({ lesson }) => lesson.question?.question ?? lesson.text);
  const text = textSlide?.text ?? caption;
  // biome-ignore lint/correctness/useExhaustiveDependencies: each new slide returns to its words, since Next is far below them
  useEffect(() => {
    if (pageScrolls && window.scrollY > 0) words.current?.scrollIntoView();
  }, [pageScrolls, text]);
  return (
    <section
      ref={words}
      className="slide-words"
      aria-label={isCaption ? 'Caption' : undefined}
      data-announce
      data-screen-start
    >
      {children}
    </section>
  );
}
