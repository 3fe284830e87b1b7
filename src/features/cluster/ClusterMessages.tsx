import type { ClusterMessage } from '../../cluster/world';
import type { Point } from '../../lib/geometry';
import { useActions, useSession } from '../../page/hooks/useSession';
import { usePhraseFormatter } from '../../page/hooks/useVocabulary';
import type { Preferences } from '../../session/preferences';
import type { Highlight } from '../../session/selectors/highlight';
import {
  getMessageAccessibleName,
  getMessageSlot,
  isHeartbeat,
} from '../../session/selectors/messageLabels';
import type { Micros } from '../../sim/time';
import type { Envelope } from '../../sim/world';
import { formatBallotLabel, getLabelWidthEm } from '../../ui/messageLabel';
import { formatSvgPoint, getPointOnCurve } from './geometry/curve';
import type { LabelOffset } from './geometry/labelOffsets';
import type { MessageRoute, MessageRoutes } from './geometry/messageRoutes';
import { placeMessageLabels } from './geometry/placeMessageLabels';
import { spreadAlongRoute } from './geometry/spreadAlongRoute';
import { MessageButton } from './MessageButton';
import { MessageCaption } from './MessageCaption';
import { MessageHitArea } from './MessageHitArea';
import type { MessageOffset } from './messageOffsets';
import { createProgressAtTime, type ProgressAtTime } from './messageProgress';
import { useAnimatedElements } from './useAnimatedElements';
import { useMessageFocusRecovery } from './useMessageFocusRecovery';
import { useMessageGestures } from './useMessageGestures';
import { useMessageOffsets } from './useMessageOffsets';

/** With more messages than this, labels are omitted. */
const MAX_WITH_TEXT = 60;

interface ClusterMessagesProps {
  readonly routes: MessageRoutes;
  readonly hover: Highlight;
  readonly selection: Highlight;
}

/**
 * Messages in flight or held. React mounts the elements; the playback clock moves them directly.
 */
export function ClusterMessages({ routes, hover, selection }: ClusterMessagesProps) {
  const { eventAt } = useActions('record');
  const world = useSession((state) => state.snapshot.world);
  const eventIndex = useSession((state) => state.eventIndex);
  const focus = useSession((state) => state.focus);
  const heartbeats = useSession(({ preferences }) => preferences.heartbeats);
  const toText = usePhraseFormatter();
  const offsetOf = useMessageOffsets();
  const envelopes = getVisibleEnvelopes([...world.wires, ...world.held], heartbeats);
  const held = new Set(world.held.map(({ id }) => id));
  const flights = envelopes.map((envelope) => ({
    wire: envelope,
    route: routes.between(envelope.from, envelope.to),
    offset: offsetOf(envelope),
    progress: createProgressAtTime(envelope, world, eventIndex, eventAt),
    faint: isOutsideFocus(envelope.message, focus),
    quiet: heartbeats !== 'full' && isHeartbeat(envelope.message),
  }));

  const routeGroups = groupByRoute(flights);
  // Messages of the focused slot get their labels placed first.
  const labelCandidates = flights
    .filter(({ quiet, route }) => !quiet && !route.crowded)
    .toSorted((a, b) => Number(a.faint) - Number(b.faint));
  const labelled =
    labelCandidates.length > MAX_WITH_TEXT
      ? []
      : labelCandidates.map(({ wire: { id, message }, route: { labels }, offset, faint }) => {
          const text = formatBallotLabel(message, focus);
          const width = getLabelWidthEm(message, text) * routes.textSize;
          const places = offset.flipped ? preferOppositeSide(labels) : labels;
          return { id, message, text, faint, places, size: { width, height: routes.textHeight } };
        });
  const ids = envelopes.map(({ id }) => id);
  const moving = useAnimatedElements((now, element) => {
    const marks = new Map<number, Point>();
    for (const routeGroup of routeGroups) {
      const places = getSpreadProgress(routeGroup, now);
      routeGroup.forEach(({ wire: envelope, route }, i) => {
        const place = getPointOnCurve(route.curve, places[i] ?? 0);
        marks.set(envelope.id, place);
        for (const part of PARTS)
          element(`${part} ${envelope.id}`)?.setAttribute(
            'transform',
            `translate(${formatSvgPoint(place)})`,
          );
      });
    }
    const texts = placeMessageLabels(labelled, marks, routes.iconSize, routes.cards);
    for (const { id } of labelled) {
      const place = texts.get(id);
      const text = element(`text ${id}`);
      if (place) text?.setAttribute('transform', `translate(${formatSvgPoint(place)})`);
      // Clear any position left over from an earlier frame.
      else text?.removeAttribute('transform');
      text?.toggleAttribute('data-hidden', !place);
    }
  });
  const group = useMessageFocusRecovery(ids);
  const { aimed, handlers } = useMessageGestures(ids);

  return (
    // The group handles events for all message buttons.
    <g ref={group} {...handlers}>
      {labelled.map(({ id, message, text, faint }) => (
        <MessageCaption
          key={id}
          ref={moving.register(`text ${id}`)}
          message={message}
          text={text}
          size={routes.textSize}
          faint={faint}
        />
      ))}
      {flights.map(({ wire: envelope, quiet }) => (
        <MessageHitArea
          key={envelope.id}
          ref={moving.register(`hit ${envelope.id}`)}
          id={envelope.id}
          name={toText(getMessageAccessibleName(envelope))}
          size={routes.iconSize}
          quiet={quiet}
        />
      ))}
      {flights.map(({ wire: envelope, faint, quiet }) => (
        <MessageButton
          key={envelope.id}
          ref={moving.register(`mark ${envelope.id}`)}
          envelope={envelope}
          name={toText(getMessageAccessibleName(envelope))}
          size={routes.iconSize}
          held={held.has(envelope.id)}
          className={[
            faint && 'is-faint',
            quiet && 'is-quiet',
            envelope.id === aimed && 'is-aimed',
            getHighlightClass(envelope.id, hover, selection),
          ]
            .filter(Boolean)
            .join(' ')}
        />
      ))}
    </g>
  );
}

/**
 * Sorted by id, so that elements never change their order in the DOM. Heartbeats come first (below
 * the rest), unless they are shown in full.
 */
function getVisibleEnvelopes(
  envelopes: readonly Envelope<ClusterMessage>[],
  heartbeats: Preferences['heartbeats'],
): readonly Envelope<ClusterMessage>[] {
  const sorted = envelopes.toSorted((a, b) => a.id - b.id);
  if (heartbeats === 'full') return sorted;
  const others = sorted.filter(({ message }) => !isHeartbeat(message));
  if (heartbeats === 'hidden') return others;
  return [...sorted.filter(({ message }) => isHeartbeat(message)), ...others];
}

interface Flight {
  readonly route: MessageRoute;
  readonly offset: MessageOffset;
  readonly progress: ProgressAtTime;
  readonly quiet: boolean;
}

/** Messages on the same route are spaced apart. Faint heartbeats are left out of that. */
function groupByRoute<F extends Flight>(flights: readonly F[]): readonly (readonly F[])[] {
  const routeGroups = new Map<MessageRoute, F[]>();
  for (const flight of flights.filter(({ quiet }) => !quiet))
    routeGroups.set(flight.route, [...(routeGroups.get(flight.route) ?? []), flight]);
  return [
    ...routeGroups.values(),
    ...flights.filter(({ quiet }) => quiet).map((flight) => [flight]),
  ];
}

function getSpreadProgress(routeGroup: readonly Flight[], now: Micros): readonly number[] {
  const places = routeGroup.map(({ progress, offset }) => progress(now) + offset.shift);
  return routeGroup[0] ? spreadAlongRoute(places, routeGroup[0].route.gap) : places;
}

const PARTS = ['hit', 'mark'];

const preferOppositeSide = ([
  first,
  across,
  ...others
]: readonly LabelOffset[]): readonly LabelOffset[] =>
  [across, first, ...others].filter((place) => place !== undefined);

function isOutsideFocus(message: ClusterMessage, focus: number): boolean {
  return (getMessageSlot(message) ?? focus) !== focus;
}

function getHighlightClass(id: number, hover: Highlight, selection: Highlight): string {
  // Selecting a message highlights one message; selecting a log cell highlights many.
  if (selection.messages.has(id)) return selection.messages.size === 1 ? 'is-selected' : 'is-lit';
  if (hover.messages.has(id)) return 'is-lit';
  return hover.causes.has(id) || selection.causes.has(id) ? 'is-cause' : '';
}
