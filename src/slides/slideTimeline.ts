import { isMessageAboutSlot } from '../cluster/messages';
import { describeMessage, getPresenter } from '../cluster/presenters';
import { buildTimelineModel, type TimelineSource } from '../panels/timeline/buildTimelineModel';
import { findStepAfterMessages } from '../panels/timeline/visibleEvents';
import { isClerk } from '../protocol-api/clerkCalls';
import { getMessageFateAt, type TracedMessage } from '../session/indexes/runTrace';
import { getLessonTopics } from '../session/lessonTopics';
import type { SlideHighlight } from '../session/queries/slideHighlight';
import { getSlides } from '../session/slides';
import { getLastNewStep, type TimelineModel } from '../ui/diagrams/timeline/model';

/** More than fit on a slide with their labels. */
const MAX_MESSAGES = 36;
/** If fewer were sent since the previous slide, earlier ones are added as context. */
const MIN_MESSAGES = 10;
/** The messages from before the previous slide that are kept if there is room. */
const MIN_CONTEXT = 4;
const ROUTINE_TOPIC = /\b(heartbeat|ping|retr(y|ies|ied)\b|retransmi|resend|acknowledg)/i;
const TIMER_TOPIC = /\b(timer|time(s|d)? ?out)/i;
const BACKOFF_TOPIC = /\bback(s|ed)? ?off/i;
const LOSS_TOPIC = /\b(drop|(?<!not )los[est]|miss(es|ed)|never|reach)/i;

interface SlideTimelineOptions {
  readonly isBesideLog?: boolean;
  /** Beside a log, messages that ended by this event are quiet, unless the slide points at them. */
  readonly quietUntil?: number;
  /** The viewer has left the script, so a drop may be theirs. */
  readonly isWhatIf?: boolean;
}

/**
 * The events since the previous slide, after some context if there is room. Heartbeats and retries
 * appear if the slide points at them or its caption mentions them. If it mentions timers, those of
 * the servers that it points at are drawn. Drops are drawn if the lesson mentions any.
 * @param highlight null if the slide points at nothing
 */
export function buildSlideTimeline(
  source: TimelineSource,
  previousSlideEvent: number,
  caption: string,
  highlight: SlideHighlight | null,
  { isBesideLog = false, quietUntil = -1, isWhatIf = false }: SlideTimelineOptions = {},
): TimelineModel {
  const { trace, eventIndex } = source;
  const highlighted = highlight?.messages ?? null;
  const topicStep = previousSlideEvent + 1;
  const slot = findOnlyInstance(source, topicStep, highlight?.seq ?? null);
  const filter = { slot, showsRoutine: ROUTINE_TOPIC.test(caption), showsPolls: false };
  const contextStep = Math.min(
    findStepAfterMessages(trace, filter, eventIndex + 1, -MIN_MESSAGES) ?? 0,
    findStepAfterMessages(trace, filter, topicStep, -MIN_CONTEXT) ?? 0,
  );
  const topics = getLessonTopics(source.scenario);
  const showsOnlyClients = isOnlyAboutClients(source, topicStep);
  const showsDrops =
    isWhatIf || getSlides(source.scenario).some(({ text }) => LOSS_TOPIC.test(text));
  /** Beside a log, or if the same broadcast reaches someone else, a drop is not the point. */
  const isIncidentalDrop = (message: TracedMessage) =>
    getMessageFateAt(message, eventIndex) === 'dropped' &&
    (isBesideLog ||
      trace.messages.some(
        (other) => other.sentEventIndex === message.sentEventIndex && other.fate !== 'dropped',
      ));
  /** Where a slide points at something, other messages in flight are its future, not its topic. */
  function isOmitted(message: TracedMessage): boolean {
    if (highlighted === null || highlighted.has(message.id)) return false;
    if (!topics.garbageCollection && isHeartbeatReply(message)) return true;
    if (isSentToCrashedServer(message, source)) return true;
    if (!showsDrops && isIncidentalDrop(message)) return true;
    if (showsOnlyClients && !isClientMessage(message)) return true;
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
    topics,
    isOmitted,
    isBesideLog,
    ...(!/heartbeat/i.test(caption) && { omittedMark: 'missedHeartbeat' }),
    namesSlots: topics.slots.length > 1 && /\binstance/i.test(caption),
    showsWait: ({ node }, kind, matters) =>
      (TIMER_TOPIC.test(caption) || (kind === 'backoff' && BACKOFF_TOPIC.test(caption))) &&
      (highlight?.servers.size ? highlight.servers.has(node) : matters),
  });
  const arrows = model.arrows.map((arrow) => {
    if (!isBesideLog) return arrow;
    const { id, category } = arrow;
    const isPointedAt = highlighted?.has(id);
    const isQuiet = getLastNewStep(arrow) <= quietUntil && !isPointedAt;
    // Otherwise the log says which slot a value is in.
    const namesSlot = category === 'promise' || (category === 'accept' && isPointedAt);
    const label = arrow.label.filter(({ slot }) => !slot || namesSlot);
    // What an accept piggybacks is drawn only if the caption quotes it.
    const message = trace.messages[id - 1]?.message ?? {};
    const text = 'decidedUpTo' in message && `decided ≤ ${message.decidedUpTo}`;
    if (text && category === 'accept' && caption.includes(text))
      label.push({ text, isOwnRow: true });
    return { ...arrow, isQuiet, label };
  });
  // Earlier violations lead up to the last one, and their labels would crowd it. Harm outweighs a
  // rule that is broken after it.
  const violations = model.markers.filter(({ kind }) => kind === 'violation' || kind === 'rule');
  const shown = violations.findLast(({ kind }) => kind === 'violation') ?? violations.at(-1);
  // A bug is often turned on before the lesson has introduced the idea.
  const markers = model.markers.filter(
    (one) => one.kind !== 'bug' && (one === shown || !violations.includes(one)),
  );
  const lanes = model.lanes.filter(
    ({ id, isClient }) =>
      !isClient || model.arrows.some(({ from, to }) => from === id || to === id),
  );
  return { ...model, arrows, lanes, markers, topicStep };
}

/** The receiver's lane already says that such a message is lost. */
function isSentToCrashedServer(
  message: TracedMessage,
  { trace, eventIndex }: TimelineSource,
): boolean {
  const last = trace.marks.findLast(
    ({ server, kind, eventIndex: step }) =>
      server === message.to &&
      step < message.sentEventIndex &&
      (kind === 'crash' || kind === 'restart'),
  );
  return last?.kind === 'crash' && getMessageFateAt(message, eventIndex) !== 'received';
}

const isHeartbeatReply = ({ message }: TracedMessage): boolean =>
  describeMessage(message).category === 'heartbeat-reply';

const isClientMessage = ({ from, to }: TracedMessage): boolean => isClerk(from) || isClerk(to);

/**
 * Whether only requests and replies have moved since the previous slide. Earlier rounds of basic
 * Paxos would then bury them.
 */
function isOnlyAboutClients(
  { trace, eventIndex, snapshot }: TimelineSource,
  topicStep: number,
): boolean {
  if (getPresenter(snapshot.protocol).leader) return false;
  const isRecent = (step: number | null) =>
    step !== null && step >= topicStep && step <= eventIndex;
  const moved = trace.messages.filter(
    ({ sentEventIndex, endEventIndex }) => isRecent(sentEventIndex) || isRecent(endEventIndex),
  );
  return moved.length > 0 && moved.every(isClientMessage);
}

/**
 * The instance that the slide points at, if every message since the previous slide concerns it.
 * Without a leader instances are independent, so the others would be no use as context.
 */
function findOnlyInstance(
  { trace, eventIndex, snapshot }: TimelineSource,
  topicStep: number,
  seq: number | null,
): number | null {
  if (seq === null || getPresenter(snapshot.protocol).leader) return null;
  const isOffTopic = ({ sentEventIndex, message }: TracedMessage) =>
    sentEventIndex >= topicStep &&
    sentEventIndex <= eventIndex &&
    !isMessageAboutSlot(message, seq);
  return trace.messages.some(isOffTopic) ? null : seq;
}
