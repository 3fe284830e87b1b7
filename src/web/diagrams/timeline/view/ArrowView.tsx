import type { ReactElement, SVGProps } from 'react';
import { memoByValue } from '../../../design-system/memoByValue.ts';

interface ArrowViewProps {
  /** The points of the arrow's line, and of its head or cross. */
  readonly line: string;
  readonly tip: string;
  readonly tooltip: string | undefined;
  readonly isDropped: boolean;
  readonly isClickable: boolean;
  readonly groupProps: SVGProps<SVGGElement>;
}

/** One message. Most arrows stay as they are from one step to the next, and are then not rendered again. */
export const ArrowView = memoByValue(function ArrowView(props: ArrowViewProps): ReactElement {
  const { line, tip, tooltip, isDropped, isClickable, groupProps } = props;
  return (
    <g className="timeline-arrow" {...groupProps}>
      {tooltip && <title>{tooltip}</title>}
      {isClickable && <polyline className="timeline-hit" points={line} />}
      <polyline className="timeline-line" points={line} />
      <polyline className={isDropped ? 'timeline-cross' : 'timeline-head'} points={tip} />
    </g>
  );
});
