import type { Address } from '../../sim/address';
import { getConvexHull, type PresentationScene } from './sceneLayout';

const MARGIN = 14;
const OUTLINE_WIDTH = 2.5;

/** Draws an outline around each highlighted group of servers. */
export function QuorumOutlines({
  scene: { servers, card, size },
  quorums,
}: {
  readonly scene: PresentationScene;
  readonly quorums: readonly (readonly Address[])[];
}) {
  const outlines = quorums.map((quorum) => {
    const cards = quorum.flatMap((server) => {
      const place = servers[server - 1];
      return place ? [{ ...place, ...card }] : [];
    });
    const corners = getConvexHull(cards).map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`);
    return { name: quorum.join(), path: `M${corners.join('L')}Z` };
  });
  return (
    <svg className="st-quorums" viewBox={`0 0 ${size.width} ${size.height}`} aria-hidden="true">
      {outlines.map(({ name, path }) => (
        <g key={name}>
          <path className="st-quorum-edge" d={path} strokeWidth={2 * (MARGIN + OUTLINE_WIDTH)} />
          <path className="st-quorum" d={path} strokeWidth={2 * MARGIN} />
        </g>
      ))}
      {/* Keeps both outlines visible where they overlap. */}
      {outlines.length > 1 &&
        outlines.map(({ name, path }) => (
          <path key={name} className="st-quorum-shared" d={path} strokeWidth={2 * MARGIN} />
        ))}
    </svg>
  );
}
