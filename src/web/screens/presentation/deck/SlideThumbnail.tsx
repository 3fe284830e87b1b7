import { type CSSProperties, memo, type ReactNode, useMemo } from 'react';
import type { QuizQuestion } from '#engine/history/questions';
import type { Snapshot } from '#engine/scenario/run';
import { isRunSlide, type LoadedSlide, type RunSlide } from '#engine/session/lesson/playlistSlides';
import type { SlideOptions } from '#engine/session/lesson/slideOptions';
import { RichText } from '../../../components/RichText.tsx';
import { SheetContext } from '../../../design-system/sheetContext.ts';
import { useElementSize } from '../../../design-system/useElementSize.ts';
import { useIsOnScreen } from '../../../design-system/useIsOnScreen.ts';
import { SessionProvider, useSession } from '../../../hooks/useSession.ts';
import { RunPicture, RunWords } from '../../../slides/RunSlide.tsx';
import { SlideFigure } from '../../../slides/SlideFigure.tsx';
import { IdeaMark, NewRunMark } from '../../../slides/SlideMarks.tsx';
import { useSlideDisplay, useSlideOptions } from '../../../slides/useSlideDisplay.ts';
import { Figure } from '../figures/Figure.tsx';
import { TextSlideBody } from '../lecture/TextSlideBody.tsx';
import type { DeckSlide } from './deck.ts';
import { isStopSlide } from './runStops.ts';
import { createThumbnailSession, getSlideState, type SlideVariant } from './thumbnailSessions.ts';
import '../../../slides/presentation.css';
import '../../../slides/sheet.css';
import './slideThumbnail.css';

interface SlideThumbnailProps {
  readonly of: DeckSlide;
  /** Shown instead of the slide's own state during a what-if. */
  readonly snapshot?: Snapshot | null;
  /** Draws the diagrams only while they are on the screen, for long lists. */
  readonly isLazy?: boolean;
  /** Of a figure; by default its last. */
  readonly step?: number;
}

/** A slide's diagrams or text, scaled to its container. Not interactive. */
export const SlideThumbnail = memo(function SlideThumbnail({
  of,
  snapshot = null,
  isLazy = false,
  step,
}: SlideThumbnailProps) {
  if (isStopSlide(of))
    return (
      <SessionProvider value={of.stop}>
        <ScaledBox isWide isStop isLazy={isLazy}>
          <RunPicture />
        </ScaledBox>
      </SessionProvider>
    );
  if (!isRunSlide(of))
    return (
      <ScaledBox isWide>
        {of.figure ? (
          <Figure name={of.figure} step={step ?? of.steps ?? 0} />
        ) : (
          <TextSlideBody slide={of} />
        )}
      </ScaledBox>
    );
  return (
    <SlideScope of={of} snapshot={snapshot}>
      <ThumbnailContent isLazy={isLazy} hasHistory={snapshot === null} />
    </SlideScope>
  );
});

interface SlideScopeProps extends SlideVariant {
  readonly of: RunSlide;
  /** A question after the slide, which is shown in its place. */
  readonly question?: QuizQuestion | null;
  readonly children: ReactNode;
}

/** Renders its children in a session that is frozen at the slide. */
export function SlideScope({ of, question, snapshot, answered, children }: SlideScopeProps) {
  const { scenario, index } = of;
  const preferences = useSession((state) => state.preferences);
  const staticSession = useMemo(
    () => createThumbnailSession(scenario, question ?? index, preferences, { snapshot, answered }),
    [scenario, index, question, preferences, snapshot, answered],
  );
  return <SessionProvider value={staticSession}>{children}</SessionProvider>;
}

interface ThumbnailContentProps {
  readonly isLazy: boolean;
  /** A what-if's snapshot comes without the history from which timeline and votes are drawn. */
  readonly hasHistory: boolean;
}

function ThumbnailContent({ isLazy, hasHistory }: ThumbnailContentProps): ReactNode {
  const display = useSlideDisplay();
  const options = useMemo((): SlideOptions => {
    if (hasHistory) return display.options;
    const others = display.options.diagrams.filter((one) => one !== 'timeline' && one !== 'votes');
    return {
      ...display.options,
      machines: null,
      diagrams: others.length > 0 ? others : ['cluster'],
    };
  }, [display.options, hasHistory]);
  return (
    <ScaledBox isWide={options.diagrams.join() !== 'cluster'} isLazy={isLazy}>
      <SlideFigure {...display} options={options} />
    </ScaledBox>
  );
}

interface ScaledBoxProps {
  readonly isWide: boolean;
  /** A run's stop has a larger picture than a lesson's slide. */
  readonly isStop?: boolean;
  readonly isLazy?: boolean;
  readonly children: ReactNode;
}

/** Measures its width for the stylesheet, because not every browser can divide two lengths. */
function ScaledBox({ isWide, isStop, isLazy = false, children }: ScaledBoxProps): ReactNode {
  const [box, { width }] = useElementSize<HTMLDivElement>();
  const [content, isOnScreen] = useIsOnScreen<HTMLDivElement>();
  const style = { '--box-width': width } as CSSProperties;
  return (
    <div
      ref={box}
      className="slide-thumbnail"
      data-wide={isWide}
      data-stop={isStop}
      inert
      aria-hidden="true"
    >
      <div ref={isLazy ? content : null} className="slide-thumbnail-diagrams" style={style}>
        <SheetContext value={true}>{(isOnScreen || !isLazy) && children}</SheetContext>
      </div>
    </div>
  );
}

interface LessonTextScopeProps {
  readonly of: LoadedSlide;
  children(prose: (text: string) => ReactNode): ReactNode;
}

/** Provides a function that renders text with the value badges of the slide's lesson. */
export function LessonTextScope({ of, children }: LessonTextScopeProps) {
  const content = children((text) => <RichText text={text} isAboutRun={isRunSlide(of)} />);
  return isRunSlide(of) ? <SlideScope of={of}>{content}</SlideScope> : content;
}

interface SlideTextProps {
  readonly of: DeckSlide;
  readonly isNewRun?: boolean;
}

function SlideMarks({ isNewRun }: { readonly isNewRun: boolean }): ReactNode {
  const { showsBug } = useSlideOptions();
  return (
    <span className="slide-marks">
      {isNewRun && <NewRunMark showsBug={showsBug} />}
      <IdeaMark showsBug={showsBug} />
    </span>
  );
}

/** A slide's marks and caption. For a slide that is only text, its heading or else its first line. */
export const SlideText = memo(function SlideText({ of, isNewRun = false }: SlideTextProps) {
  if (isStopSlide(of))
    return (
      <SessionProvider value={of.stop}>
        <span className="stop-words">
          <RunWords />
        </span>
      </SessionProvider>
    );
  if (!isRunSlide(of) && of.figure)
    return <RichText text={of.text} isAboutRun={false} values={of.values ?? []} />;
  if (!isRunSlide(of))
    return of.heading || <RichText text={of.text.split('\n', 1).join()} isAboutRun={false} />;
  return (
    <SlideScope of={of}>
      <SlideMarks isNewRun={isNewRun} />
      <RichText text={getSlideState(of.scenario, of.index).lesson.text ?? ''} />
    </SlideScope>
  );
});
