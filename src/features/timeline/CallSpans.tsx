import { memo } from 'react';
import type { ClerkCall } from '../../check/clerkCalls';
import { useActions, useSession } from '../../page/hooks/useSession';
import { formatCallWithResult, formatClerkCall } from '../../session/selectors/keyValue';
import { laneY } from './lanes';
import { getVisibleAttemptTimes, mergeCallsIntoPeriods, THINNING_THRESHOLD } from './thinning';
import { timeToX } from './timeScale';
import type { TimelineLayerProps } from './viewportHooks';

/** Draws each clerk call as a span from invocation to return, with a tick for each attempt. */
export const CallSpans = memo(function CallSpans({ lanes, frame }: TimelineLayerProps) {
  const calls = useSession((state) => state.snapshot.facts.calls);
  const now = useSession((state) => state.snapshot.world.now);
  const selected = useSession(({ selection }) => (selection?.kind === 'call' ? selection : null));
  const visible = calls.filter(
    ({ calledAt, returnedAt }) => calledAt <= frame.to && (returnedAt ?? now) >= frame.from,
  );
  if (visible.length > THINNING_THRESHOLD)
    return (
      <g className="tl-busy">
        {mergeCallsIntoPeriods(visible, now, frame.scale).map(
          ({ clerk, from, to, calls: count }) => (
            <rect
              key={`${clerk}/${from}`}
              x={timeToX(frame.scale, from)}
              y={laneY(lanes, clerk) - HALF_HEIGHT}
              width={Math.max(2, (to - from) / frame.scale.perPx)}
              height={2 * HALF_HEIGHT}
            >
              <title>{`${count} ${count === 1 ? 'call' : 'calls'}: zoom in to see more`}</title>
            </rect>
          ),
        )}
      </g>
    );
  return (
    <g className="tl-calls">
      {visible.map((call) => (
        <CallSpan
          key={`${call.clerk}.${call.id}`}
          call={call}
          from={timeToX(frame.scale, Math.max(call.calledAt, frame.from))}
          to={timeToX(
            frame.scale,
            Math.min(call.returnedAt ?? Math.max(now, call.calledAt), frame.to),
          )}
          y={laneY(lanes, call.clerk)}
          ticks={getVisibleAttemptTimes(call.tries, frame, frame.scale).map((at) =>
            timeToX(frame.scale, at),
          )}
          isSelected={selected?.clerk === call.clerk && selected.id === call.id}
        />
      ))}
    </g>
  );
});

interface CallSpanProps {
  readonly call: ClerkCall;
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly ticks: readonly number[];
  readonly isSelected: boolean;
}

const HALF_HEIGHT = 5;
/** Approximate. */
const CHAR_WIDTH = 7.2;

function CallSpan({ call, from, to, y, ticks, isSelected }: CallSpanProps) {
  const select = useActions('select');
  const label = formatClerkCall(call);
  const { clerk, id, returnedAt } = call;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: keyboard users select calls in the Key/value panel
    <g
      className="tl-call"
      data-open={returnedAt === null || undefined}
      data-selected={isSelected || undefined}
      onClick={(event) => {
        event.stopPropagation();
        select({ kind: 'call', clerk, id });
      }}
    >
      <title>{formatCallWithResult(call)}</title>
      <rect
        x={from}
        y={y - HALF_HEIGHT}
        width={Math.max(2, to - from)}
        height={2 * HALF_HEIGHT}
        rx={3}
      />
      {ticks.map((x) => (
        <line key={x} x1={x} x2={x} y1={y - HALF_HEIGHT - 3} y2={y + HALF_HEIGHT + 3} />
      ))}
      {to - from > label.length * CHAR_WIDTH && (
        <g className="tl-upright" transform={`translate(${from + 4} ${y - HALF_HEIGHT - 4})`}>
          <text>{label}</text>
        </g>
      )}
    </g>
  );
}
