import type { ReactNode } from 'react';
import { getLabelWidth, LINE_HEIGHT } from '../../layout/geometry';
import type { TimelineLayout } from '../../layout/layout';
import { createToPixels, LabelText } from '../../view/LabelText';
import { LaneName } from '../../view/LaneName';
import { HEADING_ROOM } from '../layout/layoutColumns';

interface ClientRequestsProps {
  readonly layout: TimelineLayout;
  readonly nameWidth: number;
  readonly fontSize: number;
}

/** In em. */
const ROW_HEIGHT = 1.6;
const LINE_GAP = 0.4;

/** Each client's request on its lane, or as near to it as the columns' headings allow. */
export function ClientRequests({ layout, nameWidth, fontSize }: ClientRequestsProps): ReactNode {
  const { model, lanes, columns, width } = layout;
  const requests = model.clientRequests ?? [];
  if (!columns) return null;
  const texts = [...columns.columns, ...columns.folds, columns].flatMap((one) => one.texts);
  const headingTop = Math.min((lanes.ys[0] ?? 0) - HEADING_ROOM, ...texts.map(({ box }) => box.y));
  const lowestTop = headingTop - LINE_GAP - requests.length * ROW_HEIGHT;
  if (lowestTop < 0) return null;

  const px = createToPixels(fontSize);
  return requests.map(({ lane, label, status }, index) => {
    const y = Math.min(lanes.yOf(lane.id), lowestTop + (index + 0.5) * ROW_HEIGHT);
    // The status is that of the present, which is at the right.
    const statusX = width - getLabelWidth(status);
    return (
      <g key={lane.id} className="client-request">
        <LaneName
          lane={lane}
          x={-nameWidth}
          y={y}
          width={nameWidth}
          gap={lanes.gap}
          fontSize={fontSize}
        />
        <g
          className="timeline-result"
          data-tone="plain"
          transform={`translate(0 ${px(y - LINE_HEIGHT / 2)})`}
        >
          <LabelText rows={[label]} align={0} fontSize={fontSize} />
        </g>
        <g
          className="timeline-result"
          data-tone="plain"
          transform={`translate(${px(statusX)} ${px(y - LINE_HEIGHT / 2)})`}
        >
          <LabelText rows={[status]} align={0} fontSize={fontSize} />
        </g>
        <path d={`M${px(getLabelWidth(label) + LINE_GAP)} ${px(y)}H${px(statusX - LINE_GAP)}`} />
      </g>
    );
  });
}
