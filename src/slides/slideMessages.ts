import { type DrawnMessage, getPendingMessages } from '../panels/cluster/messageModels';
import type { Snapshot } from '../scenario/run';
import { isHeartbeat } from '../session/narration/messageLabels';
import { findEnvelope, findServer } from '../sim/world';

/** With more messages than this, a slide shows only those that it is about. */
const MAX_MESSAGES = 3;

export interface SlideMessages {
  /** The most important first. */
  readonly shown: readonly DrawnMessage[];
  /** How many messages in flight were left out to keep the slide readable. */
  readonly omittedCount: number;
}

/**
 * Chooses the messages that a slide draws. Heartbeats and messages to crashed servers are drawn
 * only if they are highlighted.
 * @param highlighted null to draw all other messages, however many there are
 */
export function selectSlideMessages(
  snapshot: Snapshot,
  dropped: readonly DrawnMessage[],
  highlighted: ReadonlySet<number> | null,
): SlideMessages {
  const pending = getPendingMessages(snapshot);
  const isRelevant = (one: DrawnMessage) => !highlighted?.has(one.id) && isNotable(snapshot, one);
  const topic = pending.filter(({ id }) => highlighted?.has(id));
  const others = pending.filter(isRelevant);
  const lost = dropped.filter((one) => isRelevant(one) && !findEnvelope(snapshot.world, one.id));
  const fits = (count: number) => !highlighted || topic.length + count <= MAX_MESSAGES;
  if (fits(others.length + lost.length))
    return {
      shown: [...topic, ...[...others, ...lost].sort((a, b) => a.id - b.id)],
      omittedCount: 0,
    };
  return { shown: fits(lost.length) ? [...topic, ...lost] : topic, omittedCount: others.length };
}

const isNotable = ({ world }: Snapshot, { to, message }: DrawnMessage): boolean =>
  !isHeartbeat(message) && findServer(world, to)?.status !== 'crashed';

/** One end of a transition. */
export interface SlideEnd extends SlideMessages {
  readonly snapshot: Snapshot;
}

/**
 * The messages to draw on the way between two slides: the destination's own, those of the slide
 * before until they arrive, and those that are sent and received in between, unless the destination
 * omits some.
 */
export function selectMovingMessages(
  frame: Snapshot,
  origin: SlideEnd,
  destination: SlideEnd,
  isReceived: (id: number) => boolean,
): readonly DrawnMessage[] {
  const draws = ({ shown }: SlideEnd, id: number) => shown.some((one) => one.id === id);
  const drawn = getPendingMessages(frame).filter((message) => {
    const { id } = message;
    if (findEnvelope(destination.snapshot.world, id) || draws(destination, id))
      return draws(destination, id);
    if (findEnvelope(origin.snapshot.world, id)) return draws(origin, id);
    return (
      destination.omittedCount === 0 && isReceived(id) && isNotable(destination.snapshot, message)
    );
  });
  // The order decides which message of a broadcast has the label, so a message keeps its own.
  const order = [...origin.shown, ...destination.shown, ...drawn].map(({ id }) => id);
  return drawn.toSorted((a, b) => order.indexOf(a.id) - order.indexOf(b.id));
}
