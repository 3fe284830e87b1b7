import type { ReactElement } from 'react';
import { toSvgPath } from '../layout/geometry.ts';
import type { Scene } from '../layout/layoutScene.ts';
import { getLook } from './Line.tsx';

interface GroundProps {
  readonly scene: Scene;
  /** Whether each link gets a wide invisible hit area, for opening its context menu. */
  readonly hasTargets: boolean;
}

/**
 * The layers of the shapes around quorums, in drawing order. The translucent tints of all quorums
 * come last, so that they show where quorums overlap.
 */
const QUORUM_LAYERS = [['edge', 'fill'], ['tint']];

/**
 * Draws the background of the cluster diagram, behind the messages: any partition, the shapes
 * around majorities, and the links.
 */
export function Ground({
  scene: { partition, quorums, links, clientLinks },
  hasTargets,
}: GroundProps): ReactElement {
  return (
    <>
      {partition && <path className="cluster-cut-off" d={`${toSvgPath(partition.ground)}Z`} />}
      {QUORUM_LAYERS.flatMap((layers) =>
        quorums.flatMap(({ path, styleIndex }, i) =>
          layers.map((layer) => (
            <path
              key={layer + path}
              className="cluster-quorum"
              data-layer={layer}
              data-alternate={i % 2 === 1 || undefined}
              data-look={getLook(styleIndex)}
              d={path}
            />
          )),
        ),
      )}
      {partition && <path className="cluster-partition" d={toSvgPath(partition.line)} />}
      {links.map(({ ends, path, isCut, isDrawn }) => (
        <g key={ends.join()} className="cluster-link" data-menu={`link:${ends.join('-')}`}>
          {isDrawn && <path d={toSvgPath(path)} data-cut={isCut} />}
          {hasTargets && <path d={toSvgPath(path)} className="cluster-link-target" />}
        </g>
      ))}
      {clientLinks.length > 0 && (
        <path className="cluster-client-links" d={clientLinks.map(toSvgPath).join('')} />
      )}
    </>
  );
}
