import { clamp } from '../../../../lib/geometry';
import { getLabelWidth } from '../../layout/geometry';
import type { TimelineLayout } from '../../layout/layout';
import type { Label, TimelineLane } from '../../types';
import { type ColumnsLayout, type Extent, HEADING_ROOM } from './layoutColumns';

/** All lengths are in em. */
export interface PlacedRequest {
  readonly lane: TimelineLane;
  readonly y: number;
  readonly texts: readonly { readonly label: Label; readonly x: number }[];
  /** The parts of the lane that the texts leave. */
  readonly lines: readonly Extent[];
}

const ROW_HEIGHT = 1.6;
const TEXT_GAP = 0.4;
/** Any closer, a request would read as the first row of a heading. */
const HEADING_GAP = 0.9;

/** Each client's request stands where it was sent, on its lane or as near to it as the headings allow. */
export function placeClientRequests(layout: TimelineLayout): readonly PlacedRequest[] {
  const { model, lanes, columns, width } = layout;
  const requests = model.clientRequests ?? [];
  if (!columns) return [];
  const texts = [...columns.columns, ...columns.folds, columns].flatMap((one) => one.texts);
  const headingTop = Math.min((lanes.ys[0] ?? 0) - HEADING_ROOM, ...texts.map(({ box }) => box.y));
  const spareHeight = headingTop - requests.length * ROW_HEIGHT;
  if (spareHeight < TEXT_GAP) return [];

  const lowestTop = Math.max(0, spareHeight - HEADING_GAP);
  return requests.map(({ lane, label, sentStep, answerStep, status }, index) => {
    const labelWidth = getLabelWidth(label);
    const statusWidth = getLabelWidth(status);
    const lastX = width - statusWidth;
    const leastDistance = labelWidth + 2 * TEXT_GAP;
    const x = clamp(findEndOfEarlierColumns(columns, sentStep), 0, lastX - leastDistance);
    // A client that waits does so in the present, which is at the right.
    const statusEnd = answerStep === null ? width : findEndOfEarlierColumns(columns, answerStep);
    const statusX = clamp(statusEnd - statusWidth, x + leastDistance, lastX);
    return {
      lane,
      y: Math.min(lanes.yOf(lane.id), lowestTop + (index + 0.5) * ROW_HEIGHT),
      texts: [
        { label, x },
        { label: status, x: statusX },
      ],
      lines: [
        { x1: 0, x2: Math.max(0, x - TEXT_GAP) },
        { x1: x + labelWidth + TEXT_GAP, x2: statusX - TEXT_GAP },
        { x1: Math.min(width, statusX + statusWidth + TEXT_GAP), x2: width },
      ],
    };
  });
}

const findEndOfEarlierColumns = ({ columns }: ColumnsLayout, step: number): number =>
  columns.findLast(({ column }) => column.firstStep < step)?.x2 ?? 0;
