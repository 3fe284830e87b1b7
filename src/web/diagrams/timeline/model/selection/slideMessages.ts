import { getMessageFateAt, type TracedMessage } from '#engine/history/runTrace';
import { isRoutine } from '#engine/narration/facts/traceSelections';
import type { MessagePattern } from '#engine/scenario/format/index';
import { matchesMessage } from '#engine/scenario/stepEvents';
import { hidesCalls, type SlideOptions } from '#engine/session/lesson/slideOptions';
import { getMessageSlot } from '#engine/snapshot/messageTitles';
import { isClerk } from '#protocols/api/clerkCalls';
import { describeMessage } from '#protocols/registry/presenters';
import type { TimelineSource } from './timelineSource.ts';
import type { Emphasis } from './visibleEvents.ts';

export interface TimelineSlide extends TimelineSource {
  readonly options: SlideOptions;
  /** The first of the events that are new on this slide. */
  readonly focusStep: number;
  /** The ids of the messages that the slide highlights, or null if it highlights nothing at all. */
  readonly pointed: ReadonlySet<number> | null;
  /**
   * The first event at which the user left the lesson's script, by changing the run or starting an
   * exercise. It is Infinity while the run follows the script.
   */
  readonly departure: number;
  readonly viewerDrops: readonly TracedMessage[];
  /** The most recently sent messages, oldest first. */
  readonly sent: readonly TracedMessage[];
  readonly showsRoutine: boolean;
}

export const isInStep = (message: TracedMessage, first: number, last: number): boolean =>
  [message.sentEventIndex, message.endEventIndex ?? -1].some((at) => at >= first && at <= last);

/**
 * Returns how prominently a slide's timeline draws a message, or whether it leaves the message out.
 * The function checks its rules in order, and the first that applies decides.
 * @param matters whether a routine message, such as a heartbeat, is significant here. It is
 *   significant if it caused a drawn message or a change of status, or if it is needed to explain a
 *   change that the user made.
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
  // In an exercise, the messages in flight are the ones that the student acts on.
  const isTask = isInFlight && slide.scenario.challenge !== undefined;

  const hiding = options.hiddenMessages.filter((pattern) => matchesMessage(message, pattern));
  const isHidden =
    hiding.length > 0 ||
    (!options.showsPast && !isNew && !isTask) ||
    (!options.showsDropped && !isInFlight && fate !== 'received');
  // After the user leaves the script, a hidden link may deliver messages. Only an exercise keeps
  // those hidden.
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
    // If the slide highlights something, other messages in flight are beside its point.
    const pointsAtFlight = slide.snapshot.world.wires.some(({ id }) => pointed?.has(id));
    const isAside = pointsAtFlight || hasHiddenLabel || (pointed !== null && !isNew);
    // A message that arrives on a later slide is drawn anyway, so that it does not appear from
    // nowhere.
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

/**
 * Whether a message is a reply to a client whose calls the slide hides. Such a client stays hidden
 * after the user changes the run, until it sends something itself.
 */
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

/**
 * Whether `later` makes `earlier` obsolete, because the sender has sent the same receiver a newer
 * message about the same slot. That means it has moved on to the next phase.
 */
const supersedes = (later: TracedMessage, earlier: TracedMessage): boolean =>
  later.sentEventIndex > earlier.sentEventIndex &&
  later.from === earlier.from &&
  later.to === earlier.to &&
  getMessageSlot(later.message) === getMessageSlot(earlier.message);

/**
 * Whether the message was sent to a server that had already crashed. The timeline shows that server
 * as down, so it is already clear that the message is lost.
 */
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
