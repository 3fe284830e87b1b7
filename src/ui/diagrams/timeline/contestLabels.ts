import { pairs, sort } from 'd3-array';
import { clamp } from '../../../lib/geometry';
import { getLabelWidth, type LaneLayout, LINE_HEIGHT } from './geometry';
import { getArrowCandidates, getSides } from './labelCandidates';
import {
  getArrowRequest,
  getMarkerRequest,
  getWaitRequest,
  type LabelRequest,
} from './labelRequests';
import {
  getParts,
  getText,
  type Importance,
  type Label,
  type Moment,
  type TimelineArrow,
  type TimelineModel,
  type TimelineNote,
} from './model';

/** How much a contest spells out. */
export interface ContestDetail {
  /** "promised 1.S1", or "P 1.S1", or that in two rows. */
  readonly marks: 'words' | 'letters' | 'stacked';
  readonly notes: 'full' | 'brief';
  /** "accept 1.S1→S3 dropped", or only "dropped". */
  readonly actions: 'full' | 'brief';
  /** The labels that must find a place. The others are drawn where there happens to be some. */
  readonly requires: readonly Importance[];
}

export const MARK_PADDING = { x: 0.15, y: 0.04 };
/** Less than a line, so that a label fits between the marks of five servers. */
const LABEL_HEIGHT = 1.14;
/** A note this close to its lane clears the marks on it. */
const NOTE_OFFSET = LINE_HEIGHT / 2 + MARK_PADDING.y + 0.01;
/** The stem that ties a note to its event, if the lanes are far enough apart. */
const MAX_STEM = 0.3;
export const MIN_GAP_FOR_ROWS = 4.5;
/** How far a note reaches beyond its event at least, on either side. */
const NOTE_OVERLAP = 0.7;
/** Where along a note its event may be, best first. */
const NOTE_ANCHORS = [0.5, 0.25, 0.75, 0, 1];
/** Between the middle of a cross and its label. */
const CROSS_OFFSET = 0.8;
/** A label would rather cover one arrow than stand a lane further from its own. */
const COST_PER_EM = 0.5;

const RANKS: readonly Importance[] = ['evidence', 'essential', 'normal', 'minor'];

export function getMarkRequests(
  { notes }: TimelineModel,
  lanes: LaneLayout,
  style: ContestDetail['marks'],
): readonly LabelRequest[] {
  return notes.filter(({ mark }) => mark).map((note) => getMarkRequest(note, lanes, style));
}

/** The labels between a contest's marks, from the most important on. */
export function getContestRequests(
  model: TimelineModel,
  lanes: LaneLayout,
  detail: ContestDetail,
  marks: readonly LabelRequest[],
): readonly LabelRequest[] {
  const notes = model.notes.filter(
    (note) => !note.mark && getText(note.lines) !== '' && !isRepeated(note, model),
  );
  const names = new Map(model.lanes.map(({ id, name }) => [id, name]));
  const labels = [
    ...notes.map((note) => getNoteRequest(note, names.get(note.lane) ?? '', lanes, detail)),
    ...model.markers.filter(({ label }) => label).map((marker) => getMarkerRequest(marker, lanes)),
    ...model.arrows.flatMap((arrow) => {
      if (!arrow.label) return [];
      return arrow.fullLabel && detail.actions === 'full'
        ? getActionRequest(arrow, arrow.fullLabel, lanes, marks)
        : getMessageRequest(arrow, arrow.label, lanes, marks);
    }),
    ...(model.waits ?? [])
      .filter(({ isPast }) => !isPast)
      .map((wait) => ({ ...getWaitRequest(wait, lanes, 'brief'), importance: 'minor' as const })),
  ];
  return labels
    .sort((a, b) => RANKS.indexOf(a.importance) - RANKS.indexOf(b.importance))
    .map((label) => ({ ...label, isOptional: !detail.requires.includes(label.importance) }));
}

function isRepeated(note: TimelineNote, { notes }: TimelineModel): boolean {
  if (!note.isSaidOnce) return false;
  const previous = notes.findLast(
    ({ lane, at, isSaidOnce }) => isSaidOnce && lane === note.lane && at.step < note.at.step,
  );
  return previous !== undefined && getText(previous.lines) === getText(note.lines);
}

function getMarkRequest(
  note: TimelineNote,
  lanes: LaneLayout,
  style: ContestDetail['marks'],
): LabelRequest {
  const lines = style === 'words' ? note.lines : (note.briefLines ?? note.lines);
  const rows = style === 'stacked' ? lines : [getParts(lines)];
  const width = Math.max(...rows.map(getLabelWidth)) + 2 * MARK_PADDING.x;
  const height = rows.length * LINE_HEIGHT + 2 * MARK_PADDING.y;
  const { step } = note.at;
  return {
    key: `mark ${note.lane} ${step}`,
    kind: 'mark',
    step,
    rows,
    tone: 'strong',
    importance: 'evidence',
    note,
    getCandidates: (xOf) => [
      { x: xOf(step) - width / 2, y: lanes.yOf(note.lane) - height / 2, width, height },
    ],
  };
}

/** Where the lanes are close together, a brief note could belong to either, so it begins with its lane's name. */
function getBriefLines(
  { lines, briefLines, ballot }: TimelineNote,
  lanes: LaneLayout,
  laneName: string,
): readonly Label[] {
  const isAmbiguous = ballot !== undefined && lanes.gap < MIN_GAP_FOR_ROWS;
  if (!briefLines || !isAmbiguous) return briefLines ?? lines;
  const { tone = 'plain' } = briefLines[0]?.[0] ?? {};
  return [[{ text: `${laneName}:`, tone }], ...briefLines];
}

function getNoteRequest(
  note: TimelineNote,
  laneName: string,
  lanes: LaneLayout,
  detail: ContestDetail,
): LabelRequest {
  const lines = detail.notes === 'full' ? note.lines : getBriefLines(note, lanes, laneName);
  // Between two lanes that are far apart, several short rows fit between the arrows.
  const isInnerLane = lanes.ys.slice(1, -1).includes(lanes.yOf(note.lane));
  const rows = isInnerLane && lanes.gap >= MIN_GAP_FOR_ROWS ? lines : [joinIntoRow(lines)];
  const width = Math.max(...rows.map(getLabelWidth));
  const height = rows.length * LABEL_HEIGHT;
  const { step } = note.at;
  const markOffset = NOTE_OFFSET + (detail.marks === 'stacked' ? LINE_HEIGHT / 2 : 0);
  const stem = clamp(lanes.gap - 2 * markOffset - height, 0, MAX_STEM);
  const [outer = 0, inner = 0] = getSides(note.lane, height, markOffset + stem, lanes);
  // Above the first lane and below the last, a note gives up its stem rather than leave the diagram.
  const tops = [outer, inner].map((y) => clamp(y, 0, lanes.bottom - height));
  const shifts = NOTE_ANCHORS.map((share) => NOTE_OVERLAP + share * (width - 2 * NOTE_OVERLAP));
  return {
    key: `note ${note.lane} ${step} ${getText(note.lines)}`,
    kind: 'note',
    step,
    rows,
    tone: 'plain',
    importance: note.importance ?? 'normal',
    note,
    getCandidates: (xOf) =>
      tops.flatMap((y) =>
        shifts.map((shift) => ({
          x: Math.max(0, xOf(step) - shift),
          y,
          width,
          height,
        })),
      ),
  };
}

/** Words of one colour become one text, which keeps their spacing even. */
function joinIntoRow(lines: readonly Label[]): Label {
  const parts = getParts(lines);
  const isPlain = parts.every(({ kind, tone }) => kind === undefined && tone === parts[0]?.tone);
  return isPlain ? [{ ...parts[0], text: getText(lines) }] : parts;
}

/** A label that names its message cannot be mistaken, so it may also stand in any row above or below that. */
function getActionRequest(
  arrow: TimelineArrow,
  label: Label,
  lanes: LaneLayout,
  marks: readonly LabelRequest[],
): LabelRequest {
  const request = getMessageRequest(arrow, label, lanes, marks);
  const width = getLabelWidth(label);
  const getDistance = (top: number): number =>
    Math.abs(top + LABEL_HEIGHT / 2 - getCrossY(arrow, lanes));
  const tops = sort(getRowTops(lanes), getDistance);
  return {
    ...request,
    getCandidates(xOf) {
      const x = xOf((arrow.status === 'dropped' ? arrow.end : arrow.sent).step);
      const lefts = [x - width / 2, x + CROSS_OFFSET, x - CROSS_OFFSET - width];
      const inRows = tops.flatMap((y) =>
        lefts.map((left) => ({
          x: Math.max(0, left),
          y,
          width,
          height: LABEL_HEIGHT,
          penalty: getDistance(y) * COST_PER_EM,
        })),
      );
      return [...request.getCandidates(xOf), ...inRows];
    },
  };
}

/** The rows for labels: two above the first lane, one between any two, and one below the last. */
function getRowTops({ ys }: LaneLayout): readonly number[] {
  return [
    Math.min(...ys) - NOTE_OFFSET - 2 * LABEL_HEIGHT - MAX_STEM,
    Math.min(...ys) - NOTE_OFFSET - LABEL_HEIGHT,
    ...pairs(ys, (above, below) => (above + below - LABEL_HEIGHT) / 2),
    Math.max(...ys) + NOTE_OFFSET,
  ];
}

function getMessageRequest(
  arrow: TimelineArrow,
  label: Label,
  lanes: LaneLayout,
  marks: readonly LabelRequest[],
): LabelRequest {
  const request = getArrowRequest(arrow, [label], lanes, 'inline');
  const importance =
    arrow.focus === 'evidence' || arrow.focus === 'pointed' ? 'essential' : 'normal';
  if (arrow.status !== 'dropped') {
    const getInset = ({ step }: Moment): number =>
      (marks.find((mark) => mark.step === step)?.rows.length ?? 0) * NOTE_OFFSET;
    const getCandidates = getArrowCandidates(arrow, request.rows, lanes, {
      start: getInset(arrow.sent),
      end: getInset(arrow.end),
    });
    return { ...request, importance, getCandidates };
  }
  const width = getLabelWidth(label);
  const y = getCrossY(arrow, lanes) - LABEL_HEIGHT / 2;
  return {
    ...request,
    kind: 'drop',
    tone: 'fault',
    importance,
    getCandidates: (xOf) =>
      [-CROSS_OFFSET - width, CROSS_OFFSET].map((shift) => ({
        x: xOf(arrow.end.step) + shift,
        y,
        width,
        height: LABEL_HEIGHT,
      })),
  };
}

/** A cross that touched a mark would look like a lost vote, so it stands between two lanes. */
export function getCrossY({ from, to }: TimelineArrow, lanes: LaneLayout): number {
  const direction = Math.sign(lanes.yOf(to) - lanes.yOf(from));
  return lanes.yOf(to) - direction * Math.min(lanes.gap / 2, 1.5);
}
