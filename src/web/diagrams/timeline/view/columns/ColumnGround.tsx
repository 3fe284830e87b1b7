import type { ReactElement } from 'react';
import { PANEL_RADIUS } from '../../../panelSizes.ts';
import type { ColumnLayout } from '../../layout/layout.ts';
import { createToPixels } from '../LabelText.tsx';
import { LaneLines, LaneNames } from '../LaneLines.tsx';
import { ColumnPanels } from './ColumnPanels.tsx';

interface ColumnGroundProps {
  readonly layout: ColumnLayout;
  readonly shownStep: number;
  readonly nameWidth: number;
  readonly fontSize: number;
  readonly isMoving: boolean;
}

/** Draws what lies behind the columns' marks: their panels and the lanes. */
export function ColumnGround(props: ColumnGroundProps): ReactElement {
  const { layout, shownStep, nameWidth, fontSize, isMoving } = props;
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
      <LaneLines {...{ layout, spans, fontSize }} />
      <LaneNames {...{ layout, nameWidth, fontSize }} />
    </>
  );
}
