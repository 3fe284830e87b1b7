import { formatBallot } from '../../paxos/ballot';
import type { ProtocolLabels } from '../../paxos/protocolLabels';
import type { Snapshot } from '../../scenario/run';
import { getProtocol } from '../../session/selectors/protocolLabels';
import type { TraceMark } from '../../session/selectors/runTrace';
import { formatAddress } from '../../sim/address';
import type { LaneMark } from './laneMarks';
import { type LaneLayout, laneY } from './lanes';
import { getMarkScale, MARK_SPACING } from './markScale';
import { type TimeScale, timeToX } from './timeScale';

type Protocol = Snapshot['protocol'];

/** A positioned lane mark with its label. */
export interface LabelledMark extends LaneMark {
  /**
   * `x` and `y` are its time on its lane. `offsetX` moves it aside for other marks at the same
   * time.
   */
  readonly x: number;
  readonly y: number;
  readonly offsetX: number;
  /** Empty if the mark has no label or there is no room. */
  readonly text: string;
}

/** How far an icon extends to the left of its centre. */
const ICON_HALF_WIDTH = 9;
export const MARK_LABEL_OFFSET = { x: 11, y: -8.5 };
const CHAR_WIDTH = 7.3;

/** Text does not shrink with the marks when lanes are close together. */
export const getMarkLabelWidth = (text: string, { textScale }: LaneLayout): number =>
  text.length * CHAR_WIDTH * textScale;

/**
 * Marks of one server at the same time sit side by side. Started instances and leading ballots are
 * always labelled; others only if no later mark is in the way.
 */
export function layoutMarks(
  marks: readonly LaneMark[],
  protocol: Protocol,
  scale: TimeScale,
  lanes: LaneLayout,
): LabelledMark[] {
  const size = getMarkScale(lanes.gap, lanes.textScale);
  const ends = new Map<string, number>();
  const position = (one: LaneMark) => {
    const { kind, server, at } = one.mark;
    const key = `${server}/${at}`;
    const offsetX = ends.get(key) ?? 0;
    const labelWidth = ALWAYS_LABELLED.has(kind)
      ? getMarkLabelWidth(getMarkLabel(one, protocol), lanes)
      : 0;
    ends.set(key, offsetX + MARK_SPACING * size + labelWidth);
    return { ...one, x: timeToX(scale, at), y: laneY(lanes, server), offsetX };
  };

  const next = new Map<number, number>();
  const addLabel = (positioned: ReturnType<typeof position>): LabelledMark => {
    const { mark, x, offsetX } = positioned;
    const end = next.get(mark.server) ?? Number.POSITIVE_INFINITY;
    next.set(mark.server, x + offsetX);
    const label = getMarkLabel(positioned, protocol);
    const room = end - x - offsetX - (MARK_LABEL_OFFSET.x + ICON_HALF_WIDTH) * size;
    const showsLabel = ALWAYS_LABELLED.has(mark.kind) || getMarkLabelWidth(label, lanes) <= room;
    return { ...positioned, text: showsLabel ? label : '' };
  };
  return marks.map(position).reverse().map(addLabel).reverse();
}

const ALWAYS_LABELLED = new Set<TraceMark['kind']>(['start', 'lead']);

function getMarkLabel({ mark, last }: LaneMark, protocol: Protocol): string {
  const { kind, seq, ballot = null } = mark;
  if (kind === 'start') return String(seq);
  if (kind === 'lead' || kind === 'elect') return formatBallot(ballot);
  // Without a leader, the start mark already names the instance.
  if (kind !== 'decide' || !getProtocol(protocol).hasLeader) return '';
  return seq === last ? String(seq) : `${seq}–${last}`;
}

/** For example, "S1 leads with 1.S1" or "S2 notes slots 3 to 5 as decided". */
export function describeMark(
  { mark, last }: LaneMark,
  { position, decided, forgets }: ProtocolLabels,
): string {
  const { kind, server, seq, ballot = null } = mark;
  const slots = seq === last ? `${position} ${seq}` : `${position}s ${seq} to ${last}`;
  const tried = formatBallot(ballot);
  const does: Readonly<Record<TraceMark['kind'], string>> = {
    start: `starts ${slots}`,
    done: `is done up to ${slots}`,
    retry: `tries again: ${slots}`,
    decide: `notes ${slots} as ${decided}`,
    forget: `${forgets} up to ${slots}`,
    crash: 'crashes',
    restart: 'restarts',
    pause: 'is paused',
    resume: 'goes on',
    poll: 'looks at Status',
    elect: `runs phase 1 with ${tried}`,
    lead: `leads with ${tried}`,
    stepDown: `gives up ${tried}`,
  };
  return `${formatAddress(server)} ${does[kind]}`;
}
