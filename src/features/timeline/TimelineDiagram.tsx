import { type MouseEvent, type PointerEvent, useEffect, useMemo, useRef, useState } from 'react';
import type { Size } from '../../lib/geometry';
import { CommandContextMenu } from '../../page/components/CommandContextMenu';
import { usePageSession, useSession } from '../../page/hooks/useSession';
import { getLeadershipTerms } from '../../session/selectors/leadershipTerms';
import { BugToggleMarkers } from './BugToggleMarkers';
import { CallSpans } from './CallSpans';
import { ChosenLane } from './ChosenLane';
import { getMarkEventIndex, resolveClickTarget } from './clickTarget';
import { LaneLabels } from './LaneLabels';
import { LaneMarkLayer } from './LaneMarkLayer';
import { LeadershipBands } from './LeadershipBands';
import { LeadershipLabels } from './LeadershipLabels';
import { Lifelines } from './Lifelines';
import { getLaneMarksInWindow } from './laneMarks';
import { findLaneAt, layoutLanes } from './lanes';
import { MessageTooltip } from './MessageTooltip';
import { layoutMarks } from './markLabels';
import {
  type BatchedArrowsRef,
  createMessageHandlers,
  getMessageIdOfElement,
  getPointerPosition,
} from './messageHandlers';
import { FutureOverlay, NowLine } from './NowLine';
import { PanZoomGroup } from './PanZoomGroup';
import { TimeAxis } from './TimeAxis';
import { TimelineMessages } from './TimelineMessages';
import { createTimelineKeyHandler } from './timelineKeys';
import { getTimelineMenu, isTimelineMenuEmpty, type TimelineMenuSubject } from './timelineMenu';
import { viewXToTime } from './timeScale';
import { findLastEventByTime } from './traceQueries';
import { useHideClippedLabels } from './useHideClippedLabels';
import { useMessageFlight } from './useMessageFlight';
import { useMessageNavigation } from './useMessageNavigation';
import { useMessageTooltip } from './useMessageTooltip';
import { useTimelineGestures } from './useTimelineGestures';
import { ViolationMarkers } from './ViolationMarkers';
import { useRenderFrame, useViewport } from './viewportHooks';

const LANE_LABEL_WIDTH = 66;
const LANE_HIT_DISTANCE = 7;

const HELP =
  'One lane a server, time to the right, an arrow a message. Tab comes to the messages, arrow up and down go from one to the next; ' +
  'Enter drops one under way and selects any other. Shift with left and right pans, plus and minus zoom, 0 shows the whole run.';

export function TimelineDiagram({ size, textScale }: { size: Size; textScale: number }) {
  const session = usePageSession();
  const viewport = useViewport();
  const frame = useRenderFrame();
  const servers = useSession((state) => state.snapshot.world.nodes.length);
  const clerks = useSession((state) => state.snapshot.world.clerks);
  const addressList = [...numbered(servers), ...clerks.map(({ address }) => address)].join(' ');
  const observer = useSession((state) => state.preferences.observer);
  const trace = useSession((state) => state.trace);
  const eventIndex = useSession((state) => state.eventIndex);
  const { width, height } = size;
  const left = LANE_LABEL_WIDTH * textScale;
  const plotWidth = Math.max(1, width - left);
  const lanes = useMemo(
    () => layoutLanes(addressList.split(' ').map(Number), height, observer, textScale),
    [addressList, height, observer, textScale],
  );
  const polls = useSession((state) => state.preferences.polls);
  const protocol = useSession(({ snapshot }) => snapshot.protocol);
  const marks = useMemo(() => {
    const placed = getLaneMarksInWindow(trace.marks, eventIndex, frame);
    const wanted = polls ? placed : placed.filter(({ mark }) => mark.kind !== 'poll');
    return layoutMarks(wanted, protocol, frame.scale, lanes);
  }, [trace, eventIndex, frame, polls, protocol, lanes]);
  const terms = useMemo(() => getLeadershipTerms(trace.marks, eventIndex), [trace, eventIndex]);

  const diagram = useRef<SVGSVGElement>(null);
  const brush = useRef<SVGGElement>(null);
  const batchedArrows: BatchedArrowsRef = useRef({ plain: [], faint: [] });
  const [active, setActive] = useState<number | null>(null);
  const [menuFor, setMenuFor] = useState<TimelineMenuSubject | null>(null);
  const { tip, handlers: tips } = useMessageTooltip();
  const handlers = createMessageHandlers({
    session,
    viewport,
    tooltip: tips,
    batchedArrows,
    left,
    activate: setActive,
  });
  const move = useMessageNavigation(session, active, setActive, diagram, (sentAt) =>
    viewport.reveal(sentAt),
  );

  useEffect(() => viewport.resize(plotWidth), [viewport, plotWidth]);
  useHideClippedLabels(diagram);
  useTimelineGestures({ diagram, brush, viewport, left, width: plotWidth, height });

  const onKeyDown = createTimelineKeyHandler(viewport, move, () => {
    tips.hide();
    return tip !== null;
  });

  function onClick(event: MouseEvent) {
    const { x, y } = getPointerPosition(event);
    if (x < left) return;
    const mark = getMarkEventIndex(event.target);
    const id = mark === null ? handlers.findBatchedMessageAt(x, y) : null;
    if (id !== null) return handlers.click(id, event.shiftKey);
    session.select(
      resolveClickTarget(
        session,
        mark,
        viewXToTime(viewport.view(), x - left + 4),
        findLaneAt(lanes, y, LANE_HIT_DISTANCE),
      ),
    );
  }

  function onDoubleClick(event: MouseEvent) {
    if (getMessageIdOfElement(event.target) !== null) return;
    session.playback.seek(
      findLastEventByTime(
        viewXToTime(viewport.view(), getPointerPosition(event).x - left),
        session.store.getState().length,
        session.record.eventAt,
      ),
    );
  }

  function onPointerMove(event: PointerEvent) {
    const { plain, faint } = batchedArrows.current;
    if (getMessageIdOfElement(event.target) !== null || plain.length + faint.length === 0) return;
    const point = getPointerPosition(event);
    const id =
      getMarkEventIndex(event.target) === null
        ? handlers.findBatchedMessageAt(point.x, point.y)
        : null;
    if (id === null) tips.hideAfterDelay();
    else handlers.ask({ id, ...point });
  }

  /** Opens the menu of a message's actions, or of what-ifs for a past message or event. */
  function onMenu(event: MouseEvent | PointerEvent) {
    const id = getMessageIdOfElement(event.target);
    const mark = getMarkEventIndex(event.target);
    const subject = id !== null ? messageSubject(id) : mark !== null ? eventSubject(mark) : null;
    if (subject && !isTimelineMenuEmpty(session, subject)) setMenuFor(subject);
    else if (event.type === 'contextmenu') event.preventDefault();
  }

  const menu = useMemo(() => getTimelineMenu(session, menuFor), [session, menuFor]);
  const tipFlight = useMessageFlight(tip?.id ?? null);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: only handles events that bubble up from the diagram
    <div className="tl-body" onKeyDown={onKeyDown}>
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: the parent handles the keys */}
      {/* biome-ignore lint/a11y/useSemanticElements: SVG has no semantic group element */}
      <svg
        ref={diagram}
        className="tl-svg"
        width={width}
        height={height}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: focusable for keyboard pan and zoom
        tabIndex={0}
        role="group"
        aria-label={`Space-time diagram of ${servers} servers`}
        aria-description={HELP}
        onClick={onClick}
        onDoubleClick={onDoubleClick}
        onPointerMove={onPointerMove}
      >
        {/* biome-ignore lint/a11y/noSvgWithoutTitle: only clips its content */}
        <svg x={left} width={plotWidth} height={height}>
          <g ref={brush} className="tl-brush" />
          <PanZoomGroup>
            <TimeAxis lanes={lanes} frame={frame} />
            <LeadershipBands lanes={lanes} frame={frame} terms={terms} />
            <Lifelines lanes={lanes} frame={frame} />
            <CallSpans lanes={lanes} frame={frame} />
          </PanZoomGroup>
          <FutureOverlay lanes={lanes} />
          <NowLine lanes={lanes} />
          <PanZoomGroup>
            <CommandContextMenu {...menu}>
              <g onContextMenuCapture={onMenu} onPointerDownCapture={onMenu}>
                {/* Below the messages, so that markers do not block clicks on them. */}
                <BugToggleMarkers lanes={lanes} frame={frame} />
                <LaneMarkLayer lanes={lanes} marks={marks} />
                {/* biome-ignore lint/a11y/noStaticElementInteractions: handles events for the messages inside it */}
                <g
                  onClick={handlers.onClick}
                  onPointerOver={handlers.onPointerOver}
                  onPointerOut={handlers.onPointerOut}
                  onFocus={handlers.onFocus}
                  onBlur={handlers.onBlur}
                  onKeyDown={handlers.onKeyDown}
                >
                  <TimelineMessages
                    lanes={lanes}
                    frame={frame}
                    marks={marks}
                    active={active}
                    batchedArrows={batchedArrows}
                  />
                </g>
              </g>
            </CommandContextMenu>
            <ChosenLane lanes={lanes} frame={frame} />
            <ViolationMarkers lanes={lanes} frame={frame} />
          </PanZoomGroup>
          <LeadershipLabels lanes={lanes} terms={terms} />
        </svg>
        <LaneLabels lanes={lanes} width={left} />
      </svg>
      {tip && tipFlight && (
        <MessageTooltip position={tip} flight={tipFlight} size={size} handlers={tips} />
      )}
    </div>
  );
}

const messageSubject = (id: number) => ({ kind: 'message', target: id }) as const;
const eventSubject = (eventIndex: number) => ({ kind: 'event', target: eventIndex }) as const;
const numbered = (count: number) => Array.from({ length: count }, (_, i) => i + 1);
