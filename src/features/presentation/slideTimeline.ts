import { getLessonTopics } from '../../session/lessonTopics';
import { getMessageFateAt, type TracedMessage } from '../../session/selectors/runTrace';
import type { TimelineModel } from '../../ui/diagrams/timeline/model';
import { buildTimelineModel, type TimelineSource } from '../timeline/buildTimelineModel';
import { findStepAfterMessages } from '../timeline/visibleEvents';

/** More than fit on a slide with their labels. */
const MAX_MESSAGES = 36;
/** If fewer were sent since the previous slide, earlier ones are added as context. */
const MIN_MESSAGES = 10;
const ROUTINE_TOPIC = /\b(heartbeat|ping|retr(y|ies|ied)\b|retransmi|resend|acknowledg)/i;

/**
 * The events since the previous slide, after some context if there is room. Heartbeats and retries
 * appear if the slide points at them or its caption mentions them.
 * @param highlighted the messages that the slide points at; null if it points at nothing at all
 */
export function buildSlideTimeline(
  source: TimelineSource,
  previousSlideEvent: number,
  caption: string,
  highlighted: ReadonlySet<number> | null,
): TimelineModel {
  const { trace, eventIndex } = source;
  const filter = { slot: null, showsRoutine: ROUTINE_TOPIC.test(caption), showsPolls: false };
  const topicStep = previousSlideEvent + 1;
  const contextStep = findStepAfterMessages(trace, filter, eventIndex + 1, -MIN_MESSAGES) ?? 0;
  /** Where a slide points at something, other messages in flight are its future, not its topic. */
  function isOmitted(message: TracedMessage): boolean {
    if (highlighted === null || highlighted.has(message.id)) return false;
    return (
      getMessageFateAt(message, eventIndex) === 'underWay' &&
      (highlighted.size > 0 || message.sentEventIndex !== eventIndex)
    );
  }
  const model = buildTimelineModel(source, {
    filter,
    firstStep: Math.min(topicStep, contextStep),
    lastStep: eventIndex,
    messageCount: MAX_MESSAGES,
    pinned: highlighted ?? [],
    topics: getLessonTopics(source.scenario),
    isOmitted,
  });
  const usedLanes = new Set(model.arrows.flatMap(({ from, to }) => [from, to]));
  const lanes = model.lanes.filter(({ id, isClient }) => !isClient || usedLanes.has(id));
  return { ...model, lanes, topicStep };
}
