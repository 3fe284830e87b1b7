import { memo, useRef } from 'react';
import { useRenderClock } from '../../page/hooks/useSession';
import { formatBallot } from '../../paxos/ballot';
import type { LeadershipTerm } from '../../session/selectors/leadershipTerms';
import { formatAddress } from '../../sim/address';
import { ClockEffect } from './ClockEffect';
import { laneY } from './lanes';
import { timeToX } from './timeScale';
import type { TimelineLayerProps } from './viewportHooks';

interface LeadershipBandsProps extends TimelineLayerProps {
  readonly terms: readonly LeadershipTerm[];
}

/** A band on a server's lane while it believes it leads, and a thinner one during its phase 1. */
export const LeadershipBands = memo(function LeadershipBands({
  terms,
  lanes,
  frame,
}: LeadershipBandsProps) {
  const visible = terms.filter(
    ({ from, to }) => from <= frame.to && (to ?? frame.to) >= frame.from,
  );
  return (
    <g>
      {visible.map((term) => (
        <Band key={`${term.server}/${term.from}`} term={term} lanes={lanes} frame={frame} />
      ))}
    </g>
  );
});

const HALF_HEIGHT = { leading: 5, electing: 2.5 };

/** An ongoing term grows with the clock, without re-rendering. */
function Band({ term, lanes, frame }: TimelineLayerProps & { term: LeadershipTerm }) {
  const clock = useRenderClock();
  const band = useRef<SVGRectElement>(null);
  const { server, state, ballot, from, to } = term;
  const x = timeToX(frame.scale, Math.max(from, frame.from));
  const widthAt = (now: number) =>
    Math.max(0, timeToX(frame.scale, Math.min(to ?? now, frame.to)) - x);
  const half = HALF_HEIGHT[state] * lanes.textScale;
  const does = state === 'leading' ? 'believes that it leads' : 'runs phase 1';
  return (
    <>
      <rect
        ref={band}
        className={`tl-reign tl-reign-${state}`}
        x={x}
        y={laneY(lanes, server) - half}
        width={widthAt(clock.now())}
        height={2 * half}
      >
        <title>{`${formatAddress(server)} ${does}, with ${formatBallot(ballot)}`}</title>
      </rect>
      {to === null && (
        <ClockEffect draw={(now) => band.current?.setAttribute('width', String(widthAt(now)))} />
      )}
    </>
  );
}
