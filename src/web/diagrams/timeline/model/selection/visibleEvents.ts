import type { RunTrace, TracedMessage } from '#engine/history/runTrace';
import { countSent } from '#engine/history/traceQueries';
import type { EventLookup } from '#engine/narration/facts/highlight';
import {
  concernsSlot,
  getMessageEndedAt,
  isRoutine,
  matchesFilter,
  select,
  type TimelineFilter,
} from '#engine/narration/facts/traceSelections';
import { isClerk } from '#protocols/api/clerkCalls';
import { getMessageCategory } from '#protocols/registry/messages';
import { hasCategoryTrait } from '#protocols/shared/categoryTraits';

/**
 * Returns the event that sends the `count`th message after `step` that passes the filter, or before
 * `step` if `count` is negative. Returns null if there are not that many later messages.
 */
export function findStepAfterMessages(
  trace: RunTrace,
  filter: TimelineFilter,
  step: number,
  count: number,
): number | null {
  const { messages } = select(trace, filter);
  // Several messages can be sent in one event, so going back starts before all of them.
  const rank =
    count < 0 ? messages.countUpTo(step - 1) + count : messages.countUpTo(step) + count - 1;
  return messages.at(Math.max(0, rank))?.sentEventIndex ?? null;
}

/**
 * Counts the messages that pass the filter and were sent from `firstStep` to `lastStep`, inclusive.
 */
export function countMessages(
  trace: RunTrace,
  filter: TimelineFilter,
  firstStep: number,
  lastStep: number,
): number {
  const { messages } = select(trace, filter);
  return messages.countUpTo(lastStep) - messages.countUpTo(firstStep - 1);
}

/**
 * How prominently a message is drawn in the timeline.
 * - `pointed`: highlighted in bold, with a label that has priority.
 * - `evidence`: its label has priority over all others.
 * - `strong`: drawn normally.
 * - `pale`: faint, without a label.
 * - `absent`: not drawn.
 */
export type Emphasis = 'pointed' | 'evidence' | 'strong' | 'pale' | 'absent';

export interface EventWindow {
  readonly lastStep: number;
  /**
   * The number of messages to show, counted back from `lastStep`. Fewer are shown if they would
   * reach back before `firstStep`.
   */
  readonly messageCount: number;
  readonly firstStep?: number;
}

/**
 * The maximum number of messages to draw. If more are in view, an evenly spaced sample is drawn.
 */
const MAX_DRAWN = 300;
/**
 * The maximum number of events to search for the arrivals of messages that were sent before the
 * visible range.
 */
const MAX_SCANNED_EVENTS = 400;

/**
 * Selects the messages and notable events to draw in a range of events. A routine message, such as
 * a heartbeat, is included if it caused one of the others.
 */
export function getVisibleEvents(
  trace: RunTrace,
  eventAt: EventLookup,
  filter: TimelineFilter,
  window: EventWindow,
) {
  const selected = select(trace, filter);
  const { lastStep, messageCount } = window;
  const [messageEnd, markEnd] = [selected.messages, selected.notables].map((items) =>
    items.countUpTo(lastStep),
  ) as [number, number];
  const firstStep = Math.max(
    window.firstStep ?? 0,
    selected.messages.at(messageEnd - messageCount)?.sentEventIndex ?? 0,
    selected.notables.at(markEnd - 2 * messageCount)?.eventIndex ?? 0,
  );
  const messageStart = selected.messages.countUpTo(firstStep - 1);
  const messages = new Set(selected.messages.sample(messageStart, messageEnd, MAX_DRAWN));
  const notables = selected.notables.sample(
    selected.notables.countUpTo(firstStep - 1),
    markEnd,
    Infinity,
  );
  const isSampled = messages.size < messageEnd - messageStart;

  const getEndedAt = (step: number) => getMessageEndedAt(trace, eventAt, step);
  if (!isSampled) {
    const effects = [
      ...[...messages].map(({ sentEventIndex }) => sentEventIndex),
      ...notables.slice(-MAX_DRAWN).map(({ eventIndex }) => eventIndex),
    ];
    for (const cause of effects.map(getEndedAt))
      if (cause && (isRoutine(cause) || concernsSlot(cause, filter.slot))) messages.add(cause);
    for (let step = Math.max(firstStep, lastStep - MAX_SCANNED_EVENTS); step <= lastStep; step++) {
      const ended = getEndedAt(step);
      if (ended && ended.sentEventIndex < firstStep && matchesFilter(ended, filter))
        messages.add(ended);
    }
  }
  const sentInWindow =
    countSent(trace.messages, lastStep) - countSent(trace.messages, firstStep - 1);
  const drawn = [...messages].filter(({ sentEventIndex }) => sentEventIndex >= firstStep).length;
  return { firstStep, messages, notables, isSampled, hasHidden: drawn < sentInWindow };
}

/**
 * Returns the messages that the filter hides but that are needed to avoid a false impression. These
 * are the replies to drawn messages, which would otherwise seem unanswered, and the clients'
 * retries.
 */
export function findHiddenReplies(
  { messages }: RunTrace,
  drawn: ReadonlySet<TracedMessage>,
  firstStep: number,
  lastStep: number,
  filter: TimelineFilter,
): readonly TracedMessage[] {
  const end = countSent(messages, lastStep);
  const arrivals = new Map([...drawn].map((one) => [one.endEventIndex, one.from]));
  return messages
    .slice(Math.max(countSent(messages, firstStep - 1), end - MAX_SCANNED_EVENTS), end)
    .filter((one) => {
      if (isClerk(one.from)) return filter.slot === null;
      const isReply = arrivals.get(one.sentEventIndex) === one.to;
      return isReply && hasCategoryTrait(getMessageCategory(one.message), 'phaseReply');
    });
}
