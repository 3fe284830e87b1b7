import { memo } from 'react';
import type { Address } from '../../sim/address';
import { formatAddress } from '../../sim/address';
import type { ClusterLayout } from './geometry/clusterLayout';
import { curveBetween, curveToSvgPath, getLinkSvgPath } from './geometry/curve';

interface NetworkLinksProps {
  readonly layout: ClusterLayout;
}

/** A faint line between each pair of servers, with a context menu to cut or heal the link. */
export const NetworkLinks = memo(function NetworkLinks({ layout }: NetworkLinksProps) {
  return pairsOf(layout.centers.length).map(([a, b]) => (
    <g key={`${a}-${b}`} className="link" data-menu={`link:${a}-${b}`}>
      <title>{`${formatAddress(a)} – ${formatAddress(b)}: right click to cut or mend`}</title>
      <path className="link-hit" d={getLinkSvgPath(layout, a, b)} />
      <path
        className="link-line"
        data-parted={arePartitioned(layout, a, b)}
        d={getLinkSvgPath(layout, a, b)}
      />
    </g>
  ));
});

/** The paths of self-addressed messages, for clusters that send those over the network. */
export const LoopbackLinks = memo(function LoopbackLinks({ layout }: NetworkLinksProps) {
  return layout.centers
    .map((_, i) => i + 1)
    .map((server) => (
      <path
        key={server}
        className="link-line"
        d={curveToSvgPath(curveBetween(layout, server, server))}
      />
    ));
});

function pairsOf(count: number): [Address, Address][] {
  const servers = Array.from({ length: count }, (_, i) => i + 1);
  return servers.flatMap((a) =>
    servers.filter((b) => b > a).map((b): [Address, Address] => [a, b]),
  );
}

function arePartitioned({ sides }: ClusterLayout, a: Address, b: Address): boolean {
  return sides !== null && !sides.some((side) => side.includes(a) && side.includes(b));
}
