import { type ReactElement, type ReactNode, useMemo } from 'react';
import { createStore } from 'zustand/vanilla';
import { comparePositions, isDraftQuestion } from '#engine/history/lessonDraft';
import type { SlideDiagram } from '#engine/session/lesson/slideOptions';
import { BREAKPOINTS } from '../../design-system/breakpoints.ts';
import { useMediaQuery } from '../../design-system/useMediaQuery.ts';
import { ClickActionsContext } from '../../hooks/clickActionsContext.ts';
import type { useLessonDraft } from '../../hooks/useLessonDraft.ts';
import { SessionProvider, usePageSession, useSession } from '../../hooks/useSession.ts';
import type { PageSession } from '../../services/pageSession.ts';
import { SlideFigure } from '../../slides/SlideFigure.tsx';
import type { DraftDisplay } from '../../slides/useDraftDisplay.ts';
import { useHighlightToggles } from './useHighlightToggles.ts';

type Draft = ReturnType<typeof useLessonDraft>;

interface PreviewProps {
  readonly draft: Draft;
  readonly preview: DraftDisplay;
}

/** The diagrams of a slide or question as they will be presented. A click highlights an item. */
export function SlidePreview({ draft, preview }: PreviewProps): ReactElement {
  const { display, stop } = preview;
  const isTall = useMediaQuery(BREAKPOINTS.narrow);
  const [page, atStop] = [usePageSession(), useSessionAtStop(draft, preview)];
  const needsPreviousSlide =
    display.options.diagrams.includes('timeline') || display.options.machines !== null;
  const isLive = !needsPreviousSlide && !isDraftQuestion(stop);
  return (
    <ClickActionsContext value={useHighlightToggles(preview, draft.writeStop)}>
      <SessionProvider value={isLive ? page : atStop}>
        <div className="slide-body">
          <SlideFigure {...display} isTall={isTall} />
        </div>
      </SessionProvider>
    </ClickActionsContext>
  );
}

const TIMELINE: readonly SlideDiagram[] = ['timeline'];

/**
 * A preview of the slide's timeline, if it has one. It is shown while the author acts on the
 * cluster, so that they see the effect of each action on the slide.
 */
export function TimelinePreview({ draft, preview }: PreviewProps): ReactNode {
  const hasRoom = useMediaQuery(BREAKPOINTS.laptop);
  const { display } = preview;
  const options = useMemo(
    () => ({ ...display.options, diagrams: TIMELINE, hasRoomForMachines: false }),
    [display.options],
  );
  if (!hasRoom || !display.options.diagrams.includes('timeline')) return null;
  return (
    <div className="editor-preview" inert>
      <SlidePreview draft={draft} preview={{ ...preview, display: { ...display, options } }} />
    </div>
  );
}

/**
 * Returns a session that is positioned at the slide or question being edited, and that knows the
 * draft's slides. The preview needs those, because a slide's timeline begins at the previous slide.
 * The page's own session knows only the slides in the scenario's script.
 */
function useSessionAtStop(
  { lesson: slides, slide }: Draft,
  { stop: { eventIndex }, snapshot }: DraftDisplay,
): PageSession {
  const session = usePageSession();
  const state = useSession((all) => all);
  const index = slides.filter((one) => comparePositions(one, slide) < 0).length;
  return useMemo(() => {
    const isAtSlideStart = eventIndex === slide.eventIndex;
    const position = { slide: index, isAtSlideStart, leftAtEvent: null, leftAtSlide: null };
    const lesson = { ...state.lesson, ...position };
    const records = {
      ...state.records,
      getSlideEventIndex: (at: number) => slides[at]?.eventIndex,
    };
    const store = createStore(() => ({ ...state, records, eventIndex, snapshot, lesson }));
    return { ...session, store, record: records };
  }, [session, state, slides, index, slide.eventIndex, eventIndex, snapshot]);
}

const LAYOUTS: readonly { readonly label: string; readonly show: readonly SlideDiagram[] }[] = [
  { label: 'Cluster', show: ['cluster'] },
  { label: 'Cluster and log', show: ['cluster', 'log'] },
  { label: 'Timeline', show: ['timeline'] },
  { label: 'Timeline and log', show: ['timeline', 'log'] },
  { label: 'Log', show: ['log'] },
  { label: 'Cluster and timeline', show: ['cluster', 'timeline'] },
  { label: 'All three', show: ['cluster', 'timeline', 'log'] },
  { label: 'Votes', show: ['votes'] },
  { label: 'Cluster and votes', show: ['cluster', 'votes'] },
  { label: 'Timeline and votes', show: ['timeline', 'votes'] },
];

interface DiagramSelectProps extends PreviewProps {
  onChange(): void;
}

export function DiagramSelect({ draft, preview, onChange }: DiagramSelectProps): ReactElement {
  const shown = preview.display.options.diagrams;

  function choose(show: readonly SlideDiagram[] = shown): void {
    if (['cluster', 'cluster,log'].includes(show.join())) draft.showLog(show.includes('log'));
    draft.write({ ...draft.slide, show });
    onChange();
  }

  return (
    <label
      className="editor-diagrams"
      title="Either every slide shows the log beside the cluster or none does, so that the servers do not move between slides."
    >
      Show
      <select
        className="select"
        value={shown.join()}
        onChange={({ target }) => choose(LAYOUTS[target.selectedIndex]?.show)}
      >
        {LAYOUTS.map(({ label, show }) => (
          <option key={label} value={show.join()}>
            {label}
          </option>
        ))}
      </select>
    </label>
  );
}
