import type { MessageCategory } from '#protocols/shared/viewModels';

/**
 * The icon of a message category, centred on the SVG origin and shared by all views. Phase 1 is a
 * hollow circle, phase 2 a filled square, a decision a diamond and a rejection a barred circle.
 * Replies carry a dot, so that they differ from requests without relying on colour.
 */
export function MessageIcon({ sign, size = 12 }: { sign: MessageCategory; size?: number }) {
  const r = size / 2;
  switch (sign) {
    case 'prepare':
      return <circle className="mark mark-phase-1" r={r} />;
    case 'promise':
      return (
        <g className="mark mark-phase-1">
          <circle r={r} />
          <circle className="mark-dot" r={r * 0.32} />
        </g>
      );
    case 'accept':
      return <rect className="mark mark-phase-2" x={-r} y={-r} width={size} height={size} />;
    case 'accepted':
      return (
        <g className="mark mark-phase-2">
          <rect x={-r} y={-r} width={size} height={size} />
          <circle className="mark-dot" r={r * 0.32} />
        </g>
      );
    case 'reject':
      return (
        <g className="mark mark-reject">
          <circle r={r} />
          <line x1={-r * 0.7} y1={r * 0.7} x2={r * 0.7} y2={-r * 0.7} />
        </g>
      );
    // Small and faint, because there are many.
    case 'heartbeat':
      return <circle className="mark mark-pulse" r={r * 0.45} />;
    case 'heartbeat-reply':
      return <circle className="mark mark-pulse-reply" r={r * 0.45} />;
    // The phase 1 icon as an outline, because nothing is promised yet.
    case 'pre-vote':
      return <circle className="mark mark-phase-1 mark-outline" r={r} />;
    case 'pre-vote-reply':
      return (
        <g className="mark mark-phase-1 mark-outline">
          <circle r={r} />
          <circle className="mark-dot" r={r * 0.32} />
        </g>
      );
    // A clerk's request and its reply are opposite chevrons.
    case 'request':
      return (
        <path className="mark mark-client" d={`M${-r * 0.7} ${-r}L${r * 0.7} 0L${-r * 0.7} ${r}`} />
      );
    case 'reply':
      return (
        <path className="mark mark-client" d={`M${r * 0.7} ${-r}L${-r * 0.7} 0L${r * 0.7} ${r}`} />
      );
    case 'decided':
      return <path className="mark mark-phase-3" d={diamond(r * 1.25)} />;
    case 'ack':
      return (
        <g className="mark mark-phase-3">
          <path d={diamond(r * 1.25)} />
          <circle className="mark-dot" r={r * 0.32} />
        </g>
      );
  }
}

const diamond = (r: number): string => `M0 ${-r}L${r} 0L0 ${r}L${-r} 0Z`;
