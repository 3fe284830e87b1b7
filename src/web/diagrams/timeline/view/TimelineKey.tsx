import type { CSSProperties, ReactNode } from 'react';
import type { TimelineLayout } from '../layout/layout.ts';
import { placeTimelineKey } from '../layout/timelineKey.ts';

interface TimelineKeyProps {
  readonly layout: TimelineLayout;
  /** The size of the timeline's SVG, in px. */
  readonly box: { readonly width: number; readonly height: number };
  readonly fontSize: number;
  readonly nameWidth: number;
}

/** The legend under the timeline. It is HTML beside the SVG, so that a browser translates it. */
export function TimelineKey(props: TimelineKeyProps): ReactNode {
  const { layout, box, fontSize, nameWidth } = props;
  const { parts, x, y, isAtEnd } = placeTimelineKey(layout, nameWidth);
  const plain = parts.length === 1 ? parts.find(({ ring }) => !ring) : undefined;
  const place = {
    '--em': `${fontSize}px`,
    '--box-width': box.width / fontSize,
    '--box-height': box.height / fontSize,
    '--left': nameWidth + x,
    '--middle': y,
    '--width': layout.width - x,
  };
  return (
    <p
      className="timeline-axis timeline-key"
      style={place as CSSProperties}
      data-at-end={isAtEnd || undefined}
      data-long={plain?.isLong || undefined}
    >
      {plain?.text ??
        parts.map(({ text, ring, isLong }) => (
          <span key={text} data-ring={ring} data-long={isLong || undefined}>
            {text}
          </span>
        ))}
    </p>
  );
}
