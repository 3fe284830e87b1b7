import type { ReactNode } from 'react';
import { LINE_HEIGHT } from '../../layout/geometry';
import type { TimelineLayout } from '../../layout/layout';
import { createToPixels, LabelText } from '../../view/LabelText';
import { LaneName } from '../../view/LaneName';
import { placeClientRequests } from '../layout/placeClientRequests';

interface ClientRequestsProps {
  readonly layout: TimelineLayout;
  readonly nameWidth: number;
  readonly fontSize: number;
}

/** Each client's latest request, above the columns. */
export function ClientRequests({ layout, nameWidth, fontSize }: ClientRequestsProps): ReactNode {
  const px = createToPixels(fontSize);
  return placeClientRequests(layout).map(({ lane, y, texts, lines }) => (
    <g key={lane.id} className="client-request">
      <LaneName
        lane={lane}
        x={-nameWidth}
        y={y}
        width={nameWidth}
        gap={layout.lanes.gap}
        fontSize={fontSize}
      />
      {texts.map(({ label, x }) => (
        <g
          key={label[0]?.text}
          className="timeline-result"
          data-tone="plain"
          transform={`translate(${px(x)} ${px(y - LINE_HEIGHT / 2)})`}
        >
          <LabelText rows={[label]} align={0} fontSize={fontSize} />
        </g>
      ))}
      <path d={lines.map(({ x1, x2 }) => `M${px(x1)} ${px(y)}H${px(x2)}`).join('')} />
    </g>
  ));
}
