import type { Snapshot } from '../../scenario/run';
import type { Preferences } from '../../session/preferences';
import { countIndexesBelow, createAppendOnlyIndex } from '../../session/selectors/appendOnlyIndex';
import type { EventLookup, Highlight } from '../../session/selectors/highlight';
import { isHeartbeat } from '../../session/selectors/messageLabels';
import type { TracedMessage } from '../../session/selectors/runTrace';
import type { Micros } from '../../sim/time';
import type { MessageFlight } from './arrowGeometry';
import { chooseDetailLevel, type DetailLevel } from './detailLevel';
import {
  countMessagesSentBefore,
  countMessagesSentBy,
  findHoldTime,
  getMessagesInWindow,
  getSentMessageFate,
  type TimeWindow,
} from './traceQueries';

/** Messages that are drawn at the same level of detail. */
export interface MessageLayer {
  readonly detail: DetailLevel;
  /** Drawn as one element each. */
  readonly flights: readonly MessageFlight[];
  /** Merged into shared paths. Empty if only counts are shown. */
  readonly batched: readonly TracedMessage[];
}

export interface MessageScene {
  readonly plain: MessageLayer;
  /**
   * Faded heartbeats, drawn below the other messages. They do not affect those messages' level of
   * detail.
   */
  readonly faint: MessageLayer;
}

interface SceneOptions {
  readonly messages: readonly TracedMessage[];
  readonly longest: Micros;
  readonly snapshot: Snapshot;
  readonly eventIndex: number;
  readonly eventAt: EventLookup;
  /** The time window for which elements are rendered. `visible` is the part on screen. */
  readonly rendered: TimeWindow;
  readonly visible: TimeWindow;
  readonly previous: { readonly plain: DetailLevel; readonly faint: DetailLevel };
  /** Messages that get their own element at any level of detail. */
  readonly pinnedIds: ReadonlySet<number>;
  readonly heartbeats: Preferences['heartbeats'];
  /** Playback is too fast for single messages to be seen. */
  readonly isFastForwarding?: boolean;
}

const MAX_IN_FLIGHT = 150;

const indexByVisibility = (heartbeats: Preferences['heartbeats']) =>
  createAppendOnlyIndex((message: TracedMessage) => getMessageVisibility(message, heartbeats));
const VISIBILITY_INDEXES = {
  full: indexByVisibility('full'),
  faded: indexByVisibility('faded'),
  hidden: indexByVisibility('hidden'),
};

export function buildMessageScene(options: SceneOptions): MessageScene {
  const {
    messages,
    longest,
    snapshot,
    eventIndex,
    rendered,
    visible,
    previous,
    pinnedIds,
    heartbeats,
    isFastForwarding,
  } = options;
  const { wires: envelopes, held } = snapshot.world;
  const count = countMessagesSentBy(messages, eventIndex);
  const sent = (id: number) => (id <= count ? (messages[id - 1] ?? []) : []);
  const inFlight = [...envelopes, ...held].flatMap(({ id }) => sent(id));
  const pinnedMessages = [...pinnedIds].flatMap(sent);

  function layer(visibility: MessageVisibility, previousDetail: DetailLevel): MessageLayer {
    const indexes = VISIBILITY_INDEXES[heartbeats](messages).get(visibility) ?? [];
    const before = (time: Micros) =>
      countIndexesBelow(indexes, countMessagesSentBefore(messages, count, time));
    const flying = inFlight.filter(
      (message) => getMessageVisibility(message, heartbeats) === visibility,
    );
    const ids = new Set(flying.map(({ id }) => id));
    // Messages that are only counted are not iterated over: there may be hundreds of thousands.
    const isDense =
      chooseDetailLevel(before(visible.to) - before(visible.from), previousDetail) === 'density';
    const own = isDense
      ? flying
      : getMessagesInWindow(messages, count, rendered, longest, [...ids], indexes);
    const fittingDetail = isDense
      ? 'density'
      : chooseDetailLevel(
          getMessagesInWindow(own, own.length, visible, longest, []).length,
          previousDetail,
        );
    // Faint messages need no elements unless they are highlighted.
    const detail =
      (visibility === 'faint' || isFastForwarding) && fittingDetail === 'elements'
        ? 'paths'
        : fittingDetail;
    const moving = new Set(
      own.flatMap(({ id }) => (ids.has(id) ? id : [])).slice(0, MAX_IN_FLIGHT),
    );
    const isElement = ({ id }: TracedMessage) =>
      detail === 'elements' || moving.has(id) || pinnedIds.has(id);
    const pinned = pinnedMessages.filter(
      (message) => getMessageVisibility(message, heartbeats) === visibility,
    );
    const elements = [...new Set([...own.filter(isElement), ...pinned])].sort(
      (a, b) => a.id - b.id,
    );
    const crowd = detail === 'paths' ? own.filter((message) => !isElement(message)) : [];
    return {
      detail,
      flights: flightsOf(elements, snapshot, eventIndex, options.eventAt),
      batched: crowd,
    };
  }

  return { plain: layer('plain', previous.plain), faint: layer('faint', previous.faint) };
}

type MessageVisibility = 'plain' | 'faint' | 'none';

/** Depends on the user's heartbeat preference. */
export function getMessageVisibility(
  { message }: TracedMessage,
  heartbeats: Preferences['heartbeats'],
): MessageVisibility {
  if (heartbeats === 'full' || !isHeartbeat(message)) return 'plain';
  return heartbeats === 'faded' ? 'faint' : 'none';
}

/** Adds each message's arrival time and hold time from the snapshot. */
function flightsOf(
  messages: readonly TracedMessage[],
  { world: { wires: envelopes, held } }: Snapshot,
  eventIndex: number,
  eventAt: EventLookup,
): MessageFlight[] {
  const arrivals = new Map([...envelopes, ...held].map(({ id, at }) => [id, at]));
  const heldIds = new Set(held.map(({ id }) => id));
  return messages.map((message): MessageFlight => {
    const fate = getSentMessageFate(message, eventIndex);
    return {
      message,
      fate,
      endedAt: fate === 'underWay' ? null : message.endedAt,
      arrivesAt: arrivals.get(message.id) ?? message.dueAt,
      heldAt: heldIds.has(message.id) ? findHoldTime(message, eventIndex, eventAt) : null,
    };
  });
}

/** The highlighted messages and their causes, up to a limit. */
export function getHighlightedMessageIds(...highlights: readonly Highlight[]): Set<number> {
  return new Set(
    highlights.flatMap(({ messages, causes }) => [...messages, ...causes]).slice(0, MAX_IN_FLIGHT),
  );
}
