import { memo } from 'react';
import { useActions, useSession } from '../../page/hooks/useSession';
import { usePhraseFormatter } from '../../page/hooks/useVocabulary';
import { getPropertyStatement, type Violation } from '../../session/selectors/safety';
import { showViolationProof } from '../safety/safetyPanelStore';
import { timeToX } from './timeScale';
import type { TimelineLayerProps } from './viewportHooks';

/** A line across all lanes, topped by a warning sign, at each safety violation. */
export const ViolationMarkers = memo(function ViolationMarkers({
  lanes,
  frame,
}: TimelineLayerProps) {
  const record = useActions('record');
  const violations = useSession((state) => state.snapshot.violations);
  const visible = violations.filter(({ event: { at } }) => at >= frame.from && at <= frame.to);
  return (
    <g className="tl-violations">
      {[...new Set(visible.map(({ step }) => step))].map((step) => (
        <ViolationMarker
          key={step}
          x={timeToX(frame.scale, record.eventAt(step)?.at ?? 0)}
          broken={visible.filter((one) => one.step === step)}
          bottom={lanes.bottom}
          textScale={lanes.textScale}
        />
      ))}
    </g>
  );
});

interface ViolationMarkerProps {
  readonly x: number;
  /** The violations at this event; never empty. */
  readonly broken: readonly Violation[];
  readonly bottom: number;
  readonly textScale: number;
}

/** The sign is left of the line, because the labels of chosen values are on the right. */
function ViolationMarker({ x, broken, bottom, textScale }: ViolationMarkerProps) {
  const safety = useActions('safety');
  const text = usePhraseFormatter();
  const [first] = broken;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: keyboard users open violations in the Safety panel
    <g
      className="tl-violation"
      transform={`translate(${x})`}
      onClick={(event) => {
        event.stopPropagation();
        if (first) showViolationProof(safety, first.property);
      }}
    >
      <title>
        {broken
          .map(({ property }) => `Broken: ${text(getPropertyStatement(property))} (${property})`)
          .join('\n')}
      </title>
      <line y1={0} y2={bottom} />
      <g className="tl-upright">
        <g transform={`translate(${-15 * textScale} ${10 * textScale}) scale(${textScale * 1.15})`}>
          <path className="tl-violation-outline" d="M0 -8l8.6 15.2h-17.2z" />
          <path className="tl-violation-ground" d="M0 -4.4l5.2 9.2h-10.4z" />
          <path className="tl-violation-glyph" d="M0 -1.6v3M0 3.2v0.5" />
        </g>
      </g>
    </g>
  );
}
