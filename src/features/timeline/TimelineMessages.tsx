import { type ReactElement, useRef } from 'react';
import { useHighlights } from '../../page/hooks/useHighlights';
import {
  useActions,
  useIsFastForwarding,
  useRenderClock,
  useSession,
} from '../../page/hooks/useSession';
import type { MessageFlight } from './arrowGeometry';
import { placeArrowLabels } from './arrowLabels';
import { formatArrowLabel } from './arrowLabelText';
import { BatchedMessages, FaintBatchedMessages, MessageDensityBars } from './BatchedMessages';
import { getBatchedPaths } from './batchedPaths';
import type { DetailLevel } from './detailLevel';
import { MessageArrow } from './MessageArrow';
import type { LabelledMark } from './markLabels';
import { getMessageEmphasis, shouldDimOthers } from './messageEmphasis';
import type { BatchedArrowsRef } from './messageHandlers';
import {
  buildMessageScene,
  getHighlightedMessageIds,
  type MessageScene,
  type MessageLayer as MessagesLayer,
} from './messageScene';
import { viewXToTime } from './timeScale';
import { type TimelineLayerProps, useViewport } from './viewportHooks';

interface TimelineMessagesProps extends TimelineLayerProps {
  readonly marks: readonly LabelledMark[];
  /** The message that has, or last had, focus. */
  readonly active: number | null;
  /** Receives the positions of the batched arrows, for hit testing. */
  readonly batchedArrows: BatchedArrowsRef;
}

/** The visible messages, at the highest level of detail that fits. */
export function TimelineMessages({
  lanes,
  frame,
  marks,
  active,
  batchedArrows,
}: TimelineMessagesProps): ReactElement {
  const { eventAt } = useActions('record');
  const clock = useRenderClock();
  const viewport = useViewport();
  const trace = useSession((state) => state.trace);
  const eventIndex = useSession((state) => state.eventIndex);
  const snapshot = useSession((state) => state.snapshot);
  const focus = useSession((state) => state.focus);
  const highlights = useHighlights();
  const heartbeats = useSession(({ preferences }) => preferences.heartbeats);
  const vocabulary = useSession(({ preferences }) => preferences.words);
  const isFastForwarding = useIsFastForwarding();
  const previous = useRef<Record<keyof MessageScene, DetailLevel>>({
    plain: 'elements',
    faint: 'elements',
  });

  const view = viewport.view();
  const always = getHighlightedMessageIds(highlights.hover, highlights.selection);
  if (active !== null) always.add(active);
  const { plain, faint } = buildMessageScene({
    messages: trace.messages,
    longest: trace.longestFlight,
    snapshot,
    eventIndex,
    eventAt,
    rendered: frame,
    visible: { from: view.start, to: viewXToTime(view, viewport.width()) },
    previous: previous.current,
    pinnedIds: always,
    heartbeats,
    isFastForwarding,
  });
  if (!isFastForwarding) previous.current = { plain: plain.detail, faint: faint.detail };

  const { scale } = frame;
  const labels =
    plain.detail === 'elements'
      ? placeArrowLabels(plain.flights, marks, scale, lanes, clock.now(), focus)
      : null;
  const paths = ({ detail, batched }: MessagesLayer) =>
    detail === 'paths' && batched.length > 0
      ? getBatchedPaths(batched, eventIndex, focus, scale, lanes)
      : null;
  const batched = paths(plain);
  const faintBatched = paths(faint);
  batchedArrows.current = { plain: batched?.arrows ?? [], faint: faintBatched?.arrows ?? [] };

  const emphasis = { ...highlights, focus };
  const dimmed = shouldDimOthers(emphasis);
  const flights = [...plain.flights, ...faint.flights];
  const tabStop = flights.find(({ message }) => message.id === active) ?? firstToTab(flights);
  const arrow = ({ message, fate, arrivesAt, heldAt }: MessageFlight, isFaint: boolean) => (
    <MessageArrow
      key={message.id}
      message={message}
      fate={fate}
      vocabulary={vocabulary}
      arrivesAt={arrivesAt}
      heldAt={heldAt}
      scale={scale}
      lanes={lanes}
      tone={getMessageEmphasis(message, emphasis)}
      isFaint={isFaint}
      label={formatArrowLabel(message, focus)}
      labelX={labels?.get(message.id)?.dx ?? null}
      labelY={labels?.get(message.id)?.dy ?? 0}
      isTabStop={message.id === tabStop?.message.id}
    />
  );
  return (
    <>
      {faintBatched && (
        <FaintBatchedMessages paths={faintBatched} isDimmed={dimmed} frame={frame} />
      )}
      {faint.flights.map((flight) => arrow(flight, true))}
      {batched && <BatchedMessages paths={batched} isDimmed={dimmed} />}
      {plain.detail === 'density' && <MessageDensityBars frame={frame} lanes={lanes} />}
      {plain.flights.map((flight) => arrow(flight, false))}
    </>
  );
}

/** Tab goes to a message that can be acted on: the oldest in flight, else the last one sent. */
function firstToTab<F extends { readonly fate: string }>(flights: readonly F[]): F | undefined {
  return flights.find(({ fate }) => fate === 'underWay') ?? flights[flights.length - 1];
}
