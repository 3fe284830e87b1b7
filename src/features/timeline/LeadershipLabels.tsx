import { useRef } from 'react';
import { formatBallot } from '../../paxos/ballot';
import type { LeadershipTerm } from '../../session/selectors/leadershipTerms';
import type { Address } from '../../sim/address';
import { CROWN_PATH } from './LaneMarkIcon';
import { type LaneLayout, laneY } from './lanes';
import { getMarkLabelWidth, MARK_LABEL_OFFSET } from './markLabels';
import { getMarkScale } from './markScale';
import { type TimeView, timeToViewX } from './timeScale';
import { useNowPositionEffect, useViewport } from './viewportHooks';

interface LeadershipLabelsProps {
  readonly lanes: LaneLayout;
  readonly terms: readonly LeadershipTerm[];
}

/** Where the crown is pinned while the start of its band is out of view. */
const CROWN_X = 13;

/** Pins a crown and ballot to the left edge for each leadership term that began before the view. */
export function LeadershipLabels({ lanes, terms }: LeadershipLabelsProps) {
  const viewport = useViewport();
  const group = useRef<SVGGElement>(null);
  const size = getMarkScale(lanes.gap, lanes.textScale);
  const widthOf = (name: string) =>
    (CROWN_X + MARK_LABEL_OFFSET.x) * size + getMarkLabelWidth(name, lanes) + 4;
  useNowPositionEffect((nowX) => {
    const view = viewport.view();
    for (const element of group.current?.children ?? []) {
      const server = Number(element.getAttribute('data-server'));
      const term = findTermAtEdge(terms, server, view, CROWN_X * size);
      const name = term ? formatBallot(term.ballot) : '';
      const end = term?.to ? timeToViewX(view, term.to) : nowX;
      const isVisible = term !== undefined && end > widthOf(name);
      element.setAttribute('visibility', isVisible ? 'visible' : 'hidden');
      const [background, , text] = element.children;
      background?.setAttribute('width', String(widthOf(name)));
      if (text && text.textContent !== name) text.textContent = name;
    }
  });
  const servers = [...new Set(terms.map(({ server }) => server))];
  return (
    <g ref={group} className="tl-reign-names">
      {servers.map((server) => (
        <g key={server} data-server={server} transform={`translate(0 ${laneY(lanes, server)})`}>
          <rect className="tl-reign-ground" y={-22 * size} height={16 * size} />
          <path
            className="tl-sign-lead"
            transform={`translate(${CROWN_X * size}) scale(${size})`}
            d={CROWN_PATH}
          />
          <text
            transform={`translate(${(CROWN_X + MARK_LABEL_OFFSET.x) * size} ${MARK_LABEL_OFFSET.y * size}) scale(${lanes.textScale})`}
          />
        </g>
      ))}
    </g>
  );
}

/** A server's last term that began before the view, if it was leading. */
function findTermAtEdge(
  terms: readonly LeadershipTerm[],
  server: Address,
  view: TimeView,
  edge: number,
): LeadershipTerm | undefined {
  const last = terms.findLast(
    (term) => term.server === server && timeToViewX(view, term.from) < edge,
  );
  return last?.state === 'leading' ? last : undefined;
}
