import { useEffect, useRef } from 'react';
import { type LoadedSlide, startsNewRun } from '#engine/session/lesson/playlistSlides';
import { SlideText } from '../../deck/SlideThumbnail.tsx';

interface SlideListProps {
  readonly slides: readonly LoadedSlide[];
  readonly currentIndex: number;
  onSelect(slide: number): void;
}

/** The text of all slides, with the current one kept in view. */
export function SlideList({ slides, currentIndex, onSelect }: SlideListProps) {
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    const currentItem = list.current?.children[currentIndex];
    if (list.current && currentItem instanceof HTMLElement)
      list.current.scrollTop = currentItem.offsetTop - list.current.clientHeight / 3;
  }, [currentIndex]);
  return (
    <ol ref={list} className="speaker-slides" aria-label="Slides">
      {slides.map((slide, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a slide may appear twice, so only its index identifies it
        <li key={i}>
          <button
            type="button"
            aria-current={i === currentIndex ? 'step' : undefined}
            onClick={() => onSelect(i)}
          >
            <b className="speaker-number">{i + 1}</b>
            <span>
              <SlideText of={slide} isNewRun={startsNewRun(slides, i)} />
            </span>
          </button>
        </li>
      ))}
    </ol>
  );
}
