import { memo, type ReactNode } from 'react';
import { findLesson } from '#engine/scenario/course/course';
import { isRunSlide, type TextSlide } from '#engine/session/lesson/playlistSlides';
import { LessonPicture } from '../../../design-system/LessonPicture.tsx';
import { SessionProvider } from '../../../hooks/useSession.ts';
import { RunHeading, RunPicture, SheetHeading } from '../../../slides/RunSlide.tsx';
import { Sheet } from '../../../slides/Sheet.tsx';
import { SlideFigure } from '../../../slides/SlideFigure.tsx';
import { useSlideDisplay } from '../../../slides/useSlideDisplay.ts';
import { Figure } from '../figures/Figure.tsx';
import { FigureCaption } from '../figures/FigureCaption.tsx';
import { LECTURE_MODE, SlideModeContext } from '../hooks/slideMode.ts';
import { TextSlideBody } from '../lecture/TextSlideBody.tsx';
import { PresentationCaption } from '../PresentationCaption.tsx';
import { SlideHeading } from '../SlideHeading.tsx';
import { continueLongText } from './continueText.ts';
import type { DeckPage } from './deck.ts';
import { isStopSlide } from './runStops.ts';
import { SlideScope } from './SlideThumbnail.tsx';
import '../presentationTextSlide.css';

/**
 * Draws one page of the PDF handout, or one slide of the .pptx, in the lecture layout. A page is
 * what one press of *Next* shows. Text that does not fit continues on extra pages.
 */
export const DeckSheet = memo(function DeckSheet(page: DeckPage): ReactNode {
  return (
    <SlideModeContext value={LECTURE_MODE}>
      <Sheet ref={continueLongText}>
        <PageContent {...page} />
      </Sheet>
    </SlideModeContext>
  );
});

function PageContent({ slide, step, question, answered }: DeckPage): ReactNode {
  if (isStopSlide(slide))
    return (
      <SessionProvider value={slide.stop}>
        <SheetHeading>
          <RunHeading />
        </SheetHeading>
        <RunPicture />
      </SessionProvider>
    );
  if (!isRunSlide(slide)) return <SlideWithoutRun slide={slide} step={step} />;
  return (
    <SlideScope of={slide} question={question} answered={answered}>
      <LessonSlide />
    </SlideScope>
  );
}

function LessonSlide(): ReactNode {
  return (
    <>
      <SlideHeading isTall={false} isExercise={false}>
        <PresentationCaption />
      </SlideHeading>
      <div className="slide-body">
        <SlideFigure {...useSlideDisplay()} />
      </div>
    </>
  );
}

interface SlideWithoutRunProps {
  readonly slide: TextSlide;
  readonly step: number;
}

function SlideWithoutRun({ slide, step }: SlideWithoutRunProps): ReactNode {
  if (slide.figure)
    return (
      <>
        <FigureCaption slide={slide} />
        <div className="slide-body">
          <Figure name={slide.figure} step={step} />
        </div>
      </>
    );
  const lesson = slide.kind === 'title' ? findLesson(slide.lesson) : undefined;
  return (
    <div className="presentation-text">
      <TextSlideBody slide={slide} />
      {lesson && <LessonPicture number={lesson.number} />}
    </div>
  );
}
