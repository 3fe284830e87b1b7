import type { FocusEvent, KeyboardEvent, MouseEvent, PointerEvent, RefObject } from 'react';
import { MESSAGE_COMMANDS } from '../../page/commands/clusterCommands';
import { normalizeKeyPress } from '../../page/commands/command';
import { handleKeyOnTarget } from '../../page/commands/keyDispatch';
import type { PageSession } from '../../page/pageSession';
import { getMessageFateAt } from '../../session/selectors/runTrace';
import { type ArrowShape, getArrowSegments } from './arrowGeometry';
import { getMessageVisibility } from './messageScene';
import { findNearestSegmentId } from './nearestSegment';
import { getFrameTransform } from './timeScale';
import type { TooltipAnchor, TooltipHandlers } from './useMessageTooltip';
import type { TimelineViewport } from './viewport';

type PlacedArrows = readonly { readonly id: number; readonly arrow: ArrowShape }[];

/** The arrows of the messages that have no element of their own. */
export type BatchedArrowsRef = RefObject<{
  readonly plain: PlacedArrows;
  readonly faint: PlacedArrows;
}>;

interface MessageHandlerOptions {
  readonly session: PageSession;
  readonly viewport: TimelineViewport;
  readonly tooltip: TooltipHandlers;
  readonly batchedArrows: BatchedArrowsRef;
  /** The x at which the time axis starts. */
  readonly left: number;
  activate(id: number): void;
}

/** In pixels. Smaller for faint heartbeats, because they are everywhere. */
const HIT_DISTANCE = { plain: 7, faint: 3 };

/** Delegated pointer and keyboard handlers for all messages. */
export function createMessageHandlers({
  session,
  viewport,
  tooltip,
  batchedArrows,
  left,
  activate,
}: MessageHandlerOptions) {
  const isInFlight = (id: number): boolean => {
    const { trace, eventIndex } = session.store.getState();
    const message = trace.messages[id - 1];
    return message !== undefined && getMessageFateAt(message, eventIndex) === 'underWay';
  };

  function click(id: number, shift: boolean): void {
    tooltip.hide();
    if (shift || !isInFlight(id)) session.select({ kind: 'message', id });
    else drop(session, id);
  }

  /** Faint heartbeats are everywhere, so they are highlighted only if the pointer rests on them. */
  function hoverMessage(place: TooltipAnchor): void {
    const { trace, preferences } = session.store.getState();
    const message = trace.messages[place.id - 1];
    tooltip.showAfterDelay(
      place,
      message !== undefined && getMessageVisibility(message, preferences.heartbeats) === 'faint',
    );
  }

  /** Faint messages are considered only if no other message is near. */
  function findBatchedMessageAt(x: number, y: number): number | null {
    const { plain, faint } = batchedArrows.current;
    if (plain.length === 0 && faint.length === 0) return null;
    const place = getFrameTransform(viewport.frame().scale, viewport.view());
    const point = { x: (x - left - place.x) / place.k, y };
    return (
      findNearestSegmentId(plain.flatMap(getSegments), point, HIT_DISTANCE.plain) ??
      findNearestSegmentId(faint.flatMap(getSegments), point, HIT_DISTANCE.faint)
    );
  }

  return {
    click,
    findBatchedMessageAt,
    onClick(event: MouseEvent) {
      const id = getMessageIdOfElement(event.target);
      if (id === null) return;
      event.stopPropagation();
      click(id, event.shiftKey);
    },
    onPointerOver(event: PointerEvent) {
      const id = getMessageIdOfElement(event.target);
      if (id !== null && event.pointerType !== 'touch')
        hoverMessage({ id, ...getPointerPosition(event) });
    },
    onPointerOut(event: PointerEvent) {
      if (getMessageIdOfElement(event.target) !== getMessageIdOfElement(event.relatedTarget))
        tooltip.hideAfterDelay();
    },
    /** For hovering over a message that has no element. */
    ask: hoverMessage,
    onFocus(event: FocusEvent) {
      const id = getMessageIdOfElement(event.target);
      if (id === null) return;
      activate(id);
      if (event.target.matches(':focus-visible'))
        tooltip.showNow({ id, ...getHeadPosition(event.target) });
    },
    onBlur: () => tooltip.hideAfterDelay(),
    onKeyDown(event: KeyboardEvent) {
      const id = getMessageIdOfElement(event.target);
      if (id === null) return;
      if (normalizeKeyPress(event) === 'Enter') click(id, false);
      else if (!handleKeyOnTarget(session, { kind: 'message', id }, event)) return;
      event.preventDefault();
      event.stopPropagation();
    },
  };
}

const getSegments = ({ id, arrow }: PlacedArrows[number]) => getArrowSegments(id, arrow);

function drop(session: PageSession, id: number): void {
  MESSAGE_COMMANDS.find((action) => action.id === 'drop')?.perform(session, id);
}

export function getMessageIdOfElement(target: EventTarget | null): number | null {
  const element = target instanceof Element ? target.closest<SVGElement>('[data-message]') : null;
  return element ? Number(element.dataset.message) : null;
}

export function getPointerPosition({
  clientX,
  clientY,
  currentTarget,
}: {
  clientX: number;
  clientY: number;
  currentTarget: EventTarget;
}) {
  const box = getDiagramRect(currentTarget);
  return { x: clientX - box.left, y: clientY - box.top };
}

function getHeadPosition(element: Element) {
  const box = getDiagramRect(element);
  const head = element.querySelector('.tl-head-mark')?.getBoundingClientRect() ?? box;
  return { x: (head.left + head.right) / 2 - box.left, y: (head.top + head.bottom) / 2 - box.top };
}

function getDiagramRect(target: EventTarget) {
  const body = target instanceof Element ? target.closest('.tl-body') : null;
  return body?.getBoundingClientRect() ?? { left: 0, right: 0, top: 0, bottom: 0 };
}
