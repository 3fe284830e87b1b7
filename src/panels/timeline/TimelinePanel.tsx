import {
  type KeyboardEvent,
  type ReactElement,
  type SyntheticEvent,
  useMemo,
  useState,
} from 'react';
import { getMainViolation } from '../../check/mainViolation';
import { MESSAGE_COMMANDS } from '../../page/commands/clusterCommands';
import { handleKeyOnTarget } from '../../page/commands/keyDispatch';
import { CommandContextMenu } from '../../page/components/CommandContextMenu';
import { Panel } from '../../page/components/Panel';
import { useHighlights } from '../../page/hooks/useHighlights';
import { useHasDetails, usePageSession, useSession } from '../../page/hooks/useSession';
import { showViolationProof } from '../../page/safetyPanelStore';
import { findArrowId, findStep, Timeline } from '../../ui/diagrams/timeline/Timeline';
import { isTouch } from '../../ui/isTouch';
import { useElementSize } from '../../ui/useElementSize';
import { TimelineToolbar } from './TimelineToolbar';
import { getTimelineMenu, isTimelineMenuEmpty, type TimelineMenuSubject } from './timelineMenu';
import { useFocusedTimeline } from './useFocusedTimeline';
import { useTimelineSource } from './useTimelineSource';
import { type TimelineView, useTimelineView } from './useTimelineView';
import { PIXELS_PER_MESSAGE, useZoomGestures } from './useZoomGestures';
import './timelinePanel.css';

const HELP =
  'Each server has a lane, each message is an arrow, and time runs to the right. Tab reaches the messages, and the up and down arrows move between them. ' +
  'Enter drops a message in flight and selects any other. Shift with left or right pans, plus and minus zoom, and 0 shows the whole run.';

const MIN_MESSAGES = 12;
const MESSAGES_PER_KEY_PRESS = 3;

/** The sandbox's sequence diagram. */
export function TimelinePanel() {
  const view = useTimelineView();
  return (
    <Panel name="Timeline" tools={<TimelineToolbar view={view} />}>
      <InteractiveTimeline view={view} />
    </Panel>
  );
}

/** The keys, gestures and context menu. Only the diagram inside renders on every step. */
function InteractiveTimeline({ view }: { readonly view: TimelineView }): ReactElement {
  const session = usePageSession();
  const [containerRef, { width }] = useElementSize<HTMLDivElement>();
  const [menuSubject, setMenuSubject] = useState<TimelineMenuSubject | null>(null);
  const menu = useMemo(() => getTimelineMenu(session, menuSubject), [session, menuSubject]);
  useZoomGestures(containerRef, view);

  function onKeyDown(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const { key, shiftKey } = event;
    const id = findArrowId(event.target);
    if (shiftKey && key === 'ArrowLeft') view.pan(-MESSAGES_PER_KEY_PRESS);
    else if (shiftKey && key === 'ArrowRight') view.pan(MESSAGES_PER_KEY_PRESS);
    else if (key === '+' || key === '=') view.zoomBy(1);
    else if (key === '-' || key === '_') view.zoomBy(-1);
    else if (key === '0') view.update({ zoom: 0, lastStep: null });
    else if (id === null || !handleKeyOnTarget(session, { kind: 'message', id }, event)) return;
    event.preventDefault();
    event.stopPropagation();
  }

  /** Prepares the menu of a message's actions, or of what-ifs for a past message or event. */
  function onMenu(event: SyntheticEvent): void {
    const [id, step] = [findArrowId(event.target), findStep(event.target)];
    const subject: TimelineMenuSubject | null =
      id !== null
        ? { kind: 'message', target: id }
        : isEventIndex(step)
          ? { kind: 'event', target: step }
          : null;
    if (subject && !isTimelineMenuEmpty(session, subject)) setMenuSubject(subject);
    else if (event.type === 'contextmenu' || isTouch(event)) event.preventDefault();
  }

  function onHover(target: EventTarget | null): void {
    const id = findArrowId(target);
    if (id !== null || session.store.getState().hover !== null)
      session.hover(id === null ? null : { kind: 'message', id });
  }

  return (
    <CommandContextMenu {...menu}>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: handles events that bubble up from the diagram */}
      <div
        ref={containerRef}
        className="timeline-panel"
        onKeyDown={onKeyDown}
        onContextMenuCapture={onMenu}
        onPointerDownCapture={onMenu}
        onPointerOver={(event) => isTouch(event) || onHover(event.target)}
        onPointerLeave={() => onHover(null)}
      >
        <SessionTimeline view={view} width={width} />
      </div>
    </CommandContextMenu>
  );
}

interface SessionTimelineProps {
  readonly view: TimelineView;
  /** In pixels. */
  readonly width: number;
}

function SessionTimeline({ view, width }: SessionTimelineProps): ReactElement {
  const session = usePageSession();
  const source = useTimelineSource();
  const { hover, selection } = useHighlights();
  const { filter, zoom, spacing } = view;
  const lastStep =
    view.lastStep !== null && view.lastStep < source.eventIndex ? view.lastStep : undefined;
  // With Details open, or zoomed out, the room that the focus leaves goes to the past.
  const showsPast = useHasDetails() || zoom < 1;
  const minMessages = showsPast ? Math.max(MIN_MESSAGES, width / PIXELS_PER_MESSAGE) : 0;
  const pinned = selection.messages;
  const point = useSession(({ lesson }) => (lesson.leftAtEvent === null ? lesson.point : null));
  const at = useSession(({ lesson }) => session.record.getSlideEventIndex(lesson.slide));
  const isPaused = useSession(({ playing, captionTopic }) => !playing && captionTopic === 'event');
  const options = useMemo(() => {
    const slide = point && at !== undefined ? { point, at } : null;
    const isStepping = isPaused && lastStep === undefined;
    return { filter, lastStep, zoom, minMessages, pinned, slide, isStepping };
  }, [filter, lastStep, zoom, minMessages, pinned, point, at, isPaused]);
  const model = useFocusedTimeline(source, options);
  const emphasized = useMemo(
    () => new Set([...hover.messages, ...selection.messages, ...selection.causes]),
    [hover, selection],
  );

  function onArrowClick(id: number, withShift: boolean): void {
    const drop = MESSAGE_COMMANDS.find((command) => command.id === 'drop');
    if (!withShift && drop?.isEnabled(session.store.getState().snapshot, id))
      drop.perform(session, id);
    else session.select({ kind: 'message', id });
  }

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
        onArrowClick={onArrowClick}
        onStepClick={onStepClick}
        onStepDoubleClick={(step) =>
          session.playback.seek(Math.min(Math.floor(step), source.eventIndex))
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
