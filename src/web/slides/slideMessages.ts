import { groups, sort } from 'd3-array';
import type { RunTrace, TracedMessage } from '#engine/history/runTrace';
import type { Snapshot } from '#engine/scenario/run';
import { matchesMessage } from '#engine/scenario/stepEvents';
import type { SlideOptions } from '#engine/session/lesson/slideOptions';
import { isHeartbeat } from '#engine/snapshot/messageTitles';
import { getMessageCategory } from '#protocols/registry/messages';
import type { Address } from '#simulator/address';
import { findEnvelope, findServer } from '#simulator/world';
import {
  type DrawnMessage,
  getPendingMessages,
  toEndedMessage,
} from '../diagrams/cluster/model/messageModels.ts';

/**
 * The most in-flight messages that a slide's cluster diagram shows. If there are more, it shows
 * only those that the slide highlights.
 */
const MAX_MESSAGES = 3;
/**
 * Messages that were already delivered or dropped are added to a slide's cluster diagram only while
 * it has fewer arrows than this.
 */
const MAX_ARROWS = 4;

/** The events that one slide covers: those after `from`, up to and including `to`. */
export interface SlideStep {
  readonly trace: Pick<RunTrace, 'messages' | 'waits'>;
  readonly from: number;
  readonly to: number;
}

/** The messages that one slide draws in its cluster diagram. */
export interface SlideMessages {
  readonly snapshot: Snapshot;
  readonly options: SlideOptions;
  /** The messages to draw, with the most important first. */
  readonly shown: readonly DrawnMessage[];
  /** How many messages in flight were left out to keep the slide readable. */
  readonly omittedCount: number;
}

/**
 * Chooses the messages that a slide's cluster diagram draws: those in flight, followed by the
 * latest ones that were delivered or dropped since the previous slide. Highlighted messages are
 * always drawn, even if the slide's options would hide them.
 * @param isExpanded whether to draw all messages in flight, however many there are
 */
export function selectSlideMessages(
  snapshot: Snapshot,
  options: SlideOptions,
  highlighted: ReadonlySet<number> | null,
  step: SlideStep,
  isExpanded = !highlighted,
): SlideMessages {
  const pending = getPendingMessages(snapshot);
  const isPointed = ({ id }: Pick<DrawnMessage, 'id'>) => highlighted?.has(id) ?? false;
  const ended = step.trace.messages.filter(
    (one) => hasEnded(one, step.to) && (isPointed(one) || !hasEnded(one, step.from)),
  );
  const topic = [...pending.filter(isPointed), ...ended.filter(isPointed).map(toEndedMessage)];
  const others = pending.filter((one) => !isPointed(one) && isNotable(snapshot, options, one));
  const fits = isExpanded || topic.length + others.length <= MAX_MESSAGES;
  const strong = fits ? [...topic, ...others] : topic;
  const faint = selectFaintMessages(ended, strong, options);
  return {
    snapshot,
    options,
    shown: [...strong, ...faint],
    omittedCount: fits ? 0 : others.length,
  };
}

/**
 * Chooses which delivered or dropped messages to draw faintly. It picks at most one for each
 * direction of a link, and leaves out a request if its reply is picked.
 */
function selectFaintMessages(
  ended: readonly TracedMessage[],
  strong: readonly DrawnMessage[],
  options: SlideOptions,
): readonly DrawnMessage[] {
  const getLink = ({ from, to }: DrawnMessage | TracedMessage) => `${from} ${to}`;
  const candidates = ended
    .filter(
      (one) =>
        one.from !== one.to &&
        (options.showsDropped || one.fate === 'received') &&
        (options.showsHeartbeats || !isHeartbeatOrAck(one)),
    )
    .sort((a, b) => (b.endEventIndex ?? 0) - (a.endEventIndex ?? 0));
  const latest = groups(candidates, getLink)
    .flatMap(([link, all]) => (strong.some((one) => getLink(one) === link) ? [] : all.slice(0, 1)))
    .filter((one) => !isHidden(options, one));
  const unanswered = latest.filter((one) => !latest.some((other) => isReply(other, one)));
  const faint: TracedMessage[] = [];
  for (const [, broadcast] of groups(unanswered, ({ sentEventIndex }) => sentEventIndex))
    if (strong.length + faint.length < MAX_ARROWS) faint.push(...broadcast);
  return faint.map((one) => ({ ...toEndedMessage(one), isFaint: true }));
}

const isHeartbeatOrAck = ({ message }: TracedMessage): boolean =>
  isHeartbeat(message) || getMessageCategory(message) === 'ack';

const isReply = (reply: TracedMessage, { from, endEventIndex }: TracedMessage): boolean =>
  reply.sentEventIndex === endEventIndex && reply.to === from;

const hasEnded = ({ endEventIndex }: TracedMessage, eventIndex: number): boolean =>
  endEventIndex !== null && endEventIndex <= eventIndex;

const isHidden = (options: SlideOptions, one: DrawnMessage | TracedMessage): boolean =>
  (!options.showsHeartbeats && isHeartbeat(one.message)) ||
  options.hiddenMessages.some((pattern) => matchesMessage(one, pattern));

const isNotable = ({ world }: Snapshot, options: SlideOptions, one: DrawnMessage): boolean =>
  !isHidden(options, one) && findServer(world, one.to)?.status !== 'crashed';

/**
 * Returns the messages to draw during the transition between two slides. The next slide's messages
 * appear once they are sent, and the previous slide's stay until they arrive. Messages that are
 * both sent and received in between are drawn too, unless the next slide has more messages in
 * flight than it draws.
 */
export function selectMovingMessages(
  frame: Snapshot,
  origin: SlideMessages,
  destination: SlideMessages,
  isReceived: (id: number) => boolean,
): readonly DrawnMessage[] {
  const { snapshot, options, shown, omittedCount } = destination;
  const draws = (end: SlideMessages, id: number) => end.shown.some((one) => one.id === id);
  const drawn = getPendingMessages(frame).filter((message) => {
    const { id } = message;
    if (findEnvelope(snapshot.world, id) || draws(destination, id)) return draws(destination, id);
    if (findEnvelope(origin.snapshot.world, id)) return draws(origin, id);
    return omittedCount === 0 && isReceived(id) && isNotable(snapshot, options, message);
  });
  const ended = shown.filter(({ id }) => id <= frame.world.sent && !findEnvelope(frame.world, id));
  // The order decides which message of a broadcast gets the label, so keep it stable.
  const order = [...origin.shown, ...shown, ...drawn].map(({ id }) => id);
  return [...drawn.toSorted((a, b) => order.indexOf(a.id) - order.indexOf(b.id)), ...ended];
}

/** Returns the servers and clients whose timers expired during the events that a slide covers. */
export function getTimedOutNodes(
  { trace, from, to }: SlideStep,
  { timers }: SlideOptions,
): ReadonlySet<Address> {
  const expired = trace.waits.filter(
    ({ ending, endEventIndex: at }) => ending === 'expired' && at !== null && at > from && at <= to,
  );
  // A run's first slide marks only the last timeout, because earlier ones just set the scene.
  const marked = from < 0 ? sort(expired, (one) => one.endEventIndex).slice(-1) : expired;
  return new Set(timers === 'none' ? [] : marked.map(({ node }) => node));
}
