import { useRef } from 'react';
import type { LaneLayout } from './lanes';
import { useNowPositionEffect } from './viewportHooks';

/** Shades the time after the cursor. */
export function FutureOverlay({ lanes }: { lanes: LaneLayout }) {
  const overlay = useRef<SVGRectElement>(null);
  useNowPositionEffect((x, width) => {
    overlay.current?.setAttribute('x', String(x));
    overlay.current?.setAttribute('width', String(Math.max(0, width - x)));
  });
  return <rect ref={overlay} className="tl-veil" y={0} height={lanes.bottom} />;
}

export function NowLine({ lanes }: { lanes: LaneLayout }) {
  const line = useRef<SVGGElement>(null);
  useNowPositionEffect((x) => line.current?.setAttribute('transform', `translate(${x})`));
  return (
    <g ref={line} className="tl-now">
      <line y1={0} y2={lanes.bottom} />
      <path d="M-5 0h10l-5 6z" />
    </g>
  );
}
