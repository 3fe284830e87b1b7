import {
  type KeyboardEvent,
  type ReactElement,
  type SyntheticEvent,
  useMemo,
  useRef,
  useState,
} from 'react';
import { getMainViolation } from '../../check/mainViolation';
import { ClickActionsContext, SANDBOX_CLICKS } from '../../page/clicks/clickActions';
import { useTimelineClicks } from '../../page/clicks/useTimelineClicks';
import { handleKeyOnTarget } from '../../page/commands/keyDispatch';
import { CommandContextMenu } from '../../page/components/CommandContextMenu';
import { Panel } from '../../page/components/Panel';
import { useHighlights } from '../../page/hooks/useHighlights';
import { useHasDetails, usePageSession, useSession } from '../../page/hooks/useSession';
import { useTimelineReveal } from '../../page/hooks/useTransition';
import { showViolationProof } from '../../page/safetyPanelStore';
import { findContest } from '../../session/explanation/contest';
import type { SelectionTarget } from '../../session/queries/selectionTarget';
import type { SharedRows } from '../../ui/diagrams/rowScale';
import type { TimelineTarget } from '../../ui/diagrams/timeline/findTarget';
import { Timeline } from '../../ui/diagrams/timeline/Timeline';
import { findArrowId, findLane, findStep } from '../../ui/diagrams/timeline/useTimelinePointer';
import { isTouch } from '../../ui/isTouch';
import { useElementSize } from '../../ui/useElementSize';
import { TimelineToolbar } from './TimelineToolbar';
import { getTimelineMenu, type TimelineMenuSubject } from './timelineMenu';
import { useFocusedTimeline } from './useFocusedTimeline';
import { useTimelineSource } from './useTimelineSource';
import { type TimelineView, useTimelineView } from './useTimelineView';
import { PIXELS_PER_MESSAGE, useZoomGestures } from './useZoomGestures';
import './timelinePanel.css';

const HELP =
  'Each server has a lane, each message is an arrow, and time runs to the right. Tab reaches the messages, and the up and down arrows move between them. ' +
  'Enter drops a message or lets a dropped one arrive, and Shift+Enter selects it. On a server’s name, Enter crashes or restarts it, and the up and down arrows pick an earlier moment for that. ' +
  'Shift with left or right pans, plus and minus zoom, and 0 shows the whole run.';

/** With Details open, a click on the past selects it for the inspector. */
const { atPastMessage: _past, atMoment: _moment, ...PRESENT_CLICKS } = SANDBOX_CLICKS;

const MIN_MESSAGES = 12;
const MESSAGES_PER_KEY_PRESS = 3;

interface TimelinePanelProps {
  /** Where the log has its rows, if the lanes run into it. */
  readonly rows?: SharedRows | undefined;
}

/** The sandbox's sequence diagram. */
export function TimelinePanel({ rows }: TimelinePanelProps) {
  const view = useTimelineView();
  return (
    <Panel name="Timeline" tools={<TimelineToolbar view={view} />}>
      <ClickActionsContext value={useHasDetails() ? PRESENT_CLICKS : SANDBOX_CLICKS}>
        <InteractiveTimeline view={view} rows={rows} />
      </ClickActionsContext>
    </Panel>
  );
}

interface InteractiveTimelineProps extends TimelinePanelProps {
  readonly view: TimelineView;
}

/** The keys, gestures and context menu. Only the diagram inside renders on every step. */
function InteractiveTimeline({ view, rows }: InteractiveTimelineProps): ReactElement {
  const session = usePageSession();
  const [containerRef, { width }] = useElementSize<HTMLDivElement>();
  const [menuSubject, setMenuSubject] = useState<TimelineMenuSubject | null>(null);
  const menu = useMemo(() => getTimelineMenu(session, menuSubject), [session, menuSubject]);
  const pointed = useRef<TimelineTarget | null>(null);
  useZoomGestures(containerRef, view);

  function onKeyDown(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const { key, shiftKey } = event;
    const target = findSelectable(event.target);
    if (shiftKey && key === 'ArrowLeft') view.pan(-MESSAGES_PER_KEY_PRESS);
    else if (shiftKey && key === 'ArrowRight') view.pan(MESSAGES_PER_KEY_PRESS);
    else if (key === '+' || key === '=') view.zoomBy(1);
    else if (key === '-' || key === '_') view.zoomBy(-1);
    else if (key === '0') view.update({ zoom: 0, lastStep: null });
    else if (!handleKeyOnTarget(session, target, event)) return;
    event.preventDefault();
    event.stopPropagation();
  }

  /** Prepares the menu for what is under the pointer or has the focus. */
  function onMenu(event: SyntheticEvent): void {
    const [lane, step] = [findLane(event.target), findStep(event.target)];
    const target = pointed.current;
    const subject: TimelineMenuSubject | null =
      target?.kind !== 'arrow' && isEventIndex(step)
        ? { kind: 'event', step }
        : (target ?? (lane === null ? null : { kind: 'server', server: lane }));
    if (subject && (event.type === 'contextmenu' || isTouch(event))) setMenuSubject(subject);
    else if (event.type === 'contextmenu' || isTouch(event)) event.preventDefault();
  }

  function onPoint(target: TimelineTarget | null): void {
    pointed.current = target;
    session.hover(target?.kind === 'arrow' ? { kind: 'message', id: target.id } : null);
  }

  return (
    <CommandContextMenu {...menu}>
      <div ref={containerRef} className="timeline-panel">
        {/* biome-ignore lint/a11y/noStaticElementInteractions: handles events that bubble up from the diagram */}
        <div onKeyDown={onKeyDown} onContextMenu={onMenu} onPointerDown={onMenu}>
          <SessionTimeline view={view} rows={rows} width={width} onPoint={onPoint} />
        </div>
      </div>
    </CommandContextMenu>
  );
}

function findSelectable(element: EventTarget): SelectionTarget | null {
  const [id, server] = [findArrowId(element), findLane(element)];
  if (id !== null) return { kind: 'message', id };
  return server === null ? null : { kind: 'server', server };
}

interface SessionTimelineProps extends InteractiveTimelineProps {
  /** In pixels. */
  readonly width: number;
  onPoint(target: TimelineTarget | null): void;
}

function SessionTimeline({ view, rows, width, onPoint }: SessionTimelineProps): ReactElement {
  const session = usePageSession();
  const clicks = useTimelineClicks(true);
  const reveal = useTimelineReveal();
  const hasDetails = useHasDetails();
  const source = useTimelineSource();
  const { hover, selection } = useHighlights();
  const { filter, zoom, spacing } = view;
  const lastStep =
    view.lastStep !== null && view.lastStep < source.eventIndex ? view.lastStep : undefined;
  // With Details open, or zoomed out, the room that the focus leaves goes to the past.
  const showsPast = hasDetails || zoom < 1;
  const minMessages = showsPast ? Math.max(MIN_MESSAGES, width / PIXELS_PER_MESSAGE) : 0;
  const pinned = selection.messages;
  const point = useSession(({ lesson }) => (lesson.leftAtEvent === null ? lesson.point : null));
  const at = useSession(({ lesson }) => session.record.getSlideEventIndex(lesson.slide));
  const isPaused = useSession(({ playing, captionTopic }) => !playing && captionTopic === 'event');
  const milestone = useSession(({ captionTopic }) =>
    typeof captionTopic === 'object' ? captionTopic : undefined,
  );
  const column = useSession((state) =>
    state.selection?.kind === 'instance' ? state.selection.seq : null,
  );
  const isContested = column !== null && findContest(source, column) !== null;
  const options = useMemo(() => {
    const slide = point && at !== undefined ? { point, at } : null;
    const isStepping = isPaused && lastStep === undefined;
    // A click on a column's number shows that slot: its contest, or else only its messages.
    const contested = isContested ? column : undefined;
    const onlySlot = isContested || hasDetails ? null : column;
    // Marks need room, which an axis that is to scale cannot give.
    const markedSlot = spacing === 'time' ? ('none' as const) : contested;
    return {
      filter: { ...filter, slot: filter.slot ?? onlySlot },
      lastStep,
      zoom,
      minMessages,
      pinned,
      slide,
      isStepping,
      milestone,
      markedSlot,
    };
  }, [
    filter,
    lastStep,
    zoom,
    minMessages,
    pinned,
    point,
    at,
    isPaused,
    milestone,
    spacing,
    column,
    isContested,
    hasDetails,
  ]);
  const model = useFocusedTimeline(source, options);
  const emphasized = useMemo(
    () => new Set([...hover.messages, ...selection.messages, ...selection.causes]),
    [hover, selection],
  );

  function onStepClick(step: number | null): void {
    const violation = getMainViolation(
      source.snapshot.violations.filter((one) => one.step === step),
    );
    if (violation) showViolationProof(session.safety, violation.property);
    else session.select(isEventIndex(step) ? { kind: 'event', depth: step } : null);
  }

  return (
    <>
      <Timeline
        model={model}
        density="compact"
        name={`Space-time diagram of ${source.snapshot.world.nodes.length} servers`}
        description={HELP}
        spacing={spacing}
        zoom={zoom}
        emphasized={emphasized}
        rows={rows}
        {...clicks}
        {...reveal}
        onPoint={onPoint}
        onArrowSelect={(id) => session.select({ kind: 'message', id })}
        onStepClick={onStepClick}
        onStepDoubleClick={(step) =>
          hasDetails && session.playback.seek(Math.min(Math.floor(step), source.eventIndex))
        }
        onLeaveView={view.pan}
      />
      {model.arrows.length + model.notes.length === 0 && (
        <p className="timeline-empty">No messages to show yet.</p>
      )}
    </>
  );
}

const isEventIndex = (step: number | null): step is number =>
  step !== null && step > 0 && Number.isInteger(step);
