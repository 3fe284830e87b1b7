import { getMessageFateAt, type TracedMessage } from '#engine/history/runTrace';
import { isRoutine } from '#engine/narration/facts/traceSelections';
import type { MessagePattern } from '#engine/scenario/format/index';
import { matchesMessage } from '#engine/scenario/stepEvents';
import { hidesCalls, type SlideOptions } from '#engine/session/lesson/slideOptions';
import { getMessageSlot } from '#engine/snapshot/messageTitles';
import { isClerk } from '#protocols/api/clerkCalls';
import { describeMessage } from '#protocols/registry/presenters';
import type { TimelineSource } from '../../diagrams/timeline/model/arrows/timelineSource.ts';
import type { Emphasis } from '../../diagrams/timeline/model/arrows/timelineStyle.ts';

export interface TimelineSlide extends TimelineSource {
  readonly options: SlideOptions;
  /** The first event of the slide's step. */
  readonly focusStep: number;
  /** The ids of the messages that it points at; null if it points at nothing at all. */
  readonly pointed: ReadonlySet<number> | null;
  /** The first event of a what-if or an exercise; infinite while the script is followed. */
  readonly departure: number;
  readonly viewerDrops: readonly TracedMessage[];
  /** The latest messages, oldest first. */
  readonly sent: readonly TracedMessage[];
  readonly showsRoutine: boolean;
}

export const isInStep = (message: TracedMessage, first: number, last: number): boolean =>
  [message.sentEventIndex, message.endEventIndex ?? -1].some((at) => at >= first && at <= last);

/**
 * How a slide's timeline draws a message. The first rule that applies decides.
 * @param matters a routine message led to one that is drawn or to a change of status, or a what-if needs it
 */
export function getEmphasis(
  message: TracedMessage,
  slide: TimelineSlide,
  matters: boolean,
): Emphasis {
  const { options, pointed, focusStep, eventIndex } = slide;
  if (slide.viewerDrops.some(({ id }) => id === message.id)) return 'evidence';
  if (pointed?.has(message.id)) return 'strong';

  const fate = getMessageFateAt(message, eventIndex);
  const isInFlight = fate === 'underWay';
  const lastEvent = (isInFlight ? null : message.endEventIndex) ?? message.sentEventIndex;
  const isNew = lastEvent >= focusStep;
  const isScripted = lastEvent < slide.departure;
  // In an exercise, what is in flight is what there is to act on.
  const isTask = isInFlight && slide.scenario.challenge !== undefined;

  const hiding = options.hiddenMessages.filter((pattern) => matchesMessage(message, pattern));
  const isHidden =
    hiding.length > 0 ||
    (!options.showsPast && !isNew && !isTask) ||
    (!options.showsDropped && !isInFlight && fate !== 'received');
  // A hidden link may carry messages in a what-if. Only an exercise goes on hiding those.
  const staysHidden = message.fate === 'dropped' || slide.scenario.challenge !== undefined;
  if (isScripted ? isHidden : staysHidden && hiding.some(isLink)) return 'absent';
  if (isReplyToHiddenCall(message, slide)) return 'absent';
  if (fate !== 'received' && isSentToCrashedServer(message, slide)) return 'absent';
  if (!options.showsPiggyback && describeMessage(message.message).category === 'heartbeat-reply')
    return matters ? 'pale' : 'absent';
  if (!slide.showsRoutine && isRoutine(message) && !matters) return 'absent';
  if (!isScripted) return isNew ? 'strong' : 'pale';

  const hasHiddenLabel = options.paleMessages.some((pattern) => matchesMessage(message, pattern));
  if (isInFlight && !isTask) {
    // A slide that points at something is not about what else is in flight, or was left in flight.
    const pointsAtFlight = slide.snapshot.world.wires.some(({ id }) => pointed?.has(id));
    const isAside = pointsAtFlight || hasHiddenLabel || (pointed !== null && !isNew);
    // What arrives on a later slide must not come from nowhere.
    const arrives = options.outline.delivered.has(message.id);
    if (!arrives && (isAside || slide.sent.some((one) => supersedes(one, message))))
      return 'absent';
    if (isAside) return 'pale';
  }
  if (options.isGrowing) return hasHiddenLabel ? 'pale' : 'strong';
  const isResultInLog =
    options.diagrams.includes('log') && !isInFlight && ![message.from, message.to].some(isClerk);
  return !isNew || hasHiddenLabel || (isResultInLog && pointed !== null) ? 'pale' : 'strong';
}

/** A client that the slide leaves out stays out of a what-if, until it sends something. */
const isReplyToHiddenCall = (
  { to }: TracedMessage,
  { options, sent, departure, scenario }: TimelineSlide,
): boolean =>
  isClerk(to) &&
  !scenario.challenge &&
  hidesCalls(options) &&
  !sent.some(({ from, endEventIndex }) => from === to && (endEventIndex ?? Infinity) >= departure);

const isLink = ({ kind, seq, ballot }: MessagePattern): boolean =>
  kind === undefined && seq === undefined && ballot === undefined;

/** The sender has gone on to the next phase without this receiver. */
const supersedes = (later: TracedMessage, earlier: TracedMessage): boolean =>
  later.sentEventIndex > earlier.sentEventIndex &&
  later.from === earlier.from &&
  later.to === earlier.to &&
  getMessageSlot(later.message) === getMessageSlot(earlier.message);

/** The receiver's lane already says that such a message is lost. */
function isSentToCrashedServer(
  { to, sentEventIndex }: TracedMessage,
  { trace }: TimelineSource,
): boolean {
  const last = trace.notables.findLast(
    ({ server, kind, eventIndex }) =>
      server === to && eventIndex < sentEventIndex && (kind === 'crash' || kind === 'restart'),
  );
  return last?.kind === 'crash';
}
