import type { ReactNode } from 'react';
import type { TextSlide } from '#engine/session/lesson/playlistSlides';
import { TextWithTerms } from '../../../dialogs/help/TextWithTerms.tsx';
import { NoteIfRoom } from '../reading/NoteIfRoom.tsx';
import './figureCaption.css';

/**
 * The caption above a fixed figure (a prepared diagram that is not drawn from a run). It is laid
 * out like a run's caption.
 */
export function FigureCaption({ slide }: { readonly slide: TextSlide }): ReactNode {
  return (
    <div className="slide-heading figure-heading">
      <h2 className="visually-hidden">{slide.heading}</h2>
      <p className="presentation-caption">
        <TextWithTerms text={slide.text} isAboutRun={false} values={slide.values ?? []} />
      </p>
      <NoteIfRoom />
    </div>
  );
}
