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
  /**
   * A snapshot to draw instead of the slide's own state, used when the user has deviated from the
   * lesson.
   */
  readonly snapshot?: Snapshot | null;
  /**
   * Whether to draw the diagrams only while the thumbnail is scrolled into view. Use it in long
   * lists.
   */
  readonly isLazy?: boolean;
  /**
   * The step to show if the slide is a figure that builds up in steps. It defaults to the last
   * step.
   */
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
  /**
   * A quiz question that follows the slide. If it is given, the session shows the question instead
   * of the slide.
   */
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
  /**
   * Whether the run's history is available. It is not for the snapshot of a what-if, so the
   * timeline and the votes diagram are then left out.
   */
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
  /**
   * Whether the thumbnail shows a phase of the user's own run, whose diagram is larger than that of
   * a lesson's slide.
   */
  readonly isStop?: boolean;
  readonly isLazy?: boolean;
  readonly children: ReactNode;
}

/**
 * A box that scales a slide's diagrams to its own width. It passes the measured width to the
 * stylesheet as a number, because not every browser can divide two CSS lengths.
 */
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

/**
 * Gives its children a function that renders lesson text, with the values of the slide's run shown
 * as coloured chips.
 */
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

/**
 * A slide's caption, preceded by markers such as the one for a new run. For a text-only slide, this
 * is its heading, or else its first line.
 */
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
