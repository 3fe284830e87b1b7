import type { ReactElement, ReactNode } from 'react';
import { MARK_PADDING } from './contestLabels';
import { createToPixels, LabelText } from './LabelText';
import type { TimelineLayout } from './layout';
import type { PlacedLabel } from './placement';

interface LaneMarkBoxProps {
  readonly label: PlacedLabel;
  readonly fontSize: number;
}

/** A promise or a vote on its acceptor's lane, relative to its top left corner. */
export function LaneMarkBox({ label: { request, box }, fontSize }: LaneMarkBoxProps): ReactElement {
  const px = createToPixels(fontSize);
  const mark = request.note?.mark;
  return (
    <g className="timeline-mark" data-state={mark?.state} data-chosen={mark?.isChosen || undefined}>
      <rect width={px(box.width)} height={px(box.height)} rx={px(0.4)} />
      <g transform={`translate(${px(MARK_PADDING.x)} ${px(MARK_PADDING.y)})`}>
        <LabelText rows={request.rows} align={0.5} fontSize={fontSize} />
      </g>
    </g>
  );
}

interface NoteStemProps extends LaneMarkBoxProps {
  readonly layout: TimelineLayout;
}

/** A note between two lanes could belong to either, so a short line leads to its event. */
export function NoteStem({ label: { request, box }, layout, fontSize }: NoteStemProps): ReactNode {
  if (!request.note || request.note.span) return null;
  const px = createToPixels(fontSize);
  const { lane, at } = request.note;
  const mark = layout.labels.find(
    (one) => one.request.kind === 'mark' && one.request.step === at.step,
  );
  const laneY = layout.lanes.yOf(lane) - box.y;
  const isAbove = laneY > 0;
  const edge = isAbove ? box.height : 0;
  const tip = laneY + ((isAbove ? -1 : 1) * (mark?.box.height ?? 0)) / 2;
  const x = layout.xOf(at.step) - box.x;
  return (
    <path
      className="timeline-stem"
      d={`M${px(x - 0.5)} ${px(edge)}h${px(1)}M${px(x)} ${px(edge)}V${px(tip)}`}
    />
  );
}
