import { memo, useEffect, useRef } from 'react';
import { getAxisTicks } from './ticks';
import { timeToViewX, timeToX } from './timeScale';
import { type TimelineLayerProps, useViewport } from './viewportHooks';

const MIN_TICK_GAP = 90;

/** Grid lines at round times, labelled in milliseconds. */
export const TimeAxis = memo(function TimeAxis({
  lanes,
  frame: { scale, from, to },
}: TimelineLayerProps) {
  const ticks = getAxisTicks(from, to, scale.perPx, MIN_TICK_GAP * lanes.textScale);
  const viewport = useViewport();
  const group = useRef<SVGGElement>(null);
  useEffect(() => {
    // Hide labels clipped at the edge, because a partial number would be misleading.
    const texts = [...(group.current?.querySelectorAll<SVGTextElement>('text') ?? [])].map(
      (text) => ({
        text,
        at: Number(text.dataset.at),
        size: ((text.textContent?.length ?? 0) / 2) * CHAR_WIDTH * lanes.textScale,
      }),
    );
    const hideCutOff = () => {
      const view = viewport.view();
      for (const { text, at, size } of texts) {
        const visibility = timeToViewX(view, at) < size ? 'hidden' : 'visible';
        if (text.style.visibility !== visibility) text.style.visibility = visibility;
      }
    };
    hideCutOff();
    return viewport.onMove(hideCutOff);
  });
  return (
    <g ref={group} className="tl-axis">
      {ticks.map(({ at, label }) => (
        <g key={at} transform={`translate(${timeToX(scale, at)})`}>
          <line y1={0} y2={lanes.bottom} />
          <text
            className="tl-upright"
            data-at={at}
            y={lanes.bottom + 15 * lanes.textScale}
            textAnchor="middle"
          >
            {label}
          </text>
        </g>
      ))}
    </g>
  );
});

const CHAR_WIDTH = 7;
