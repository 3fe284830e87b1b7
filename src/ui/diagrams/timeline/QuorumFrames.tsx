import { sort } from 'd3-array';
import type { ReactNode } from 'react';
import { createToPixels } from './LabelText';
import type { TimelineLayout } from './layout';

/** Around the marks, in em. */
const PADDING = 0.3;

interface QuorumFramesProps {
  readonly layout: TimelineLayout;
  readonly fontSize: number;
}

/** A tinted band from mark to mark of each quorum, which shows the lanes that quorums share. */
export function QuorumFrames({ layout, fontSize }: QuorumFramesProps): ReactNode {
  const px = createToPixels(fontSize);
  return layout.model.quorums?.map(({ label, state, steps }) => {
    const marks = layout.labels.filter(
      ({ request }) => request.kind === 'mark' && steps.includes(request.step),
    );
    if (marks.length < steps.length) return null;
    const edges = sort(marks, ({ box }) => box.y).flatMap(({ box: { x, y, width, height } }) =>
      [y - PADDING, y + height + PADDING].map((edge) => ({
        left: `${px(x - PADDING)},${px(edge)}`,
        right: `${px(x + width + PADDING)},${px(edge)}`,
      })),
    );
    const corners = [
      ...edges.map(({ left }) => left),
      ...edges.map(({ right }) => right).reverse(),
    ];
    return (
      <g key={label} className="timeline-quorum" data-state={state}>
        <title>{`Quorum of ${label}`}</title>
        <polygon points={corners.join(' ')} />
      </g>
    );
  });
}
