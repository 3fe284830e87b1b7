import type { ReactElement } from 'react';
import { toSvgPath } from '../layout/geometry.ts';
import type { Scene } from '../layout/layoutScene.ts';
import { getLook } from './Line.tsx';

interface GroundProps {
  readonly scene: Scene;
  /** A link has a wide target, for its menu. */
  readonly hasTargets: boolean;
}

/** The tints come last and are translucent, so that they show where quorums overlap. */
const QUORUM_LAYERS = [['edge', 'fill'], ['tint']];

/** What lies behind the messages: a partition, the majorities and the links. */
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
