import { bisector } from 'd3-array';
import type { ClusterMessage, ClusterWorld } from '../../cluster/world';
import type { EventLookup } from '../../session/selectors/highlight';
import type { TracedMessage } from '../../session/selectors/runTrace';
import type { CurrentBranchReader } from '../../session/session';
import type { Micros } from '../../sim/time';
import { msToMicros } from '../../sim/time';
import type { Envelope } from '../../sim/world';
import {
  findProgressWhenHeld,
  getFlightDuration,
  getFlightProgress,
  getParkedProgress,
} from './messageProgress';

type SentMessage = Pick<
  Envelope<ClusterMessage>,
  'id' | 'from' | 'to' | 'message' | 'sentAt' | 'at'
>;

/** A message that never arrives. It travels part of its route, then turns into a ✕ that fades. */
export interface DroppedMessage {
  readonly wire: SentMessage;
  readonly fate: Exclude<TracedMessage['fate'], 'underWay' | 'received'>;
  /** How far it got, from 0 to 1. It gets there at `endsAt`. */
  readonly progress: number;
  readonly endsAt: Micros;
  readonly goneAt: Micros;
}

/** One animation frame of a dropped message. */
export interface DropFrame {
  readonly progress: number;
  /** 0 while the message is still travelling. */
  readonly crossOpacity: number;
}

export function getDropFrame(
  { wire: envelope, progress, endsAt, goneAt }: DroppedMessage,
  now: Micros,
): DropFrame | null {
  if (now >= goneAt || now < envelope.sentAt) return null;
  if (now < endsAt) return { progress: getFlightProgress(envelope, now), crossOpacity: 0 };
  return { progress, crossOpacity: 1 - (now - endsAt) / (goneAt - endsAt) };
}

/** A message lost in transit gets about halfway; one sent to a deaf server almost arrives. */
const DROP_PROGRESS = { lost: 0.45, cut: 0.45, deaf: 0.85 } as const;
const MAX_LOOK_BACK = msToMicros(2000);
const MIN_LOOK_BACK = msToMicros(60);
/**
 * With manual delivery time does not advance, so drops would pile up. Only those of the last few
 * events are shown.
 */
const MANUAL_LOOK_BACK_EVENTS = 3;
const MAX_DROPS_SHOWN = 80;

export interface DropSource {
  readonly messages: readonly TracedMessage[];
  readonly eventAt: EventLookup;
  /** Expensive, because it replays the run. Called only for events that ended a message. */
  readonly recordAt: CurrentBranchReader['recordAt'];
}

/**
 * The drops visible at the cursor or shortly after it. Depends only on the branch and the cursor,
 * so stepping back shows the same frame again.
 */
export function getRecentDrops(
  eventIndex: number,
  world: ClusterWorld,
  branch: DropSource,
): readonly DroppedMessage[] {
  const { messages, eventAt, recordAt } = branch;
  const losses: DroppedMessage[] = [];
  const manual = world.delivery === 'manual';
  const first = manual ? eventIndex - MANUAL_LOOK_BACK_EVENTS : 0;
  const since = world.now - lookBack(world);
  let sent = bisector((message: TracedMessage) => message.sentEventIndex).right(
    messages,
    eventIndex,
  );
  for (let at = eventIndex; at > Math.max(0, first) && losses.length < MAX_DROPS_SHOWN; at--) {
    const event = eventAt(at);
    if (!event || event.at < since) break;
    for (; sent > 0 && messages[sent - 1]?.sentEventIndex === at; sent--) {
      const { fate, dueAt, ...message } = messages[sent - 1] as TracedMessage;
      const envelope = { ...message, at: dueAt };
      if (fate in DROP_PROGRESS) {
        const lost = fate as keyof typeof DROP_PROGRESS;
        losses.push(
          manual ? createInstantDrop(envelope, lost, event.at) : createInFlightDrop(envelope, lost),
        );
      }
    }
    const touched = 'wire' in event ? messages[event.wire - 1] : undefined;
    const ended =
      touched?.endEventIndex === at && touched.fate !== 'received' && recordAt(at)?.ended;
    if (ended) {
      const place = manual
        ? getParkedProgress(ended.wire)
        : getFinalProgress(ended.wire, ended.how, event.at, at, eventAt);
      losses.push(
        createFadingDrop(ended.wire, ended.how as DroppedMessage['fate'], place, event.at),
      );
    }
  }
  return losses.filter(({ goneAt }) => goneAt > world.now);
}

function lookBack({ weather: networkConditions }: ClusterWorld): Micros {
  return Math.max(
    MIN_LOOK_BACK,
    Math.min(MAX_LOOK_BACK, 2 * msToMicros(networkConditions.delay[1])),
  );
}

function createInFlightDrop(
  envelope: SentMessage,
  fate: keyof typeof DROP_PROGRESS,
): DroppedMessage {
  const place = DROP_PROGRESS[fate];
  return createFadingDrop(
    envelope,
    fate,
    place,
    envelope.sentAt + Math.round(place * (envelope.at - envelope.sentAt)),
  );
}

function createInstantDrop(
  envelope: SentMessage,
  fate: keyof typeof DROP_PROGRESS,
  now: Micros,
): DroppedMessage {
  return createFadingDrop(envelope, fate, DROP_PROGRESS[fate], now);
}

/** The ✕ fades for about as long as the full flight would have taken. */
function createFadingDrop(
  envelope: SentMessage,
  fate: DroppedMessage['fate'],
  place: number,
  endsAt: Micros,
): DroppedMessage {
  return {
    wire: envelope,
    fate,
    progress: place,
    endsAt,
    goneAt: endsAt + getFlightDuration(envelope),
  };
}

function getFinalProgress(
  envelope: SentMessage,
  how: TracedMessage['fate'],
  now: Micros,
  eventIndex: number,
  eventAt: EventLookup,
): number {
  if (how === 'crashed') return 1;
  return (
    findProgressWhenHeld(envelope, eventIndex - 1, eventAt) ?? getFlightProgress(envelope, now)
  );
}
