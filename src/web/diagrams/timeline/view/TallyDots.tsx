import { range } from 'd3-array';
import type { ReactElement } from 'react';
import { getLook, type Tally } from '../types/marks.ts';
import type { ToPixels } from './LabelText.tsx';

interface TallyDotsProps {
  readonly tally: Tally;
  /**
   * The x position of the centre of the row of dots. Like `y` and `spacing` (the distance between
   * dots), it is in em.
   */
  readonly x: number;
  readonly y: number;
  readonly spacing: number;
  readonly px: ToPixels;
}

export function TallyDots({ tally, x, y, spacing, px }: TallyDotsProps): ReactElement {
  const { size, dots, value } = tally;
  const fills = new Map(
    dots.map(({ place, isLate, isFalse }) => [
      place,
      isFalse ? 'wrongly' : isLate ? 'late' : 'counted',
    ]),
  );
  return (
    <g className="timeline-tally" data-look={getLook(value)}>
      {range(size).map((i) => (
        <circle
          key={i}
          cx={px(x + (i - (size - 1) / 2) * spacing)}
          cy={px(y)}
          r={px(0.35 * spacing)}
          data-filled={fills.get(i)}
        />
      ))}
    </g>
  );
}
