import { usePageSession, useSession } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { formatAddress } from '../../sim/address';
import { LaneMarkIcon } from './LaneMarkIcon';
import { isSharedLane, type LaneLayout, laneY } from './lanes';

/** Server and clerk names with their colours. They stay fixed while the timeline pans. */
export function LaneLabels({ lanes, width }: { lanes: LaneLayout; width: number }) {
  const nodes = useSession((state) => state.snapshot.world.nodes);
  const clerks = useSession((state) => state.snapshot.world.clerks);
  const { chosen } = useProtocolTerms();
  const everybody = [...nodes, ...clerks];
  const height = Math.min(lanes.gap > 0 ? lanes.gap * 0.7 : 32, 30 * lanes.textScale);
  return (
    <g className="tl-names">
      <rect className="tl-names-ground" width={width} height={lanes.height} />
      {lanes.chosenLaneY !== null && (
        <text className="tl-name-chosen" x={8} y={lanes.chosenLaneY} dy="0.35em">
          {chosen.length > MAX_LABEL_LENGTH ? '★' : chosen}
        </text>
      )}
      {everybody
        .filter(({ address }) => lanes.addresses.includes(address))
        .map(({ address, status }) => (
          <LaneLabel
            key={address}
            address={address}
            status={status}
            y={laneY(lanes, address)}
            suffix={isSharedLane(lanes, address, everybody.length) ? '…' : ''}
            height={height}
            width={width}
            textScale={lanes.textScale}
          />
        ))}
      <text
        className="tl-unit"
        x={width - 8}
        y={lanes.bottom + 15 * lanes.textScale}
        textAnchor="end"
      >
        ms
      </text>
    </g>
  );
}

/** A longer label would overlap the diagram. */
const MAX_LABEL_LENGTH = 8;

interface LaneLabelProps {
  readonly address: number;
  readonly status: string;
  readonly y: number;
  /** Appended to the name of a lane that several clerks share. */
  readonly suffix: string;
  readonly height: number;
  readonly width: number;
  readonly textScale: number;
}

/** Pointer only. Keyboard users select servers in the cluster. */
function LaneLabel({ address, status, y, suffix, height, width, textScale }: LaneLabelProps) {
  const session = usePageSession();
  const isHighlighted = useSession(({ hover, selection }) =>
    [hover, selection].some((target) => target?.kind === 'server' && target.server === address),
  );
  const target = { kind: 'server', server: address } as const;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: see above
    <g
      className={`tl-name tl-name-${status}`}
      data-lit={isHighlighted || undefined}
      data-server={address}
      transform={`translate(0 ${y})`}
      onClick={(event) => {
        event.stopPropagation();
        session.select(target);
      }}
      onPointerEnter={() => session.hover(target)}
      onPointerLeave={() => session.hover(null)}
    >
      <rect className="tl-name-ground" y={-height / 2} width={width - 2} height={height} rx={4} />
      <rect
        className="tl-name-edge"
        x={4}
        y={-height / 2}
        width={3}
        height={height}
        rx={1.5}
        style={{ fill: `var(--server-${address}, var(--ink-3))` }}
      />
      <text x={14 * textScale} dy="0.35em">
        {formatAddress(address)}
        {suffix}
      </text>
      {status !== 'up' && (
        <g transform={`translate(${width - 13 * textScale} ${12 * textScale}) scale(${textScale})`}>
          <title>{status === 'crashed' ? 'down' : 'paused'}</title>
          <LaneMarkIcon kind={status === 'crashed' ? 'crash' : 'pause'} />
        </g>
      )}
    </g>
  );
}
