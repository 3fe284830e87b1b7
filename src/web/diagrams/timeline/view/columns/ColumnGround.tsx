import type { ReactElement } from 'react';
import { PANEL_RADIUS } from '../../../panelSizes.ts';
import type { ColumnLayout } from '../../layout/layout.ts';
import { createToPixels } from '../LabelText.tsx';
import { LaneLines, LaneNames } from '../LaneLines.tsx';
import type { LayerProps } from '../useTimelineLayout.ts';
import { ColumnPanels } from './ColumnPanels.tsx';

interface ColumnGroundProps extends LayerProps<ColumnLayout> {
  readonly isMoving: boolean;
}

/** Draws what lies behind the columns' marks: their panels and the lanes. */
export function ColumnGround(props: ColumnGroundProps): ReactElement {
  const { layout, shownStep, fontSize, isMoving } = props;
  const { columns, lanes, width } = layout;
  const px = createToPixels(fontSize);
  const shownEdge = Number.isFinite(shownStep) ? layout.getEdgeAfter(shownStep) : width;
  const spans = columns?.stretches.map((one) => ({ ...one, isWaiting: one.x1 > shownEdge })) ?? [];
  return (
    <>
      <g data-takes-key-line={columns?.takesKeyLine || undefined}>
        {columns ? (
          <ColumnPanels layout={columns} {...{ isMoving, shownStep, fontSize }} />
        ) : (
          <rect
            className="timeline-ground"
            width={px(width)}
            height={px(lanes.bottom)}
            rx={px(PANEL_RADIUS)}
          />
        )}
      </g>
      <LaneLines {...props} spans={spans} />
      <LaneNames {...props} />
    </>
  );
}
