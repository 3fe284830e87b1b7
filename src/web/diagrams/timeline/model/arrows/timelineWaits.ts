import { bisector, least } from 'd3-array';
import { getMessageFateAt, type TracedMessage } from '#engine/history/runTrace';
import { countSent, sliceBetween } from '#engine/history/traceQueries';
import { hasMessageInFlight, isRunning } from '#engine/history/visibleChanges';
import type { TracedWait, WaitEnding } from '#engine/history/waitTrace';
import { isRoutine } from '#engine/narration/facts/traceSelections';
import { backsOff } from '#engine/snapshot/timeouts';
import type { WaitKind } from '#protocols/api/protocol';
import { isMessageAboutSlot } from '#protocols/registry/messages';
import { describeMessage, getPresenter } from '#protocols/registry/presenters';
import { type Micros, microsToMs } from '#simulator/time';
import type { Moment, TimelineArrow, TimelineWait } from '../../types/marks.ts';
import type { TimelineSource } from '../selection/timelineSource.ts';
import type { LabelContext } from './labelParts.ts';

export type WaitFilter = (wait: TracedWait, kind: WaitKind, matters: boolean) => boolean;

interface WaitWindow {
  readonly firstStep: number;
  readonly lastStep: number;
  readonly slot: number | null;
  readonly arrows: readonly TimelineArrow[];
  /** Whether the timers' labels omit how long each timer ran. */
  readonly isBrief?: boolean;
  /** Decides which timers are drawn. It is told whether each timer would be drawn by default. */
  readonly showsWait?: WaitFilter | undefined;
}

/** The maximum number of timers or messages that a search examines. */
const MAX_SCANNED = 400;
/**
 * The number of steps by which a running timer's bar extends beyond the current event, so that it
 * ends after the arrows of the messages in flight. It is fractional, because a whole step would be
 * mistaken for a later event when the layout is planned ahead.
 */
const RUNNING_STEP_OFFSET = 2.6;

/**
 * Returns the timers to draw as bars. By default these are a timer that expired and caused a drawn
 * message, the missed heartbeat check before such a timer, and a timer that is running after a
 * failure.
 */
export function getWaits(
  source: TimelineSource & LabelContext,
  { firstStep, lastStep, slot, arrows, showsWait, isBrief }: WaitWindow,
): TimelineWait[] {
  const { trace, eventIndex, snapshot, getMoment } = source;
  const count = bisector((wait: TracedWait) => wait.setEventIndex).right(trace.waits, lastStep);
  const recent = trace.waits
    .slice(Math.max(0, count - MAX_SCANNED), count)
    .map((wait) =>
      (wait.endEventIndex ?? 0) > lastStep ? { ...wait, endEventIndex: null, ending: null } : wait,
    );
  const findSameTimer = ({ node, timer }: TracedWait, matches: (other: TracedWait) => boolean) =>
    recent.findLast((other) => other.node === node && other.timer === timer && matches(other));
  const sendingSteps = new Set(arrows.map(({ sent }) => sent.step));

  const getKind = (wait: TracedWait): WaitKind => getWaitKind(source, wait, lastStep);

  const hasEffect = (wait: TracedWait | undefined) =>
    wait?.ending === 'expired' && sendingSteps.has(wait.endEventIndex ?? -1);
  const getPrevious = (wait: TracedWait) =>
    findSameTimer(wait, ({ endEventIndex }) => endEventIndex === wait.setEventIndex);
  function matters(wait: TracedWait): boolean {
    if (wait.ending === 'missed') {
      const next = findSameTimer(wait, ({ setEventIndex }) => setEventIndex === wait.endEventIndex);
      return next?.ending === null || hasEffect(next);
    }
    if (wait.ending) return hasEffect(wait);
    const previous = getPrevious(wait);
    return getKind(wait) === 'backoff' || previous?.ending === 'missed' || hasEffect(previous);
  }

  const drawn = recent.filter(
    (wait) =>
      (wait.ending ? (wait.endEventIndex ?? 0) > firstStep : lastStep === eventIndex) &&
      // A round that ends in time is worth drawing only beside the one that did not.
      (wait.ending !== 'restarted' || (wait.kind === 'round' && hasEffect(getPrevious(wait)))) &&
      wait.ending !== 'stopped' &&
      (slot === null || (getWaitSlot(source, wait) ?? slot) === slot) &&
      (showsWait?.(wait, getKind(wait), matters(wait)) ?? matters(wait)),
  );
  const deadlines = drawn.flatMap(({ ending, dueAt }) => (ending ? [] : dueAt));
  /**
   * Returns the position at which a running timer's bar ends, which is before the first message in
   * flight that will arrive too late for the timer.
   */
  function getDeadline(dueAt: Micros): Moment {
    const time = microsToMs(Math.max(dueAt, snapshot.world.now));
    const inFlight = arrows.filter(({ status }) => status === 'pending').map(({ end }) => end);
    const late = inFlight.findIndex((end) => end.time > time);
    const [before = eventIndex + 1, after] = [inFlight[late - 1]?.step, inFlight[late]?.step];
    const rank = deadlines.filter((other) => other < dueAt).length;
    const step =
      after === undefined ? eventIndex + RUNNING_STEP_OFFSET + rank : (before + after) / 2;
    return { step, time };
  }

  return drawn.flatMap((wait): TimelineWait | [] => {
    const { node, setEventIndex, endEventIndex, setAt, dueAt, ending } = wait;
    const kind = getKind(wait);
    const rejection = findRejection(source, wait, lastStep);
    const status = !ending
      ? 'running'
      : ending === 'heard' || ending === 'restarted'
        ? 'cancelled'
        : 'expired';
    const ms = Math.round(microsToMs(Math.max(0, dueAt - (rejection?.endedAt ?? setAt))));
    if (ms === 0) return [];
    const isBackoff = isBackingOff(source, wait, kind);
    return {
      lane: node,
      from: getMoment(rejection?.endEventIndex ?? setEventIndex),
      to: endEventIndex === null ? getDeadline(dueAt) : getMoment(endEventIndex),
      status,
      label:
        isBrief && ending === 'expired' && !isBackoff
          ? 'timed out'
          : describeWait(kind, ending, ms, isBackoff),
      ...(!isBrief && kind !== 'check' && status !== 'cancelled' && { ms }),
      ...(isBackoff && ending === 'expired' && { endLabel: 'backed off' }),
    };
  });
}

function getWaitSlot(
  { snapshot }: TimelineSource,
  { node, timer, dueAt }: TracedWait,
): number | null {
  const { events } = getPresenter(snapshot.protocol);
  return events.getEventSlot?.({ type: 'fire', node, timer, at: dueAt }) ?? null;
}

/**
 * Returns the rejection that turned a round's timeout into a backoff, if there is one. In basic
 * Paxos, a proposer backs off by waiting for the timeout of its rejected round.
 */
function findRejection(
  source: TimelineSource,
  wait: TracedWait,
  lastStep: number,
): TracedMessage | undefined {
  if (wait.kind !== 'round' || (wait.ending && wait.ending !== 'expired')) return undefined;
  const { messages } = source.trace;
  const first = countSent(messages, wait.setEventIndex - 1);
  const isRejection = (one: TracedMessage) =>
    one.to === wait.node &&
    getMessageFateAt(one, wait.endEventIndex ?? lastStep) === 'received' &&
    describeMessage(one.message).category === 'reject' &&
    isMessageAboutSlot(one.message, getWaitSlot(source, wait) ?? 0);
  return messages.slice(first, first + MAX_SCANNED).find(isRejection);
}

const getWaitKind = (source: TimelineSource, wait: TracedWait, lastStep: number): WaitKind =>
  findRejection(source, wait, lastStep) ? 'backoff' : wait.kind;

/**
 * Whether a wait after a rejection counts as a backoff. It does not if the settings keep the
 * timeout from growing.
 */
const isBackingOff = (
  { records, snapshot }: TimelineSource,
  wait: TracedWait,
  kind: WaitKind,
): boolean => kind === 'backoff' && backsOff(records.snapshotAt(wait.setEventIndex) ?? snapshot);

/**
 * Returns "backed off" or "timed out" for the timer that fired at this event. Collapsed rounds show
 * this text, which matches the label that the timer's bar has when the round is expanded.
 */
export function describeExpiry(source: TimelineSource, step: number): string {
  const wait = sliceBetween(
    source.trace.waits,
    (one) => one.setEventIndex,
    0,
    step,
    MAX_SCANNED,
  ).find(({ ending, endEventIndex }) => ending === 'expired' && endEventIndex === step);
  return wait && isBackingOff(source, wait, getWaitKind(source, wait, step))
    ? 'backed off'
    : 'timed out';
}

/**
 * If no message is in flight, returns the timeout that will make the run continue. Returns
 * undefined if the run has not been simulated ahead, or if something else happens first.
 */
export function findAwaitedTimeout({
  futureTrace,
  snapshot,
  eventIndex,
}: TimelineSource): TracedWait | undefined {
  const { world } = snapshot;
  if (!futureTrace || hasMessageInFlight(world, (to) => isRunning(world, to))) return undefined;
  const timeouts = futureTrace.waits
    .slice(-MAX_SCANNED)
    .filter(
      ({ ending, endEventIndex }) => ending === 'expired' && (endEventIndex ?? 0) > eventIndex,
    );
  const next = least(timeouts, ({ endEventIndex }) => endEventIndex);
  const sentUntilThen = futureTrace.messages
    .slice(world.sent)
    .filter(({ sentEventIndex }) => sentEventIndex < (next?.endEventIndex ?? 0));
  return sentUntilThen.every(isRoutine) ? next : undefined;
}

function describeWait(
  kind: WaitKind,
  ending: WaitEnding | null,
  ms: number,
  isBackoff: boolean,
): string {
  if (ending === 'heard') return 'heartbeat heard';
  if (ending === 'restarted') return `in time: under ${ms} ms`;
  if (ending === 'missed') return 'first miss';
  if (kind === 'check') return ending ? 'second miss' : 'timer running';
  if (isBackoff) return `${ending ? 'backed' : 'backs'} off for ${ms} ms`;
  if (kind === 'backoff') return `${ending ? 'waited' : 'waits'} ${ms} ms`;
  return ending ? `timed out: ${ms} ms` : `waits up to ${ms} ms`;
}
