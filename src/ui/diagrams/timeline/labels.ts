import type { Box } from '../../../lib/geometry';
import {
  getArrowSegment,
  getLabelWidth,
  getLoopHeight,
  type LaneLayout,
  LINE_HEIGHT,
} from './geometry';
import {
  getArrowTone,
  getLastNewStep,
  type Label,
  type TimelineArrow,
  type TimelineMarker,
  type TimelineModel,
  type TimelineNote,
  type TimelineWait,
  type Tone,
} from './model';

export type StepScale = (step: number) => number;

/** A piece of text that needs a place in the diagram. */
export interface LabelRequest {
  readonly key: string;
  readonly kind: 'arrow' | 'drop' | 'note' | 'wait' | 'marker';
  /** The last step that its position depends on. */
  readonly step: number;
  readonly rows: readonly Label[];
  readonly tone: Tone;
  readonly arrow?: TimelineArrow;
  readonly note?: TimelineNote;
  readonly wait?: TimelineWait;
  /** Possible positions, best first. */
  getCandidates(xOf: StepScale): readonly Box[];
}

/** With less room between lanes, notes are written on the lane itself. */
const MIN_GAP_FOR_SIDE_NOTES = 4;
const MIN_GAP_FOR_WRAPPING = 5;
const NOTE_OFFSET = 0.3;
const WAIT_OFFSET = 0.36;

export const hasInlineNotes = ({ gap }: LaneLayout): boolean => gap < MIN_GAP_FOR_SIDE_NOTES;

/**
 * The labels of everything in the model, most important first.
 * @param namesSlotOnce suits only a diagram in which every label finds room
 */
export function getLabelRequests(
  model: TimelineModel,
  lanes: LaneLayout,
  namesSlotOnce = false,
): LabelRequest[] {
  const { labelled, dropped } = selectLabelledArrows(model);
  const notes = model.notes.filter(({ lines }) => lines.length > 0);
  const shortened = namesSlotOnce
    ? omitRepeatedSlots([
        ...labelled.map(({ end, label }) => ({ step: end.step, label })),
        ...notes.flatMap(({ at, lines }) => lines.map((label) => ({ step: at.step, label }))),
      ])
    : null;
  // If a slide has no room for every label, those of its messages in flight come first.
  if (model.topicStep !== undefined)
    labelled.sort((a, b) => Number(b.status === 'pending') - Number(a.status === 'pending'));
  const shorten = (label: Label) => shortened?.get(label) ?? label;
  return [
    ...model.markers.filter(({ label }) => label).map((marker) => getMarkerRequest(marker, lanes)),
    ...(model.waits ?? []).map((wait) => getWaitRequest(wait, lanes)),
    ...notes.map((note) => getNoteRequest({ ...note, lines: note.lines.map(shorten) }, lanes)),
    ...labelled.map((arrow) => getArrowRequest(arrow, shorten(arrow.label), lanes)),
    ...dropped.map((arrow) => getDropRequest(arrow, lanes)),
  ];
}

/** The shorter form of each label that names the same slot as the label before it. */
function omitRepeatedSlots(labels: { step: number; label: Label }[]): ReadonlyMap<Label, Label> {
  const shortened = new Map<Label, Label>();
  let previous = '';
  for (const { label } of labels.sort((a, b) => a.step - b.step)) {
    const slots = label.flatMap(({ slot }) => slot ?? []);
    if (slots.length === 0) continue;
    if (slots.length === 1 && slots[0] === previous)
      shortened.set(
        label,
        label.filter(({ slot }) => slot === undefined),
      );
    previous = slots.join();
  }
  return shortened;
}

const MARKER_TONES: Readonly<Record<TimelineMarker['kind'], Tone>> = {
  cursor: 'cursor',
  network: 'fault',
  bug: 'fault',
  rule: 'warning',
  violation: 'fault',
};

function getMarkerRequest(marker: TimelineMarker, lanes: LaneLayout): LabelRequest {
  const { kind, at, label, detail } = marker;
  const rows = (detail ? [label, detail] : [label]).map((text) => [{ text }]);
  const width = Math.max(...rows.map(getLabelWidth));
  const height = rows.length * LINE_HEIGHT;
  // A detail is long. On the left of the line, or across it, it takes no room from the events.
  const getXs = (x: number) =>
    detail ? [Math.max(0, x - width - 0.2), x + 0.2] : [x + 0.1, x - width - 0.1];
  return {
    key: `${kind} ${at.step}`,
    kind: 'marker',
    step: at.step,
    rows,
    tone: MARKER_TONES[kind],
    getCandidates: (xOf) =>
      [0, lanes.bottom - height].flatMap((y) =>
        getXs(xOf(at.step)).map((x) => ({ x, y, width, height })),
      ),
  };
}

function getNoteRequest(note: TimelineNote, lanes: LaneLayout): LabelRequest {
  const { lane, at, lines } = note;
  const isInline = hasInlineNotes(lanes);
  const y = lanes.yOf(lane);
  // Outside the outer lanes there are no arrows to cover, but there may be room for only one row.
  const isNearEdge = Math.min(y, lanes.bottom - y) < NOTE_OFFSET + 2 * LINE_HEIGHT;
  const maxRows = lanes.gap < MIN_GAP_FOR_WRAPPING || isNearEdge ? 1 : 2;
  const rows = [...lines.slice(0, maxRows - 1), joinLines(lines.slice(maxRows - 1))].filter(
    (row) => row.length > 0,
  );
  const width = Math.max(...rows.map(getLabelWidth));
  const height = rows.length * LINE_HEIGHT;
  const sides = [y - NOTE_OFFSET - height, y + NOTE_OFFSET];
  if (y > lanes.bottom * 0.6) sides.reverse();
  const offsets = isInline
    ? [[0.45, y - height / 2] as const]
    : sides.flatMap((top) => [-width / 2, -0.5, 0.5 - width].map((dx) => [dx, top] as const));
  return {
    key: `note ${lane} ${at.step}`,
    kind: 'note',
    step: at.step,
    rows,
    tone: 'plain',
    note,
    getCandidates: (xOf) =>
      offsets.map(([dx, top]) => ({ x: xOf(at.step) + dx, y: top, width, height })),
  };
}

const WAIT_TONES: Readonly<Record<TimelineWait['status'], Tone>> = {
  running: 'strong',
  cancelled: 'plain',
  expired: 'fault',
};

function getWaitRequest(wait: TimelineWait, lanes: LaneLayout): LabelRequest {
  const { lane, from, to, status, label } = wait;
  const row = [{ text: label }];
  const width = getLabelWidth(row);
  const y = lanes.yOf(lane);
  const sides = [y - WAIT_OFFSET - LINE_HEIGHT, y + WAIT_OFFSET];
  if (y > lanes.bottom * 0.6) sides.reverse();
  return {
    key: `wait ${lane} ${from.step} ${to.step}`,
    kind: 'wait',
    step: to.step,
    rows: [row],
    tone: WAIT_TONES[status],
    wait,
    getCandidates(xOf) {
      const [left, right] = [xOf(from.step), xOf(to.step) - width];
      // A label that is wider than its bar would seem to describe what is next to it.
      if (right < left - 1) return [];
      return sides.flatMap((top) =>
        [0.5, 1, 0].map((share) => ({
          x: left + share * (right - left),
          y: top,
          width,
          height: LINE_HEIGHT,
        })),
      );
    },
  };
}

const joinLines = (lines: readonly Label[]): Label =>
  lines.flatMap((line, i) => (i === 0 ? line : [{ text: '·' }, ...line]));

/**
 * A broadcast, or the identical replies to it, needs its label only once. So do a series of equal
 * heartbeats and a cause of loss.
 */
function selectLabelledArrows({ arrows, isBrief, topicStep = 0 }: TimelineModel) {
  const seen = new Set<string>();
  const isFirst = (group: string) => !seen.has(group) && Boolean(seen.add(group));
  // Preferably the label goes on a message that reaches another server.
  const getRank = ({ from, to, status }: TimelineArrow) =>
    from === to ? 2 : Number(status === 'dropped');
  // A quiet message in the topic keeps room for its label, which an earlier view of the window shows.
  const ordered = arrows
    .filter((arrow) => !arrow.isQuiet || getLastNewStep(arrow) >= topicStep)
    .sort((a, b) => getRank(a) - getRank(b) || a.end.step - b.end.step);
  return {
    labelled: ordered.filter(({ from, to, sent, label, category, isQuiet }) => {
      const text = [Boolean(isQuiet), ...label.map((part) => part.text)].join(' ');
      if (category === 'heartbeat') return isFirst(`${text} from ${from}`);
      const isReply = ['promise', 'accepted', 'heartbeat-reply'].includes(category);
      return isFirst(isReply ? `${text} to ${to}` : `${text} from ${from} at ${sent.step}`);
    }),
    dropped: ordered.filter(
      ({ to, sent, dropLabel }) =>
        dropLabel && isFirst(`${dropLabel} ${to} ${isBrief || sent.step}`),
    ),
  };
}

function getArrowRequest(arrow: TimelineArrow, label: Label, lanes: LaneLayout): LabelRequest {
  const rows = wrapLabel(label, lanes);
  // Computed on demand: many labels are cut off before they are placed.
  let candidates: LabelRequest['getCandidates'] | undefined;
  return {
    step: arrow.end.step,
    arrow,
    key: `arrow ${arrow.id}`,
    kind: 'arrow',
    rows,
    tone: getArrowTone(arrow),
    getCandidates(xOf) {
      candidates ??= getArrowCandidates(arrow, rows, lanes);
      return candidates(xOf);
    },
  };
}

function getDropRequest(arrow: TimelineArrow, lanes: LaneLayout): LabelRequest {
  const row = [{ text: arrow.dropLabel ?? '' }];
  const width = getLabelWidth(row);
  return {
    step: arrow.end.step,
    arrow,
    key: `drop ${arrow.id}`,
    kind: 'drop',
    rows: [row],
    tone: 'fault',
    getCandidates(xOf) {
      const { x2, y2 } = getArrowSegment(arrow, 0, xOf(arrow.end.step), lanes);
      const y = y2 - LINE_HEIGHT / 2;
      return [0.4, -0.4 - width].map((dx) => ({ x: x2 + dx, y, width, height: LINE_HEIGHT }));
    },
  };
}

const MAX_UNWRAPPED_WIDTH = 11;
/** How far a label stays from both ends of its arrow. */
const END_CLEARANCE = 1;

/** Breaks a long label after its colon, as in "promise 1.S3: accepted 1.S1 apple". */
function wrapLabel(label: Label, lanes: LaneLayout): Label[] {
  if (label.at(-1)?.isOwnRow) return [label.slice(0, -1), label.slice(-1)];
  const [first, ...rest] = label;
  const colon = first?.look === undefined ? (first?.text.indexOf(': ') ?? -1) : -1;
  const fits = getLabelWidth(label) <= MAX_UNWRAPPED_WIDTH;
  if (!first || colon < 0 || fits || lanes.gap < MIN_GAP_FOR_WRAPPING) return [label];
  return [
    [{ text: first.text.slice(0, colon + 1) }],
    [{ text: first.text.slice(colon + 2) }, ...rest],
  ];
}

/** Every candidate lies on the arrow, between two lanes. */
function getArrowCandidates(arrow: TimelineArrow, rows: readonly Label[], lanes: LaneLayout) {
  const width = Math.max(...rows.map(getLabelWidth));
  const height = rows.length * LINE_HEIGHT;
  const { y1, y2 } = getArrowSegment(arrow, 0, 0, lanes);
  const crossed = lanes.ys.filter((y) => (y - y1) * (y - y2) < 0);
  const edges = [y1, ...(y2 < y1 ? crossed.reverse() : crossed), y2];
  const bands = edges.slice(1).map((y, i) => ({
    middle: (y + (edges[i] ?? y)) / 2,
    slack: Math.abs(y - (edges[i] ?? y)) / 2 - height / 2 - END_CLEARANCE,
  }));
  const points =
    y1 === y2
      ? [{ along: 0.5, y: y1 - getLoopHeight(lanes) - height / 2 }]
      : [0, -0.5, 0.5, -1, 1].flatMap((share) =>
          bands
            .filter(({ slack }) => share === 0 || slack > (Math.abs(share) < 1 ? 1.4 : 0.3))
            .map(({ middle, slack }) => middle + share * slack)
            .map((y) => ({ along: (y - y1) / (y2 - y1), y })),
        );
  const reach = Math.max(0, width / 2 - 1);
  return (xOf: StepScale): Box[] => {
    const [x1, x2] = [xOf(arrow.sent.step), xOf(arrow.end.step)];
    const boxes: Box[] = [];
    for (const dx of [0, reach, -reach])
      for (const { along, y } of points)
        boxes.push({
          x: x1 + along * (x2 - x1) + dx - width / 2,
          y: y - height / 2,
          width,
          height,
        });
    return boxes;
  };
}
