import type { ClusterMessage, ClusterWorld } from '../../cluster/world';
import type { Micros } from '../../sim/time';
import type { Wire } from '../../sim/world';
import { firstWhere } from '../../store/reading/firstWhere';
import type { EventAt } from '../../store/reading/light';
import type { TracedMessage } from '../../store/reading/trace';
import { fromMs } from '../../store/reading/words';
import type { RunRecord } from '../../store/session/session';
import { durationOf, flown, parked, placeWhenHeld } from './motion';

/** What is drawn of a message. */
type Sent = Pick<Wire<ClusterMessage>, 'id' | 'from' | 'to' | 'message' | 'sentAt' | 'at'>;

/** A message that never arrives: it goes some of its way, ends in a ✕, and the ✕ fades. */
export interface Lost {
  readonly wire: Sent;
  readonly fate: Exclude<TracedMessage['fate'], 'underWay' | 'received'>;
  /** How far it got, 0 to 1, and when. */
  readonly place: number;
  readonly endsAt: Micros;
  readonly goneAt: Micros;
}

/** Where a loss is drawn at a moment; null before it and when it has faded. */
export interface LossPicture {
  readonly place: number;
  /** 0 while it still travels, then the strength of the ✕. */
  readonly cross: number;
}

export function pictureOf({ wire, place, endsAt, goneAt }: Lost, now: Micros): LossPicture | null {
  if (now >= goneAt || now < wire.sentAt) return null;
  if (now < endsAt) return { place: flown(wire, now), cross: 0 };
  return { place, cross: 1 - (now - endsAt) / (goneAt - endsAt) };
}

/** A message lost on the way gets this far; one that meets a deaf server almost arrives. */
const PLACE = { lost: 0.45, cut: 0.45, deaf: 0.85 } as const;
const LONGEST_LOOK_BACK = fromMs(2000);
const SHORTEST_LOOK_BACK = fromMs(60);
/** Where time stands still, losses would pile up: only those of the last few events are shown. */
const EVENTS_BY_HAND = 3;
const MOST = 80;

export interface Branch {
  readonly messages: readonly TracedMessage[];
  readonly eventAt: EventAt;
  /** Asked only of events by which a message ended: the run is carried out again for it. */
  readonly recordAt: RunRecord['recordAt'];
}

/**
 * The losses to be seen at the moment under the cursor and soon after it: a function of the branch and the cursor, so
 * that stepping back shows the very same picture.
 */
export function lossesBefore(depth: number, world: ClusterWorld, branch: Branch): readonly Lost[] {
  const { messages, eventAt, recordAt } = branch;
  const losses: Lost[] = [];
  const manual = world.delivery === 'manual';
  const first = manual ? depth - EVENTS_BY_HAND : 0;
  const since = world.now - lookBack(world);
  let sent = firstWhere(messages.length, (i) => (messages[i]?.sentDepth ?? 0) > depth);
  for (let at = depth; at > Math.max(0, first) && losses.length < MOST; at--) {
    const event = eventAt(at);
    if (!event || event.at < since) break;
    for (; sent > 0 && messages[sent - 1]?.sentDepth === at; sent--) {
      const { fate, dueAt, ...message } = messages[sent - 1] as TracedMessage;
      const wire = { ...message, at: dueAt };
      if (fate in PLACE) {
        const lost = fate as keyof typeof PLACE;
        losses.push(manual ? onTheSpot(wire, lost, event.at) : lostOnTheWay(wire, lost));
      }
    }
    const touched = 'wire' in event ? messages[event.wire - 1] : undefined;
    const ended = touched?.endDepth === at && touched.fate !== 'received' && recordAt(at)?.ended;
    if (ended) {
      const place = manual
        ? parked(ended.wire)
        : placeOfEnd(ended.wire, ended.how, event.at, at, eventAt);
      losses.push(fading(ended.wire, ended.how as Lost['fate'], place, event.at));
    }
  }
  return losses.filter(({ goneAt }) => goneAt > world.now);
}

function lookBack({ weather }: ClusterWorld): Micros {
  return Math.max(SHORTEST_LOOK_BACK, Math.min(LONGEST_LOOK_BACK, 2 * fromMs(weather.delay[1])));
}

function lostOnTheWay(wire: Sent, fate: keyof typeof PLACE): Lost {
  const place = PLACE[fate];
  return fading(wire, fate, place, wire.sentAt + Math.round(place * (wire.at - wire.sentAt)));
}

function onTheSpot(wire: Sent, fate: keyof typeof PLACE, now: Micros): Lost {
  return fading(wire, fate, PLACE[fate], now);
}

/** Fades for about as long as the whole way would have taken. */
function fading(wire: Sent, fate: Lost['fate'], place: number, endsAt: Micros): Lost {
  return { wire, fate, place, endsAt, goneAt: endsAt + durationOf(wire) };
}

function placeOfEnd(
  wire: Sent,
  how: TracedMessage['fate'],
  now: Micros,
  depth: number,
  eventAt: EventAt,
): number {
  if (how === 'crashed') return 1;
  return placeWhenHeld(wire, depth - 1, eventAt) ?? flown(wire, now);
}
