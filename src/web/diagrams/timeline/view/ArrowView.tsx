import type { ReactElement, SVGProps } from 'react';
import { memoByValue } from '../../../design-system/memoByValue.ts';

interface ArrowViewProps {
  /** The SVG points of the arrow's line. `tip` has the points of its head or cross. */
  readonly line: string;
  readonly tip: string;
  readonly tooltip: string | undefined;
  readonly isDropped: boolean;
  readonly isClickable: boolean;
  readonly groupProps: SVGProps<SVGGElement>;
}

/**
 * Draws one message's arrow. It is memoized because most arrows do not change from one event to the
 * next.
 */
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
